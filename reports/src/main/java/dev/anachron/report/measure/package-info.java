/**
 * How a report shows the numbers of a run: its load, its outages, and the time that was measured.
 */
@NullMarked
package dev.anachron.report.measure;

import org.jspecify.annotations.NullMarked;

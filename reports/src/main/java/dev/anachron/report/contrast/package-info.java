/** Chooses which variants of a report are set against each other, and by which subject. */
@NullMarked
package dev.anachron.report.contrast;

import org.jspecify.annotations.NullMarked;

/**
 * One run with its verdicts and measures, as a value: {@link Judged}. The packages below this one
 * interpret it, and form no cycle.
 */
@NullMarked
package dev.anachron.report;

import org.jspecify.annotations.NullMarked;

/**
 * The content of a whole report: its variants with their summary, and what was set up.
 *
 * <p>An author's answer is hidden when the set-up changes. It is not enough that the expectations
 * are still met, since the answer may claim more than they check.
 */
@NullMarked
package dev.anachron.report.content;

import org.jspecify.annotations.NullMarked;

/** Finds the operations and moments of a run in which a violation shows. */
@NullMarked
package dev.anachron.report.violation;

import org.jspecify.annotations.NullMarked;

/**
 * The two tables of a result, {@link dev.anachron.comparison.ResultTables}. A run is reduced to its
 * {@link dev.anachron.comparison.RunCounts}, and those of all seeds are pooled. Texts and charts
 * only show the result.
 */
@NullMarked
package dev.anachron.comparison;

import org.jspecify.annotations.NullMarked;

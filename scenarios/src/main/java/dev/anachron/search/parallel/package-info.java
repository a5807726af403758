/**
 * Spreads the runs of a search over processors or machines, and keeps the order of their results.
 */
@NullMarked
package dev.anachron.search.parallel;

import org.jspecify.annotations.NullMarked;

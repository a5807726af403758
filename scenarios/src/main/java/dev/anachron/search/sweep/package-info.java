/**
 * Sweeps: many runs of a scenario with different seeds and settings, on all cores. The results do
 * not depend on the number of cores.
 */
@NullMarked
package dev.anachron.search.sweep;

import org.jspecify.annotations.NullMarked;

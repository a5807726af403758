/**
 * Searches for a scenario in which a cluster fails.
 *
 * <p>Each attempt is an ordinary scenario. If the engine chose faults during a run, {@code run},
 * {@code blame} and {@code shrink} could not use those choices. Attempts are grouped into
 * independent rounds, so the number of parallel jobs does not change the result.
 *
 * <p>Each protocol declares when it must make progress, since some designs need all their nodes.
 * Only a total stall counts as a failure, since a slow cluster may be correct.
 *
 * <p>Outside a hunt, an exception in a node stops the simulation unless the scenario has
 * {@code on-exception: crash}.
 */
@NullMarked
package dev.anachron.search.hunt;

import org.jspecify.annotations.NullMarked;

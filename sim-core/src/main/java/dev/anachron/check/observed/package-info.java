/**
 * The stale reads and lost writes that the clients' history proves, by values and real time.
 * Nothing here reads a fact or the order of versions, so it also holds for nodes that report
 * wrongly.
 */
@NullMarked
package dev.anachron.check.observed;

import org.jspecify.annotations.NullMarked;

/**
 * Everything that happened, in order.
 *
 * <p>Each event is mixed into the run's hash, with the values that the trace shows. Its cause, and
 * the reason that a protocol records for it, are left out. Improving those therefore changes the
 * hash of no stored run.
 */
@NullMarked
package dev.anachron.trace;

import org.jspecify.annotations.NullMarked;

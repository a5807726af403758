/**
 * Finds a client that saw a change without its predecessors, which monotonic writes and writes
 * follow reads forbid. {@link Propagation} is the entry.
 */
@NullMarked
package dev.anachron.check.order.predecessor;

import org.jspecify.annotations.NullMarked;

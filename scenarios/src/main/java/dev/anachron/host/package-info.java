/**
 * Runs a library that was not written for Anachron as a node. An adapter extends
 * {@link dev.anachron.host.HostedNode}.
 *
 * <p>An exception that a library only logs is no failure, since libraries log many that they
 * handle.
 *
 * <p>A Java library, such as MicroRaft, runs on one thread. Anachron rewrites its classes as they
 * load: {@code System.nanoTime()}, for example, then returns simulated time. Rejected: simulating
 * threads and sockets, since that means writing a second simulator.
 */
@NullMarked
package dev.anachron.host;

import org.jspecify.annotations.NullMarked;

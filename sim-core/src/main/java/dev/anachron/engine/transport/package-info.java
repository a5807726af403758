/**
 * Carries messages from one process to another. A node calls {@code Outbox.send}. After the node's
 * step and its disk writes, {@code Handlers} in the package {@code engine.process} passes the
 * message to {@code Transport}.
 *
 * <p>Read in this order:
 *
 * <ol>
 * <li>{@code Transport.send}: draw the latency, apply the faults, schedule the arrival.
 * <li>{@code Routes}: the receiver and the link of a message.
 * <li>{@code FaultInjector}: passes a message through the rules of the package {@code network}, and
 *     records their decisions.
 * <li>{@code Delivery} in the package {@code engine.process}: the arrival, as an event of the event
 *     loop.
 * </ol>
 *
 * <p>The other classes serve special cases. {@code Traitors} changes the messages of Byzantine
 * nodes. {@code ConnectionResets} tells peers of a crash, as TCP does. {@code MessagesInFlight}
 * lets a fault intercept a message that is already under way. {@code Retransmissions} repeats lost
 * packets. {@code SteadyLoss} and {@code SteadyThrottle} are the rules for a network's own loss and
 * bandwidth.
 */
@NullMarked
package dev.anachron.engine.transport;

import org.jspecify.annotations.NullMarked;

/**
 * The links between parties, and the rules that lose, delay, hold or copy messages. The package
 * {@code engine.transport} executes their decisions.
 *
 * <p>Read in this order:
 *
 * <ol>
 * <li>{@code Topology}: the latencies that a scenario states.
 * <li>{@code Link}: one direction between two parties, which draws a latency for each message.
 * <li>{@code Envelope}: a message with its sender and receiver. A {@code Flight} adds the time that
 *     it takes.
 * <li>{@code LinkRule}: what a fault installs. For each message it may return a
 *     {@code DeliveryDecision}.
 * <li>{@code Network.pass}: a message passes all rules, one after the other.
 * </ol>
 *
 * <p>{@code Throttle} is an example of a rule. Most rules are in the packages {@code fault.link}
 * and {@code fault.partition}.
 */
@NullMarked
package dev.anachron.network;

import org.jspecify.annotations.NullMarked;

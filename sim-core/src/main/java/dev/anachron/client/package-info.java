/**
 * The clients: their operations, retries and sessions, and the choice of a node.
 *
 * <p>Read in this order:
 *
 * <ol>
 * <li>{@code Client}: one operation, from {@code invoke} to {@code finish}. Its state is a
 *     {@code PendingOperation}.
 * <li>{@code ClientTimer}: the timers for the next operation, a retry and giving up.
 * <li>{@code OperationSource}: which operation comes next, from a workload or a script.
 * <li>{@code NodeChooser}: which node gets each attempt. {@code AskedNodes} are those that one
 *     request has tried, and {@code NodeHealth} remembers the nodes that were silent.
 * <li>{@code Retries}: whether a request is sent again. {@code Copies} are the nodes that still
 *     have it.
 * <li>{@code ClientMemory} and {@code Session}: the versions that a client has seen, for its
 *     {@code Guarantee}.
 * </ol>
 *
 * <p>{@code ClientSettings} holds the choices of a scenario. Each option has a class:
 * {@code ConnectionPool} for open clients, which send at their rate without waiting for answers,
 * {@code SpeculativeRetry}, {@code OptimisticView}, and {@code MatchingReplies} for PBFT.
 * {@code SessionClient} is a second kind of client, which keeps a session with ZooKeeper. A
 * {@code Router} forwards requests to shards.
 */
@NullMarked
package dev.anachron.client;

import org.jspecify.annotations.NullMarked;

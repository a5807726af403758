package dev.anachron.explain;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Change;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a story about the copies of a change (a write, addition or deletion): which nodes
 * had it, and how they got or lost it.
 */
public sealed interface ReplicationClaim extends Claim {
    /** A node was the first to have a change, or to execute it. */
    record Made(long atNanos, Change change, Noted noted) implements ReplicationClaim {}

    /** The nodes that had a change at a moment, and some that did not. */
    record Holders(long atNanos, Change change, List<NodeId> with, List<NodeId> without)
            implements ReplicationClaim {}

    /** A node did not have a change. */
    record Lacked(long atNanos, Change change, NodeId node) implements ReplicationClaim {}

    /**
     * An earlier read had returned a change, and had heard from nodes that lacked it. They still
     * lacked it when a later read began.
     */
    record Unrepaired(long atNanos, Operation read, Change change, List<NodeId> nodes)
            implements ReplicationClaim {}

    /**
     * A node had executed its log only up to an earlier entry.
     *
     * @param logged whether its log had the change
     */
    record Behind(long atNanos, Change change, NodeId node, Version applied, boolean logged)
            implements ReplicationClaim {}

    /** A node began to lead with a log that lacked a change and ended with this entry. */
    record ElectedWithout(long atNanos, Change change, NodeId node, Version last)
            implements ReplicationClaim {}

    /**
     * Nodes had a change until a restart or a fact, and not after it.
     *
     * @param event the restart or fact of the first node; for a node that is still {@code down} at
     *     the end, the inspection of its disk
     */
    record Gone(long atNanos, Change change, List<NodeId> nodes, Insight event, boolean down)
            implements ReplicationClaim {}

    /**
     * Nodes replaced a change by one that had been made without it.
     *
     * @param held the change itself, or a later one that included it
     */
    record Replaced(
            long atNanos, Change change, List<NodeId> nodes, Fact.Written held, Fact.Written by)
            implements ReplicationClaim {}

    /** Another entry was executed in the place of a change. */
    record InPlace(long atNanos, Change change, Noted noted) implements ReplicationClaim {}

    /**
     * A node got an older version.
     *
     * @param from null for its own disk
     * @param hint whether the sender had kept it for a third node
     */
    record Older(
            long atNanos,
            NodeId node,
            Fact.Written older,
            @Nullable NodeId from,
            boolean hint) implements ReplicationClaim {}

    /**
     * A removed item came back: a node stored the copy of another node that still had the item.
     *
     * @param replaced whether that copy took the place of its own
     */
    record Merged(long atNanos, Delivered message, Command.Remove removal, boolean replaced)
            implements ReplicationClaim {}

    /** A node still led, although a message from the epoch of a later leader had reached it. */
    record LedOn(long atNanos, Noted own, Noted later, Delivered message)
            implements ReplicationClaim {}

    /** The wall clock of a node was this far ahead. */
    record ClockError(long atNanos, NodeId node, long errorNanos) implements ReplicationClaim {}

    /**
     * The node that had answered a change crashed, and had saved nothing since the change began.
     *
     * @param silent whether it had sent nothing to other nodes either
     */
    record Unsaved(long atNanos, Operation operation, NodeId node, boolean silent)
            implements ReplicationClaim, OfOperation {}

    /**
     * A node that records no versions gave this reason for how it merged or refused another node's
     * message.
     */
    record Decided(long atNanos, Reason reason) implements ReplicationClaim {}

    /** A node said by which rule it served a client, or chose a leader. */
    record Rule(long atNanos, Reason reason) implements ReplicationClaim {}

    /**
     * Nodes had written a change to their buffers, and lost it in a power cut, or else with their
     * processes.
     */
    record Unflushed(long atNanos, Change change, List<NodeId> nodes, boolean powerCut)
            implements ReplicationClaim {}

    /** A claim about the versions in a store without a leader. */
    sealed interface OfVersions extends ReplicationClaim {}

    /** A node gave a change its version. */
    record Stamped(long atNanos, Stamp stamp) implements OfVersions {}

    /**
     * A change lost against another one whose version number was at least as great. No node need
     * have compared the two yet.
     *
     * @param nodes the nodes that held the winner and not the loser; empty if this is not known
     */
    record Outnumbered(long atNanos, Stamp loser, Stamp winner, List<NodeId> nodes)
            implements OfVersions {}

    /**
     * A deletion or removal and another change had not seen each other, so a read still returned
     * what that change had left.
     *
     * @param removal the fact with which a node made the deletion or removal
     * @param survivor the fact with which a node made the other change
     */
    record Survived(long atNanos, Operation read, Noted removal, Noted survivor)
            implements OfVersions {}

    /** A node that had stored one write got another one later, and kept only that. */
    record KeptLast(long atNanos, NodeId node, Stamp first, Stamp last) implements OfVersions {}

    /**
     * A coordinator acknowledged a change.
     *
     * @param replicas the nodes that had confirmed it by then, and the coordinator if it had stored
     *     it
     * @param hints the replicas that only kept the change for another node
     * @param others the versions of the other nodes then; empty in a large cluster
     */
    record Confirmed(
            long atNanos,
            Fact.Written write,
            NodeId node,
            List<NodeId> replicas,
            List<NodeId> hints,
            List<HeldVersion> others)
            implements OfVersions {}

    /**
     * A node answered a read from the answers of replicas.
     *
     * @param others the versions of the other nodes then; empty in a large cluster
     */
    record Heard(
            long atNanos,
            Operation operation,
            Change change,
            NodeId node,
            List<HeldVersion> replicas,
            List<HeldVersion> others)
            implements OfVersions, OfOperation {}

    /** The write quorum and the read quorum side by side, to show whether they share a replica. */
    record Overlap(long atNanos, Confirmed write, Heard read) implements OfVersions {}

    /** A node discarded its hint of a change that no replica had stored. */
    record HintDiscarded(long atNanos, Fact.Written write, NodeId node) implements OfVersions {}

    /** A claim about the request of a client and its answers. */
    sealed interface OfRequest extends ReplicationClaim, OfOperation {}

    /** A node executed a request, for the first time in the cluster or again. */
    record Executed(long atNanos, Operation operation, NodeId node, Version version, boolean again)
            implements OfRequest {}

    /** A client had no result yet, and sent its request again. */
    record Retried(long atNanos, Operation operation, NodeId node) implements OfRequest {}

    /** A client stopped waiting, and did not learn the outcome. */
    record GaveUp(long atNanos, Operation operation) implements OfRequest {}

    /** A client accepted the answer that these nodes had given alike, all of them Byzantine. */
    record Believed(long atNanos, Operation operation, List<NodeId> nodes) implements OfRequest {}

    /**
     * From this moment on, honest nodes' answers with another value reached a client that had
     * accepted one.
     */
    record Contradicted(long atNanos, Operation operation, List<NodeId> nodes, Value value)
            implements OfRequest {}
}

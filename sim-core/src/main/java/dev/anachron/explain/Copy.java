package dev.anachron.explain;

import dev.anachron.base.Action;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A claim about the copies of a change: which nodes had it, and how they got or lost it. */
public sealed interface Copy extends Claim {
    /** A node was the first to have a change, or to execute it. */
    record Made(long atNanos, Change change, Noted noted) implements Copy {}

    /** The nodes that had a change at a moment, and some that did not. */
    record Holders(long atNanos, Change change, List<NodeId> with, List<NodeId> without)
            implements Copy {}

    /** No node took a change, and these had versions with greater numbers. */
    record Outnumbered(long atNanos, Change change, List<NodeId> nodes) implements Copy {}

    /** A node did not have a change. */
    record Lacked(long atNanos, Change change, NodeId node) implements Copy {}

    /**
     * A node had executed its log only up to an earlier entry.
     *
     * @param logged whether its log had the change
     */
    record Behind(long atNanos, Change change, NodeId node, Version applied, boolean logged)
            implements Copy {}

    /** None of the replicas that a node had heard had a change. */
    record Heard(long atNanos, Change change, NodeId node, List<NodeId> replicas) implements Copy {}

    /** A node began to lead with a log that lacked a change and ended with this entry. */
    record ElectedWithout(long atNanos, Change change, NodeId node, Version last) implements Copy {}

    /**
     * Nodes had a change until a restart or a fact, and not after it.
     *
     * @param event that of the first node; a restart at the end of the run stands for a look at the disk of a node that is down
     */
    record Gone(long atNanos, Change change, List<NodeId> nodes, Insight event, boolean down)
            implements Copy {}

    /**
     * Nodes replaced a change by one that had been made without it.
     *
     * @param held the change itself, or a later one that included it
     */
    record Replaced(
            long atNanos, Change change, List<NodeId> nodes, Fact.Written held, Fact.Written by)
            implements Copy {}

    /** Another entry was executed in the place of a change. */
    record InPlace(long atNanos, Change change, Noted noted) implements Copy {}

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
            boolean hint) implements Copy {}

    /** A node that had removed an item got the copy of another node that still had it. Afterwards it had the item again. */
    record Merged(long atNanos, Delivered message, long sentNanos, Value item) implements Copy {}

    /** A node executed one request as several entries. */
    record Repeated(long atNanos, List<Noted> applied) implements Copy {}

    /** After its last restart, a node that had executed a write of a committed transaction did not have it. */
    record TransactionGone(long atNanos, Operation operation, int number, NodeId node, Action write)
            implements Copy, OfOperation {}
}

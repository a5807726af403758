package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.coordination.Wakings;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.ClockChanged;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a story that each report one event: a fault struck, a node noted a fact, or a client
 * sent a request or got an answer.
 */
public sealed interface EventClaim extends Claim {
    /** An event in the course of one operation of a client. */
    sealed interface AboutOperation extends EventClaim, OfOperation {}

    /** A fault struck or healed. */
    record Fault(long atNanos, FaultChanged event) implements EventClaim {}

    /** A fault crashed, paused, resumed or restarted these nodes at one moment. */
    record Processes(long atNanos, ProcessChanged.Change change, List<NodeId> nodes, int fault)
            implements EventClaim {}

    /** A clock was wrong from the start. */
    record Clock(long atNanos, ClockChanged clock) implements EventClaim {}

    /** A node recorded a fact. */
    record Stated(long atNanos, Noted noted) implements EventClaim {
        public static Stated of(Noted noted) {
            return new Stated(noted.atNanos(), noted);
        }
    }

    /** This node was the only leader when the first fault of the story began. */
    record Led(long atNanos, Noted role) implements EventClaim {}

    /** A node still led, and did not know of a later leader. */
    record Unaware(long atNanos, Noted own, Noted later) implements EventClaim {}

    /**
     * A node acted on a message that a fault had held, copied or altered, or that had waited while
     * it was paused.
     *
     * @param next a message of another sender that also waited when the node woke, and that it
     *     handled later
     */
    record Disturbed(
            long atNanos,
            Delivered message,
            long sentNanos,
            @Nullable Delivered next) implements EventClaim {}

    /** A node acted on a message of an earlier epoch than that of its own role. */
    record Outdated(long atNanos, Delivered message, Fact.Role own, long epoch)
            implements EventClaim {}

    /** A client was told that its change had been done. */
    record Acknowledged(long atNanos, Operation operation) implements AboutOperation {
        public static Acknowledged of(Operation change) {
            return new Acknowledged(change.returnedNanos(), change);
        }
    }

    /**
     * A client read something.
     *
     * @param item the item of a long answer that matters
     * @param sources the replicas that had given its node this version; empty if that node asked no
     *     replicas
     */
    record Seen(long atNanos, Operation operation, @Nullable Value item, List<NodeId> sources)
            implements AboutOperation {
        public static Seen of(Operation read) {
            return new Seen(read.returnedNanos(), read, /* item= */ null, List.of());
        }
    }

    /**
     * A client sent an operation.
     *
     * @param server the node that the client asked; null if other nodes passed the request on
     */
    record Asked(
            long atNanos, Operation operation, @Nullable NodeId server) implements AboutOperation {
        public static Asked of(Operation operation) {
            return new Asked(operation.invokedNanos(), operation, /* server= */ null);
        }
    }

    /**
     * A node answered.
     *
     * @param served how the node says that it answered; null if it does not say
     * @param entry the entry of the node's log that the answer came from; {@link Version#NONE} in a
     *     store without a log
     */
    record Answered(
            long atNanos,
            Operation operation,
            NodeId server,
            Fact.@Nullable Served served,
            Version entry,
            @Nullable Value item)
            implements AboutOperation {}

    /**
     * A read demanded a log position that belongs to another shard. Its client had got that
     * position from the operation {@code source}.
     */
    record ForeignMarker(
            long atNanos, Operation operation, Version demanded, Operation source, Shards shards)
            implements AboutOperation {}

    /** A write took effect after one that had begun later. */
    record Belated(long atNanos, Operation operation, Operation newer) implements AboutOperation {}

    /**
     * The holder of a lock sent a write.
     *
     * @param lost the fact that had ended its hold; null if it still had the lock
     */
    record SentUnderLock(
            long atNanos, Operation operation, @Nullable Noted lost) implements AboutOperation {}

    /** A storage took the write of a lock's holder. */
    record Taken(long atNanos, Noted noted, NodeId client) implements EventClaim {}

    /**
     * A storage took a write with a token that was too old.
     *
     * @param newer the write with a newer token that it had taken before
     */
    record TakenLate(
            long atNanos,
            Operation operation,
            Noted noted,
            @Nullable Noted newer) implements AboutOperation {}

    /**
     * A client of a coordination service got a lock or won an election.
     *
     * @param expired whether its session was over already
     * @param other the client whose node was still there
     */
    record Holder(
            long atNanos,
            Noted noted,
            boolean expired,
            @Nullable NodeId other) implements EventClaim {}

    /** Clients of a coordination service were told of a change. */
    record Woken(long atNanos, Wakings.Waking waking) implements EventClaim {}

    /** A server answered a client of a coordination service. */
    record Informed(long atNanos, Noted noted, NodeId server) implements EventClaim {}

    /**
     * A node answered an operation that has a result and is no plain read.
     *
     * @param number the number that the verdict gives to a transaction, as in T2; otherwise 0
     */
    record Completed(long atNanos, Operation operation, NodeId server, int number)
            implements AboutOperation {}
}

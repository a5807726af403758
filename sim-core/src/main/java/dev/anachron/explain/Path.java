package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Response;
import dev.anachron.trace.TraceEvent.FaultChanged;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A claim about a stretch of time: where messages ended, and what nodes waited for. */
public sealed interface Path extends Claim {
    /** The last moment to which it refers. */
    long untilNanos();

    /** Where a message ended. */
    enum End {
        LOST,
        RECEIVER_DOWN,
        QUEUE_FULL,
        HELD,
        RECEIVER_PAUSED,
        /** A fault delayed it, or its link is slow. */
        LATE,
        /** Nothing disturbed it, but it had not arrived when it was needed. */
        UNDER_WAY,
        /** Its receiver handled it, and did not keep the change that it brought. */
        IGNORED
    }

    /** The role of a message in a client's operation. */
    enum Purpose {
        REQUEST,
        ANSWER,
        OTHER
    }

    /**
     * Messages with the same end. The times are those at which the first and the last one were sent.
     *
     * @param fault the strike that did it
     * @param tookNanos the mean time until they arrived, if all did; otherwise 0
     */
    record Messages(
            long atNanos,
            long untilNanos,
            End end,
            Purpose purpose,
            List<NodeId> from,
            List<NodeId> to,
            List<String> types,
            long count,
            @Nullable FaultChanged fault,
            long tookNanos)
            implements Path {}

    /**
     * Nodes refused what others asked of them.
     *
     * @param type that of the messages; empty if there were several, or none
     * @param why the reason that each gave most often
     * @param always whether they gave no other reason
     */
    record Refused(
            long atNanos,
            long untilNanos,
            List<NodeId> nodes,
            List<NodeId> askers,
            String type,
            long count,
            String why,
            boolean always)
            implements Path {}

    /** Nodes gave a client this kind of answer, and did not do what it had asked for. */
    record PutOff(
            long atNanos,
            long untilNanos,
            List<NodeId> nodes,
            NodeId client,
            long count,
            Response answer)
            implements Path {}

    /**
     * Nodes took up requests of a client, and did not answer them for long or until the end.
     *
     * @param what that for which they waited; empty if they did not say
     */
    record Unanswered(
            long atNanos,
            long untilNanos,
            List<NodeId> nodes,
            NodeId client,
            long count,
            String what)
            implements Path {}

    /** Nodes or clients waited for something, on their own account or for another node. */
    record Waited(long atNanos, long untilNanos, List<NodeId> nodes, String what) implements Path {}

    /**
     * No node led.
     *
     * @param shard empty in an undivided cluster
     */
    record Leaderless(long atNanos, long untilNanos, String shard) implements Path {}

    /**
     * A node asked for votes again and again.
     *
     * @param voters the others that gave it one at some time; null if its protocol notes no votes
     */
    record Stood(
            long atNanos,
            long untilNanos,
            NodeId node,
            long count,
            Fact.Role last,
            @Nullable List<NodeId> voters)
            implements Path {}

    /**
     * A client sent nothing.
     *
     * @param paused whether it was paused for most of that time
     */
    record Silent(long atNanos, long untilNanos, NodeId client, boolean paused) implements Path {}

    /** Nodes that ran all the time never asked for votes. */
    record NeverStood(long atNanos, long untilNanos, List<NodeId> nodes) implements Path {}

    /**
     * Messages waited at a busy node.
     *
     * @param taken the number of requests that it took up
     * @param outdated the number of these that their clients had repeated or replaced by then
     */
    record Queue(
            long atNanos,
            long untilNanos,
            NodeId node,
            long longestNanos,
            long taken,
            long outdated)
            implements Path {}

    /** One handler of a node took from the first moment to the last. */
    record SlowWork(long atNanos, long untilNanos, NodeId node, boolean wrote) implements Path {}

    /** A node was sent many more messages of one type than in the same time before. */
    record More(long atNanos, long untilNanos, NodeId node, String type, long count, long before)
            implements Path {}
}

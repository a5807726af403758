package dev.anachron.explain;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Response;
import dev.anachron.trace.TraceEvent.FaultChanged;
import java.util.List;
import java.util.stream.Stream;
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
        /** It answered an operation that its client had given up. */
        GIVEN_UP,
        /** Its receiver handled it, and did not keep the change that it brought. */
        IGNORED
    }

    /** The role of a message in a client's operation. */
    enum Purpose {
        REQUEST,
        ANSWER,
        OTHER
    }

    /** A claim that something happened once or several times. */
    sealed interface Repeated extends Path {
        Tally tally();

        @Override
        default long atNanos() {
            return tally().firstNanos();
        }

        @Override
        default long untilNanos() {
            return tally().lastNanos();
        }

        default long count() {
            return tally().count();
        }

        default List<NodeId> by() {
            return tally().by();
        }

        default List<NodeId> to() {
            return tally().to();
        }
    }

    /**
     * Parties sent messages that had the same end.
     *
     * @param fault the strike that did it
     * @param totalNanos the sum of their times until they arrived, if all did; otherwise 0
     */
    record Messages(
            Tally tally,
            End end,
            Purpose purpose,
            List<String> types,
            @Nullable FaultChanged fault,
            long totalNanos)
            implements Repeated {
        /** The mean time until they arrived, if all did; otherwise 0. */
        public long tookNanos() {
            return totalNanos / count();
        }

        public Messages plus(Messages other) {
            long bothNanos =
                    totalNanos > 0 && other.totalNanos > 0 ? totalNanos + other.totalNanos : 0;
            return new Messages(
                    tally.plus(other.tally),
                    end,
                    purpose,
                    Tally.union(types, other.types),
                    fault,
                    bothNanos);
        }
    }

    /**
     * Nodes refused what others asked of them.
     *
     * @param type that of the messages; empty if there were none
     * @param why the reason that each gave most often
     * @param always whether they gave no other reason
     */
    record Refused(Tally tally, String type, String why, boolean always) implements Repeated {
        public Refused plus(Refused other) {
            return new Refused(
                    tally.plus(other.tally),
                    type,
                    why,
                    always && other.always && why.equals(other.why));
        }
    }

    /** Nodes gave a client this kind of answer, and did not do what it had asked for. */
    record PutOff(Tally tally, Response answer) implements Repeated {}

    /** Nodes took up requests of a client, and kept them waiting without giving a reason. */
    record Unanswered(Tally tally) implements Repeated {}

    /** A time in which a node waited without a break. It may have gone on when its client had given up. */
    record Spell(NodeId node, Interval time) {}

    /**
     * Nodes or clients waited for something, on their own account or for another party.
     *
     * @param spells within a stretch of an outage, those of each node in order; otherwise empty
     */
    record Waited(Tally tally, String what, List<Spell> spells) implements Repeated {
        public Waited plus(Waited other) {
            return new Waited(
                    tally.plus(other.tally),
                    what,
                    Stream.concat(spells.stream(), other.spells.stream()).toList());
        }

        public List<Interval> times(NodeId node) {
            return spells.stream()
                    .filter(one -> one.node().equals(node))
                    .map(Spell::time)
                    .toList();
        }
    }

    /** No node led. */
    record Leaderless(long atNanos, long untilNanos) implements Path {}

    /**
     * A client sent nothing.
     *
     * @param paused whether it was paused for most of that time
     * @param asked the node to which it sent something at the first moment, if any
     * @param gaveUp whether it gave up its operation at the last moment
     */
    record Silent(
            long atNanos,
            long untilNanos,
            NodeId client,
            boolean paused,
            @Nullable NodeId asked,
            boolean gaveUp)
            implements Path {}

    /**
     * A client sent requests to nodes.
     *
     * @param only whether it sent none to others
     */
    record Asked(long atNanos, long untilNanos, NodeId client, List<NodeId> nodes, boolean only)
            implements Path {}

    /** No node stood for election. */
    record NeverStood(long atNanos, long untilNanos) implements Path {}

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
    record SlowWork(long atNanos, long untilNanos, NodeId node, boolean wrote) implements Path {

        public long nanos() {
            return untilNanos - atNanos;
        }
    }

    /** A node was sent many more messages of one type than in the same time before. */
    record More(long atNanos, long untilNanos, NodeId node, String type, long count, long before)
            implements Path {}

    /**
     * Nodes did not run in all this time.
     *
     * @param total the number of all nodes
     * @param noMajority whether the nodes elect leaders, and at most half of them ran
     */
    record Stopped(
            long atNanos,
            long untilNanos,
            List<NodeId> down,
            List<NodeId> paused,
            int total,
            boolean noMajority)
            implements Path {}
}

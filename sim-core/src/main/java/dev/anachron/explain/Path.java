package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.trace.TraceEvent.FaultChanged;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a story that cover a stretch of time: what became of messages, what nodes refused,
 * and what they waited for.
 */
public sealed interface Path extends Claim {
    /** The last moment to which the claim refers. */
    long untilNanos();

    /** What became of a message that did not help in time. */
    enum End {
        LOST,
        RECEIVER_DOWN,
        QUEUE_FULL,
        HELD,
        RECEIVER_PAUSED,
        /** A fault delayed the message, or its link is slow. */
        LATE,
        /**
         * Nothing disturbed the message, but it had not arrived when it was needed, or was never
         * handled.
         */
        UNDER_WAY,
        /** The message spent most of its time waiting while its receiver handled other inputs. */
        QUEUED,
        /** The message spent most of its time waiting while its receiver wrote to the disk. */
        BEHIND_DISK,

        /** The receiver handled the message, and did not keep the change that it brought. */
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
     * Several messages met the same end, for example all were lost in one partition.
     *
     * @param fault the start of the fault that caused this end; null if none did
     * @param totalNanos the sum of their delays; 0 unless all of them arrived
     */
    record Messages(
            Tally tally,
            End end,
            Purpose purpose,
            List<String> types,
            @Nullable FaultChanged fault,
            long totalNanos)
            implements Repeated {
        /** The mean time until the messages arrived, if all did; otherwise 0. */
        public long tookNanos() {
            return totalNanos / count();
        }

        public boolean byFault() {
            return fault != null;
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
     * @param type the type of the refused messages; empty if there were none
     * @param why the reason that each gave most often
     * @param always whether they gave no other reason
     */
    record Refused(Tally tally, String type, String why, boolean always) implements Repeated {
        /**
         * Whether a node refused no message, but gave up a guarantee of its own, for example by no
         * longer waiting for its replicas.
         */
        public boolean lowersGuarantee() {
            return type.isEmpty() && by().size() == 1 && to().equals(by());
        }

        public Refused plus(Refused other) {
            return new Refused(
                    tally.plus(other.tally),
                    type,
                    why,
                    always && other.always && why.equals(other.why));
        }
    }

    /** A node waited for something, on its own account or for another party. */
    record Waited(Tally tally, String what) implements Repeated {}

    /** No node led. */
    record Leaderless(long atNanos, long untilNanos) implements Path {}

    /**
     * Messages waited at a busy node.
     *
     * @param taken the number of requests that the node took up
     * @param outdated the number of these that their clients had repeated by then
     */
    record Queue(
            long atNanos,
            long untilNanos,
            NodeId node,
            long longestNanos,
            long taken,
            long outdated)
            implements Path {}

    /** Nodes or clients did not run in all this time. */
    record Stopped(long atNanos, long untilNanos, List<NodeId> down, List<NodeId> paused)
            implements Path {}
}

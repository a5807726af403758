package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A claim about why clients had to wait, or leaders changed. */
public sealed interface OutageClaim extends Claim {

    /**
     * A client got no answer.
     *
     * @param slow the operation that took all this time, if it succeeded
     * @param stretches in the order of time; short ones are left out
     * @param healedNanos the end of the last fault, if it ended in that time; otherwise {@code SimTime.NEVER}
     * @param answeredNanos the client's next success; {@code SimTime.NEVER} for none
     */
    record Outage(
            long atNanos,
            long fromNanos,
            NodeId client,
            String shard,
            @Nullable Operation slow,
            List<Stretch> stretches,
            long healedNanos,
            long answeredNanos)
            implements OutageClaim {

        /** The outage that sums a story up: the first, unless it needed no fault and the one after a fault is comparable. */
        public static Optional<Outage> chief(List<Claim> story) {
            boolean struck = story.stream()
                    .takeWhile(one -> !(one instanceof Outage))
                    .anyMatch(one -> one instanceof Step.Fault || one instanceof Step.Processes);
            return new Claims(story)
                    .all(Outage.class)
                    .reduce((first, later) ->
                            struck || 3 * later.nanos() < first.nanos() ? first : later);
        }

        public long nanos() {
            return atNanos - fromNanos;
        }

        /** Whether the client got no answer later, either. */
        public boolean lasted() {
            return answeredNanos == SimTime.NEVER;
        }

        /** The stretches, the longest first. */
        public List<Stretch> byLength() {
            return stretches.stream()
                    .sorted(Comparator.comparingLong(one -> -one.nanos()))
                    .toList();
        }
    }

    /**
     * A part of an outage in which the client waited for the same thing.
     *
     * @param waits where its requests were stuck
     * @param obstacles what kept them there, the most important first
     * @param open whether it ends only because an operation ended without success, so that the trouble may have gone on
     */
    record Stretch(
            long atNanos, long untilNanos, List<Path> waits, List<Claim> obstacles, boolean open)
            implements OutageClaim {

        public long nanos() {
            return untilNanos - atNanos;
        }

        /** The waits, and then the obstacles. */
        public Stream<Claim> claims() {
            return Stream.concat(waits.stream(), obstacles.stream());
        }
    }

    /**
     * Nodes that ran sent nothing.
     *
     * @param disk whether their disks were faulty; then messages that do not wait for a disk do not count
     */
    record Mute(long atNanos, long untilNanos, List<NodeId> nodes, boolean disk)
            implements OutageClaim {}

    /**
     * No message passed between two sides of a partition.
     *
     * @param client the one that waited, if its own messages to or from the far side were lost, too
     * @param near the nodes on the side that kept the client waiting
     * @param far the other nodes that ran
     * @param farClients those that were in touch with the far side only
     * @param total the number of all nodes
     */
    record Sides(
            long atNanos,
            long untilNanos,
            @Nullable NodeId client,
            List<NodeId> near,
            List<NodeId> far,
            List<NodeId> farClients,
            int total)
            implements OutageClaim {
        public boolean isMajority(List<NodeId> side) {
            return 2 * side.size() > total;
        }

        /** Whether these messages were sent within the far side. */
        public boolean isBeyond(Path.Messages some) {
            return far.containsAll(some.by()) && far.containsAll(some.to());
        }
    }

    /** The clocks by which nodes measure time-outs had the wrong speed, in parts per billion. */
    record TimerDrift(long atNanos, long untilNanos, List<NodeId> nodes, long driftPpb)
            implements OutageClaim {}

    /**
     * Timers made nodes leave their roles, or a client give up.
     *
     * @param answerNanos a round trip to a running node that was longer than these repeated time-outs; 0 for none
     */
    record TimedOut(
            long atNanos,
            long untilNanos,
            List<NodeId> parties,
            long count,
            long shortestNanos,
            long longestNanos,
            long answerNanos)
            implements OutageClaim {}

    /** The messages that a leader's timer sends kept reaching these nodes, and none of them stood for election. */
    record HeartbeatsWentOn(long atNanos, long untilNanos, NodeId leader, List<NodeId> followers)
            implements OutageClaim {}

    /** At the speed that its clock had then, the heartbeats of a leader were this far apart in true time. */
    record RareHeartbeats(long atNanos, NodeId leader, long everyNanos) implements OutageClaim {}

    /**
     * The beginning of the end of a leader: another node stood for election, or the leader itself gave up.
     *
     * @param silentNanos for how long the other node had not heard it, if a timer made that stand; otherwise 0
     */
    record LeaderLost(
            long atNanos, NodeId leader, NodeId node, long silentNanos, List<Claim> obstacles)
            implements OutageClaim {}

    /**
     * Leaders changed again and again.
     *
     * @param typical a loss of the commonest kind
     */
    record Elections(long atNanos, long fromNanos, String shard, long count, LeaderLost typical)
            implements OutageClaim {}
}

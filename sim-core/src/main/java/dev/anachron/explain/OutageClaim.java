package dev.anachron.explain;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.check.measure.Outage.Kind;
import dev.anachron.history.Operation;
import dev.anachron.trace.CriticalPaths.Part;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a story about an outage or repeated elections: why clients had to wait, and why
 * leaders changed.
 */
public sealed interface OutageClaim extends Claim
        permits RollCall,
                OutageClaim.Outage,
                OutageClaim.TimeSpent,
                OutageClaim.Outlasted,
                OutageClaim.TimedOut,
                OutageClaim.Candidacies,
                OutageClaim.HeartbeatsWentOn,
                OutageClaim.Unheard,
                OutageClaim.SteppedDown,
                OutageClaim.Elections {
    /**
     * A client was not served.
     *
     * @param replicas the nodes whose keys were not served; empty for all keys
     * @param slow the operation that took all this time, if it succeeded
     * @param stretches the longest parts of the outage, the longest first
     * @param lasted whether the outage lasted until the run ended
     * @param late whether answers came in this time, but too late
     * @param refused whether a refusal reached the client in this time
     */
    record Outage(
            long atNanos,
            long fromNanos,
            NodeId client,
            String shard,
            Kind kind,
            List<NodeId> replicas,
            @Nullable Operation slow,
            List<Stretch> stretches,
            boolean lasted,
            boolean late,
            boolean refused)
            implements OutageClaim {}

    /**
     * A part of an outage in which no fault, process or leader changed, with the claims that
     * explain it, the most important first.
     */
    record Stretch(Interval time, List<Claim> claims) {}

    /** Where the time of an operation went: the parts of its critical path, the longest first. */
    record TimeSpent(long atNanos, Operation operation, List<Part> parts)
            implements OutageClaim, Claim.OfOperation {}

    /** A request of an outage waited until this moment, although the outage had ended. */
    record Outlasted(long atNanos, Operation operation) implements OutageClaim, Claim.OfOperation {
        public long nanos() {
            return atNanos - operation.invokedNanos();
        }
    }

    /** A timer of this length made a node stand for election. */
    record TimedOut(long atNanos, NodeId node, long nanos) implements OutageClaim {}

    /** Nodes began {@code count} elections or, if they are {@code proposers}, that many ballots. */
    record Candidacies(
            long atNanos, long untilNanos, List<NodeId> nodes, long count, boolean proposers)
            implements OutageClaim {}

    /** Messages of the leader kept reaching these nodes, and none of them stood for election. */
    record HeartbeatsWentOn(long atNanos, long untilNanos, NodeId leader, List<NodeId> followers)
            implements OutageClaim {}

    /**
     * A timer made a node stand for election when it had handled no message of the leader for this
     * long.
     *
     * @param sent whether the leader had sent it any in that time
     * @param delay otherwise, the longest part of the time until the leader's next message; null if
     *     that is not known
     */
    record Unheard(
            long atNanos,
            NodeId node,
            NodeId leader,
            long nanos,
            boolean sent,
            @Nullable Part delay)
            implements OutageClaim {}

    /** A leader took another role when it handled this input. */
    record SteppedDown(long atNanos, Noted role, Input input) implements OutageClaim {}

    /** Leaders changed again and again; the stretches are about the first changes. */
    record Elections(
            long atNanos, long fromNanos, String shard, long count, List<Stretch> stretches)
            implements OutageClaim {}
}

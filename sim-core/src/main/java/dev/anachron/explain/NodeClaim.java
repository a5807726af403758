package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.history.Operation;
import dev.anachron.trace.NodeException;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;

/**
 * The steps of a story that fit any protocol, including a user's own: exceptions, refusals, loops
 * of messages and the like.
 */
public sealed interface NodeClaim extends Claim {
    /** The logical times of two events do not fit their relation. */
    record Misordered(long atNanos, Noted first, Noted second, Relation relation)
            implements NodeClaim {
        /** How the first event is related to the second. */
        public enum Relation {
            /** The first event is an earlier one of the same node, but its time is not less. */
            SAME_NODE,
            /**
             * The first event sent the message that the second received, but its time is not less.
             */
            MESSAGE,
            /** Neither event happened before the other, but the time of the first is less. */
            CONCURRENT
        }
    }

    /** Each of these inputs led to the next, and the last is like the first. */
    record Loop(long atNanos, List<Input> inputs) implements NodeClaim {}

    /** A node crashed by its own exception. */
    record Threw(long atNanos, NodeException exception) implements NodeClaim {}

    /** A node refused a party, and said why. */
    record Refusal(long atNanos, Reason reason) implements NodeClaim {}

    /**
     * The node that answered an operation had received nothing from other nodes since the
     * {@code earlier} operation began on another node.
     */
    record Unreached(long atNanos, Operation operation, Operation earlier)
            implements NodeClaim, OfOperation {}

    /** A client wrote, and none of its reads had returned the value of another write. */
    record Unread(long atNanos, Operation operation, Operation other)
            implements NodeClaim, OfOperation {}

    /** Two operations got the same id. */
    record SameId(long atNanos, Operation operation, Operation earlier)
            implements NodeClaim, OfOperation {}

    /**
     * At the end of the run, a node had not applied an entry that another one had applied at
     * {@code sinceNanos}.
     */
    record Lagging(long atNanos, NodeId node, long entry, long sinceNanos) implements NodeClaim {}

    /** Of all messages of the run, this many had the commonest type. */
    record Traffic(long atNanos, long total, String type, long count) implements NodeClaim {}
}

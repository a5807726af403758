package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.StepRule;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a story about Raft, Paxos or a similar protocol: how nodes elected, proposed,
 * accepted and committed, rightly or wrongly.
 */
public sealed interface ConsensusClaim extends Claim {
    /**
     * A claim about a decision of one node; {@link #noted()} is the trace event that records the
     * decision.
     */
    sealed interface Decision extends ConsensusClaim {
        Noted noted();
    }

    /**
     * A node began to lead.
     *
     * @param voters the other nodes that had voted for it in this epoch
     * @param nodes the size of the cluster
     * @param lacked an entry that its log did not have
     */
    record Elected(
            long atNanos, Noted noted, List<NodeId> voters, int nodes, Fact.@Nullable Append lacked)
            implements Decision {
        public boolean byMinority() {
            return 2 * (voters.size() + 1) <= nodes;
        }
    }

    /**
     * A node voted for a second candidate of one epoch.
     *
     * @param noted the second vote; a node's own candidacy counts as a vote
     */
    record VotedTwice(long atNanos, Noted noted, Noted first, boolean restarted)
            implements Decision {}

    /** A node voted for a candidate whose log ended with an older entry than its own. */
    record VotedForOlderLog(long atNanos, Noted noted, Version own, Version candidates)
            implements Decision {}

    /**
     * Before a decision, a node got a reply that must not count for it.
     *
     * @param askedNanos when it had sent the request that this reply answered
     */
    record Miscounted(long atNanos, Noted noted, Delivered reply, Flaw flaw, long askedNanos)
            implements Decision {
        /** Why a reply must not count. */
        public enum Flaw {
            /** The reply answered a request from before this ballot, leadership or read. */
            OLD,
            REPEATED,
            REFUSAL
        }

        /** Whether the node decided while it handled this reply. */
        public boolean decided() {
            return reply.number() == noted.cause();
        }
    }

    /**
     * A node committed an entry.
     *
     * @param epoch the node's epoch when it committed
     * @param old whether it committed only entries of earlier epochs
     * @param members the members according to the node's log; empty if the log names none
     */
    record Committed(
            long atNanos,
            Noted noted,
            Fact.Append entry,
            long epoch,
            boolean old,
            List<NodeId> holders,
            int nodes,
            List<NodeId> members)
            implements Decision {
        public int holdingMembers() {
            return (int) holders.stream().filter(members::contains).count();
        }

        /** A minority of all nodes may be a majority of the members. */
        public boolean byTooFew() {
            return members.isEmpty() ? byMinority() : 2 * holdingMembers() <= members.size();
        }

        public boolean byMinority() {
            return 2 * holders.size() <= nodes;
        }
    }

    /** When a node decided, the last change of members in its log named these nodes. */
    record Members(long atNanos, Noted noted, List<NodeId> members) implements Decision {}

    /**
     * A node stored and acknowledged an entry or a snapshot, and did not have it after a crash.
     *
     * @param saved whether the node had written the data to its disk
     * @param fault the fault that destroyed the saved data; null unless exactly one is possible
     */
    record Forgot(
            long atNanos,
            Noted noted,
            boolean saved,
            long crashNanos,
            @Nullable FaultChanged fault) implements Decision {
        /**
         * Whether the data was in a buffer of the process, so that a crash without a power cut lost
         * it.
         */
        public boolean wasInProcess() {
            return fault != null && !fault.description().type().strikesDisks();
        }
    }

    /**
     * A node removed an entry because of a message that did not justify it.
     *
     * @param outdated whether the message was of an earlier epoch than the node; otherwise its
     *     sender had the entry, too
     * @param compacted whether the node took a snapshot of its own then, which is the reason
     *     instead of the message
     */
    record Removed(
            long atNanos,
            Noted noted,
            Fact.Append entry,
            Delivered message,
            boolean outdated,
            boolean compacted)
            implements Decision {}

    /**
     * Because of a message, a node executed an entry or appended behind it, although the sender did
     * not have that entry.
     */
    record KeptConflictingEntry(long atNanos, Noted noted, Fact.Append entry, Delivered message)
            implements Decision {}

    /**
     * A node appended an entry at the wrong place: the message had given the entry this
     * {@code index}.
     */
    record Misplaced(long atNanos, Noted noted, Delivered message, long index)
            implements Decision {}

    /**
     * A node was appointed to lead, although the appointing node or a voter had a newer log. The
     * versions are the last entries of both logs.
     */
    record PassedOver(long atNanos, Noted noted, NodeId voter, Version own, Version voters)
            implements Decision {}

    /**
     * A node that had executed its log up to this index executed another entry than the next, or
     * installed an older snapshot.
     */
    record OutOfOrder(long atNanos, Noted noted, long applied) implements Decision {}

    /** A leader answered a read before it had committed an entry of its epoch. */
    record Unready(long atNanos, Noted noted, long epoch) implements Decision {}

    /**
     * A node executed a request again after it had installed a snapshot that included the first
     * execution.
     */
    record Restored(long atNanos, Noted noted, Noted snapshot, Version first) implements Decision {}

    /**
     * The nodes that had accepted a value when a node decided or accepted it. The ballot is the
     * first with a majority, or else the one with most acceptors.
     *
     * @param liars the other nodes that were Byzantine then
     */
    record Quorum(
            long atNanos,
            Noted noted,
            long ballot,
            List<NodeId> acceptors,
            List<NodeId> liars,
            int nodes)
            implements Decision {
        public boolean byMinority() {
            return 2 * acceptors.size() <= nodes;
        }
    }

    /**
     * A node proposed a value.
     *
     * @param noted the first acceptance of the proposal
     * @param heard the nodes whose replies it had got when it began to propose
     */
    record Proposed(long atNanos, Noted noted, NodeId proposer, List<NodeId> heard)
            implements Decision {}

    /**
     * A node that had accepted a value replied to a proposer; {@code listed} says whether the reply
     * named that value.
     */
    record Reported(long atNanos, Delivered reply, Noted accepted, boolean listed)
            implements ConsensusClaim {}

    /** A node accepted a value after it had begun, promised or accepted this higher ballot. */
    record BrokePromise(
            long atNanos, Noted noted, long ballot, long promisedNanos, boolean restarted)
            implements Decision {}

    /** A node began a ballot that it or another node had begun before. */
    record SameBallot(long atNanos, Noted noted, Noted first, boolean restarted)
            implements Decision {}

    /** The end of a story: two decisions or executions for one position differ. */
    record Disagreed(long atNanos, Noted first, Noted second) implements ConsensusClaim {}

    /**
     * The end of a story: a step broke a rule.
     *
     * @param step in the words of the rule's check; empty if other claims tell it
     */
    record RuleBroken(long atNanos, StepRule rule, String step) implements ConsensusClaim {}
}

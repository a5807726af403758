package dev.anachron.protocol.paxos;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.paxos.Role.Proposing;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;

import java.util.List;
import java.util.SortedMap;

/**
 * Decides which nodes propose, and when. {@link Proposer} runs the two phases, which do not depend
 * on the policy, and reports their outcome here.
 */
sealed interface Policy permits EachForItsOwn, OneForAll {
    /** Whether this node leads: it proposes for all others. */
    boolean leads();

    /** Whether a client may give its command to this node at this moment. */
    boolean takesCommands();

    void start(Outbox out);

    /** A client of this node wants a command executed. */
    void onCommand(Request request, Outbox out);

    /**
     * Phase 1 is over: a majority has promised.
     *
     * @param reported the proposals that this majority has accepted, by instance
     */
    void onMajority(Proposing proposing, SortedMap<Long, List<Proposal>> reported, Outbox out);

    /** Phase 2 is over for one of its own proposals: this is chosen. */
    void onChosen(Proposal proposal, Outbox out);

    /** The learner has learned what is chosen in some instance. */
    default void onLearned(Outbox out) {}

    /** This proposer has given way to a higher ballot. */
    void onOutbid(Outbox out);

    /** This node's acceptor has promised a ballot to another proposer. */
    default void onPromised(Outbox out) {}

    /**
     * A heartbeat has come from a proposer whose ballot is as high as any that is known here.
     *
     * @param chosen the sender knows what is chosen in every instance up to this one
     */
    default void onHeard(NodeId proposer, long ballot, long chosen, Outbox out) {}

    void onTick(Outbox out);

    default void onTryAgain(Outbox out) {}
}

package dev.anachron.protocol.paxos;

import dev.anachron.protocol.paxos.Decree.NoOp;
import dev.anachron.protocol.paxos.PaxosMessage.Ask;
import dev.anachron.protocol.paxos.PaxosMessage.Chosen;
import dev.anachron.protocol.paxos.PaxosTimer.Tick;
import dev.anachron.protocol.paxos.PaxosTimer.TryAgain;
import dev.anachron.protocol.paxos.Role.Idle;
import dev.anachron.protocol.paxos.Role.Preparing;
import dev.anachron.protocol.paxos.Role.Proposing;
import dev.anachron.spi.AwaitedAnswers;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;

import java.util.List;
import java.util.SortedMap;

/**
 * Each node proposes the commands of its own clients, one instance after the other, with both
 * phases for each. There is no leader, so two proposers can outbid each other (section 2.4).
 */
final class EachForItsOwn implements Policy {
    private final NodeContext context;
    private final Rules rules;
    private final Learner learner;
    private final Proposer proposer;
    private int refusals;
    private boolean backsOff;

    EachForItsOwn(NodeContext context, Rules rules, Learner learner, Proposer proposer) {
        this.context = context;
        this.rules = rules;
        this.learner = learner;
        this.proposer = proposer;
    }

    @Override
    public boolean leads() {
        return false;
    }

    @Override
    public boolean takesCommands() {
        return true;
    }

    @Override
    public void start(Outbox out) {
        out.setTimer(Tick.ONLY, rules.heartbeatNanos());
    }

    @Override
    public void onCommand(Request request, Outbox out) {
        proposeNext(out);
    }

    /**
     * Proposes the first command that a client of this node waits for, unless it is busy or backs
     * off.
     */
    private void proposeNext(Outbox out) {
        if (proposer.role() instanceof Idle && !backsOff && learner.firstWaiting() != null) {
            proposer.prepare(out);
        }
    }

    @Override
    public void onMajority(
            Proposing proposing, SortedMap<Long, List<Proposal>> reported, Outbox out) {
        Request first = learner.firstWaiting();
        Decree own = first == null ? new NoOp() : Decree.of(first);
        proposer.propose(proposing, rules.valueFor(reported.get(proposing.next), own), out);
        if (proposer.role() instanceof Proposing) {
            out.waits(
                    context.self(),
                    new AwaitedAnswers(
                            () -> context.majority() - 1,
                            to -> to.word("a majority of the acceptors to accept its proposal")));
        }
    }

    /** Tells the other nodes, since no later message of this proposer would do so. */
    @Override
    public void onChosen(Proposal proposal, Outbox out) {
        Chosen chosen = new Chosen(List.of(proposal));
        context.peers().forEach(peer -> out.send(peer, chosen));
    }

    /**
     * Moves on to the next command if the proposer's current instance is now decided, by any node's
     * proposal.
     */
    @Override
    public void onLearned(Outbox out) {
        Role role = proposer.role();
        boolean decided = (role instanceof Preparing preparing && learner.knows(preparing.from()))
                || (role instanceof Proposing proposing && learner.knows(proposing.next - 1));
        if (decided) {
            refusals = 0;
            proposer.rest(null, out);
        }
        proposeNext(out);
    }

    /**
     * Section 2.4: the proposer backs off for a random time, so that one of two rivals can finish.
     */
    @Override
    public void onOutbid(Outbox out) {
        long atMostNanos = rules.longestBackOffNanos(refusals);
        refusals++;
        backsOff = true;
        out.setTimer(TryAgain.ONLY, context.random().between(0, atMostNanos));
        if (atMostNanos > 0) {
            out.waits(context.self(), to -> to.word("a random time, since it had been outbid"));
        }
    }

    @Override
    public void onTryAgain(Outbox out) {
        backsOff = false;
        proposeNext(out);
    }

    /** A learner asks another one for instances that it missed. */
    @Override
    public void onTick(Outbox out) {
        if (!context.peers().isEmpty()) {
            out.send(context.random().pick(context.peers()), new Ask(learner.upTo() + 1));
            out.setTimer(Tick.ONLY, rules.heartbeatNanos());
        }
    }
}

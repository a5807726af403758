package dev.anachron.protocol.paxos;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.protocol.paxos.Decree.ClientCommand;
import dev.anachron.protocol.paxos.PaxosMessage.Accept;
import dev.anachron.protocol.paxos.PaxosMessage.Accepted;
import dev.anachron.protocol.paxos.PaxosMessage.Prepare;
import dev.anachron.protocol.paxos.PaxosMessage.Promise;
import dev.anachron.protocol.paxos.PaxosMessage.Refused;
import dev.anachron.protocol.paxos.PaxosTimer.Tick;
import dev.anachron.protocol.paxos.PaxosTimer.Timeout;
import dev.anachron.protocol.paxos.Role.Idle;
import dev.anachron.protocol.paxos.Role.Preparing;
import dev.anachron.protocol.paxos.Role.Proposing;
import dev.anachron.spi.AwaitedAnswers;
import dev.anachron.spi.Fact;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.RoleKind;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Paxos Made Simple, section 2.2: in phase 1 a proposer finds out which value it may propose, and
 * in phase 2 it proposes this value. Its {@link Policy} decides when to begin, and what to do after
 * each phase.
 */
final class Proposer {
    private static final Described PROMISES =
            to -> to.word("the promises of a majority of the acceptors");
    private static final Described PROMISES_IN_VAIN =
            to -> to.word("promises for a ballot that was no higher than one that had outbid it");

    private final NodeContext context;
    private final Rules rules;
    private final Ballots ballots;
    private final Acceptor acceptor;
    private final Learner learner;
    private final Policy policy;
    private Role role = new Idle(null);
    /**
     * The proposer's last ballot. A crash makes it forget this, but the acceptor of this node has
     * promised the ballot and remembers it.
     */
    private long last;
    /** The highest ballot for which an acceptor has refused this proposer. */
    private long heardOf;

    /**
     * The proposals that are not known to be chosen, including those of earlier ballots: if a
     * majority accepts one of these, it is chosen, even though its proposer has moved on.
     */
    private final SortedMap<Version, Open> open = new TreeMap<>();

    Proposer(NodeContext context, Rules rules, Acceptor acceptor, Learner learner) {
        this.context = context;
        this.rules = rules;
        this.acceptor = acceptor;
        this.learner = learner;
        int place = context.nodes().indexOf(context.self()) + 1;
        this.ballots = rules.ballots(place, context.nodes().size());
        this.policy = rules.distinguished()
                ? new OneForAll(context, rules, acceptor, learner, this)
                : new EachForItsOwn(context, rules, learner, this);
    }

    Role role() {
        return role;
    }

    Policy policy() {
        return policy;
    }

    Collection<Open> open() {
        return open.values();
    }

    /**
     * The node's role in the paper's words. A distinguished proposer is what other protocols call a
     * leader.
     */
    String title() {
        if (role instanceof Idle) {
            return "acceptor";
        }
        return policy.leads() ? "distinguished proposer" : "proposer";
    }

    RoleKind kind() {
        if (role instanceof Idle) {
            return RoleKind.OTHER;
        }
        return policy.leads() ? RoleKind.LEADER : RoleKind.PROPOSER;
    }

    /**
     * The ballot with which the node proposes; for an idle node, the highest one that its acceptor
     * has promised.
     */
    long ballot() {
        if (role instanceof Preparing preparing) {
            return preparing.ballot();
        }
        return role instanceof Proposing proposing ? proposing.ballot : acceptor.promised();
    }

    void start(Outbox out) {
        become(role, out);
        policy.start(out);
    }

    private void become(Role next, Outbox out) {
        role = next;

        out.note(new Fact.Role(title(), "ballot", ballot(), policy.leads(), kind()));
    }

    /** Handles an acceptor's answer. The acceptor of this node answers without a message. */
    void take(NodeId from, PaxosMessage answer, Outbox out) {
        switch (rules.understood(answer)) {
            case Promise promise -> onPromise(from, promise, out);
            case Accepted accepted -> onAccepted(from, accepted, out);
            case Refused refused -> onRefused(refused, out);
            default -> {}
        }
    }

    // Phase 1

    /** Phase 1(a): asks for promises, with a ballot above all that it knows. */
    void prepare(Outbox out) {
        last = ballots.above(rules.highestKnown(last, heardOf, acceptor.promised()));
        Preparing preparing = new Preparing(last, learner.upTo() + 1);
        become(preparing, out);
        setTimeout(out);
        Prepare prepare = new Prepare(preparing.ballot(), preparing.from());
        context.peers().forEach(peer -> out.send(peer, prepare));
        take(context.self(), acceptor.onPrepare(prepare, out), out);
        if (role instanceof Preparing) {
            out.waits(
                    context.self(),
                    new AwaitedAnswers(
                            () -> context.majority() - 1,
                            last > heardOf ? PROMISES : PROMISES_IN_VAIN));
        }
    }

    private void onPromise(NodeId from, Promise promise, Outbox out) {
        if (!(role instanceof Preparing preparing) || !rules.counts(promise, preparing.ballot())) {
            return;
        }
        preparing.promises().put(from, promise);
        if (preparing.promises().size() >= context.majority()) {
            Proposing proposing = new Proposing(preparing.ballot(), preparing.from());
            become(proposing, out);
            policy.onMajority(proposing, preparing.reported(), out);
        }
    }

    // Phase 2

    /** Phase 2(a): asks acceptors to accept this value in the next instance. */
    void propose(Proposing proposing, Decree value, Outbox out) {
        Proposal proposal = new Proposal(proposing.next++, proposing.ballot, value);
        if (value instanceof ClientCommand asked) {
            proposing.proposed.put(asked.client(), asked.serial());
        }
        open.put(proposal.at(), new Open(proposal));
        Accept accept = new Accept(proposal, learner.upTo());
        context.peers().forEach(peer -> out.send(peer, accept));
        take(context.self(), acceptor.onAccept(accept, out), out);
    }

    /** Section 2.3: a proposal that a majority of acceptors has accepted is chosen. */
    private void onAccepted(NodeId from, Accepted accepted, Outbox out) {
        Open own = rules.counted(accepted.at(), open);
        if (own == null || own.acceptors().contains(from)) {
            return;
        }
        own.acceptors().add(from);
        if (own.acceptors().size() >= context.majority()) {
            learner.learn(own.proposal(), out);
            policy.onChosen(own.proposal(), out);
            onLearned(out);
        }
    }

    /** The learner has learned what is chosen in some instance, from this node or another one. */
    void onLearned(Outbox out) {
        open.keySet().removeIf(at -> learner.knows(at.position()));
        policy.onLearned(out);
    }

    // Rivals

    private void onRefused(Refused refused, Outbox out) {
        heardOf = Math.max(heardOf, refused.promised());
        if (refused.ballot() == ballot()) {
            giveWay(refused.promised(), out);
        }
    }

    /** Section 2.2, at the end: a proposer abandons its proposal when a higher ballot has begun. */
    void giveWay(long promised, Outbox out) {
        if (!(role instanceof Idle) && promised > ballot()) {
            rest(null, out);
            policy.onOutbid(out);
        }
    }

    /** Another node leads, with a ballot as high as any that is known here. */
    void follow(NodeId leader, Outbox out) {
        if (role instanceof Idle) {
            role = new Idle(leader);
        } else {
            rest(leader, out);
        }
        setTimeout(out);
    }

    /** Stops proposing. */
    void rest(@Nullable NodeId leader, Outbox out) {
        out.cancelTimer(Timeout.ONLY);
        if (policy.leads()) {
            out.cancelTimer(Tick.ONLY); // no heartbeat any more
        }
        become(new Idle(leader), out);
    }

    /** Prepares a higher ballot if no majority answers in time, or if no leader is heard. */
    void setTimeout(Outbox out) {
        out.setTimer(
                Timeout.ONLY,
                context.random().between(rules.minTimeoutNanos(), rules.maxTimeoutNanos()));
    }
}

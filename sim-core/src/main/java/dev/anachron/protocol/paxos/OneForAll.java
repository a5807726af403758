package dev.anachron.protocol.paxos;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.paxos.Decree.NoOp;
import dev.anachron.protocol.paxos.PaxosMessage.Accept;
import dev.anachron.protocol.paxos.PaxosMessage.Heartbeat;
import dev.anachron.protocol.paxos.PaxosTimer.Tick;
import dev.anachron.protocol.paxos.PaxosTimer.Timeout;
import dev.anachron.protocol.paxos.Role.Idle;
import dev.anachron.protocol.paxos.Role.Proposing;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;

import java.util.List;
import java.util.SortedMap;

/**
 * One distinguished proposer, the leader, proposes for all (section 3, also called Multi-Paxos).
 * The promises of its phase 1 hold for every later instance, so that a command takes phase 2 only.
 */
record OneForAll(
        NodeContext context, Rules rules, Acceptor acceptor, Learner learner, Proposer proposer)
        implements Policy {

    @Override
    public boolean leads() {
        return proposer.role() instanceof Proposing;
    }

    @Override
    public boolean takesCommands() {
        return leads();
    }

    @Override
    public void start(Outbox out) {
        proposer.setTimeout(out);
    }

    /** A leader proposes a command once, however often the client sends it. */
    @Override
    public void onCommand(Request request, Outbox out) {
        if (proposer.role() instanceof Proposing leader) {
            Long proposed = leader.proposed.get(request.client());
            if (proposed == null || proposed < request.serial()) {
                proposer.propose(leader, Decree.of(request), out);
            }
        }
    }

    /**
     * A new leader proposes again the values that acceptors reported, and fills the gaps between
     * them with no-ops.
     */
    @Override
    public void onMajority(Proposing leader, SortedMap<Long, List<Proposal>> reported, Outbox out) {
        out.cancelTimer(Timeout.ONLY);
        long last = reported.isEmpty() ? 0 : reported.lastKey();
        while (proposer.role() == leader && leader.next <= Math.max(last, learner.lastInstance())) {
            if (learner.knows(leader.next)) {
                leader.next++;
            } else {
                Decree value = rules.valueFor(reported.get(leader.next), new NoOp());
                proposer.propose(leader, value, out);
            }
        }
        if (proposer.role() == leader) {
            makeHeard(leader, out);
        }
    }

    /** The other nodes learn the choice from the leader's next message. */
    @Override
    public void onChosen(Proposal proposal, Outbox out) {}

    // The leader

    @Override
    public void onTick(Outbox out) {
        if (proposer.role() instanceof Proposing leader) {
            makeHeard(leader, out);
        }
    }

    private void makeHeard(Proposing leader, Outbox out) {
        Heartbeat heartbeat = new Heartbeat(leader.ballot, learner.upTo());
        context.peers().forEach(peer -> out.send(peer, heartbeat));
        proposer.open().stream()
                .filter(pending -> pending.proposal().instance() < leader.nextAtHeartbeat)
                .forEach(pending -> sendAgain(pending, out));
        leader.nextAtHeartbeat = leader.next;
        out.setTimer(Tick.ONLY, rules.heartbeatNanos());
    }

    /**
     * Resends a proposal to the acceptors that have not accepted it for a whole heartbeat, since a
     * message may have been lost.
     */
    private void sendAgain(Open old, Outbox out) {
        Accept accept = new Accept(old.proposal(), learner.upTo());
        context.peers().stream()
                .filter(peer -> !old.acceptors().contains(peer))
                .forEach(peer -> out.send(peer, accept));
    }

    // The others

    @Override
    public void onOutbid(Outbox out) {
        proposer.setTimeout(out);
    }

    /** After a promise the timeout starts again, so that the new proposer has time to lead. */
    @Override
    public void onPromised(Outbox out) {
        if (proposer.role() instanceof Idle) {
            proposer.setTimeout(out);
        }
    }

    @Override
    public void onHeard(NodeId leader, long ballot, long chosen, Outbox out) {
        proposer.follow(leader, out);
        learnAccepted(ballot, chosen, out);
    }

    /**
     * Learns that every instance up to {@code chosen} is chosen. The value is known if this node
     * has accepted it with the leader's ballot, since a ballot has one value for an instance. With
     * another ballot it may be another value.
     */
    private void learnAccepted(long ballot, long chosen, Outbox out) {
        Proposal next = acceptor.accepted(learner.upTo() + 1);
        while (next != null && next.instance() <= chosen && next.ballot() == ballot) {
            learner.learn(next, out);
            next = acceptor.accepted(learner.upTo() + 1);
        }
    }
}

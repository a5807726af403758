package dev.anachron.protocol.paxos;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.protocol.paxos.PaxosMessage.Accept;
import dev.anachron.protocol.paxos.PaxosMessage.Accepted;
import dev.anachron.protocol.paxos.PaxosMessage.Ask;
import dev.anachron.protocol.paxos.PaxosMessage.Chosen;
import dev.anachron.protocol.paxos.PaxosMessage.Heartbeat;
import dev.anachron.protocol.paxos.PaxosMessage.Prepare;
import dev.anachron.protocol.paxos.PaxosMessage.Promise;
import dev.anachron.protocol.paxos.PaxosMessage.Refused;
import dev.anachron.protocol.paxos.PaxosTimer.Tick;
import dev.anachron.protocol.paxos.PaxosTimer.Timeout;
import dev.anachron.protocol.paxos.PaxosTimer.TryAgain;
import dev.anachron.protocol.paxos.Role.Idle;
import dev.anachron.spi.AwaitedAnswers;
import dev.anachron.spi.ConsensusState;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.ParallelFlush;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Store;
import dev.anachron.spi.Timer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Paxos node. It passes each message and timer to its {@link Proposer}, {@link Acceptor} or
 * {@link Learner}, and serves the requests of clients.
 */
final class PaxosNode implements Node {
    private static final Described OUTBID = to -> to.word("it had promised a higher ballot");

    private final Acceptor acceptor;
    private final Learner learner;
    private final Proposer proposer;
    private final boolean restarted;
    private final boolean flushesInParallel;
    private final Described choice;

    PaxosNode(NodeContext context) {
        Rules rules = Rules.of(context.settings());
        this.choice = new AwaitedAnswers(
                () -> context.majority() - 1,
                to -> to.word("a majority of the acceptors to choose the command"));
        this.acceptor = new Acceptor(rules, context.saved());
        this.learner = new Learner(rules);
        this.proposer = new Proposer(context, rules, acceptor, learner);
        this.restarted = !context.saved().isEmpty();
        this.flushesInParallel = ParallelFlush.isOn(context.settings());
    }

    @Override
    public void start(Outbox out) {
        if (restarted) {
            out.note(new Fact.Recover(acceptor.lastInstance()));
        }
        proposer.start(out);
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        if (message instanceof Request request) {
            onRequest(request, out);
        } else if (message instanceof PaxosMessage ofPeer) {
            onPeerMessage(from, ofPeer, out);
        }
    }

    private void onPeerMessage(NodeId from, PaxosMessage message, Outbox out) {
        switch (message) {
            case Prepare prepare -> onPrepare(from, prepare, out);
            case Accept accept -> onAccept(from, accept, out);
            case Promise _, Accepted _, Refused _ -> proposer.take(from, message, out);
            case Heartbeat heartbeat -> onHeartbeat(from, heartbeat, out);
            case Ask ask -> onAsk(from, ask, out);
            case Chosen chosen -> onChosen(chosen, out);
        }
    }

    // Acceptor

    private void onPrepare(NodeId from, Prepare prepare, Outbox out) {
        PaxosMessage answer = acceptor.onPrepare(prepare, out);
        out.send(from, answer);
        if (answer instanceof Promise) {
            proposer.giveWay(prepare.ballot(), out);
            proposer.policy().onPromised(out);
        } else if (prepare.ballot() < acceptor.promised()) {
            out.refuses(from, OUTBID);
        } else {
            out.refuses(from, to -> to.word("it had already promised this ballot"));
        }
    }

    private void onAccept(NodeId from, Accept accept, Outbox out) {
        PaxosMessage answer = acceptor.onAccept(accept, out);
        if (answer instanceof Accepted) {
            proposer.policy().onHeard(from, accept.proposal().ballot(), accept.chosen(), out);
        } else {
            out.refuses(from, OUTBID);
        }
        out.send(from, answer);
    }

    // Learner

    private void onHeartbeat(NodeId from, Heartbeat heartbeat, Outbox out) {
        if (heartbeat.ballot() < acceptor.promised()) {
            out.refuses(from, OUTBID);
            out.send(from, new Refused(heartbeat.ballot(), acceptor.promised()));
            return;
        }
        proposer.policy().onHeard(from, heartbeat.ballot(), heartbeat.chosen(), out);
        if (learner.upTo() < heartbeat.chosen()) {
            out.send(from, new Ask(learner.upTo() + 1));
        }
    }

    private void onAsk(NodeId from, Ask ask, Outbox out) {
        List<Proposal> known = learner.chosenFrom(ask.from());
        if (!known.isEmpty()) {
            out.send(from, new Chosen(known));
        }
    }

    /**
     * A leader ignores this message. Followers rely on each instance that it reports as chosen
     * having been chosen in its own ballot.
     */
    private void onChosen(Chosen chosen, Outbox out) {
        if (!proposer.policy().leads()) {
            chosen.proposals().forEach(proposal -> learner.learn(proposal, out));
            proposer.onLearned(out);
        }
    }

    // Clients

    /** Describes for the trace how far the node had executed when it answered a weak read. */
    private record AppliedState(Version applied) implements Described {
        @Override
        public void describe(Description to) {
            to.word("what it had applied, up to").value(applied);
        }
    }

    /**
     * A strong read is a command like all others, so that it sees every command that is chosen
     * before it.
     */
    private void onRequest(Request request, Outbox out) {
        boolean strong = request.level().equals(ConsistencyLevel.STRONG);
        if (request.command().readsOnly() && !strong) {
            onWeakRead(request, out);
        } else if (!proposer.policy().takesCommands()) {
            NodeId leader = proposer.role() instanceof Idle idle ? idle.leader() : null;
            out.reply(request, new Response.Redirect(request.serial(), request.attempt(), leader));
        } else {
            onCommand(request, out);
        }
    }

    private void onWeakRead(Request request, Outbox out) {
        Version applied = learner.state().applied();
        if (applied.compareTo(request.atLeast()) < 0) {
            out.reply(request, new Response.Behind(request.serial(), request.attempt(), applied));
            return;
        }
        Store.Cell cell = learner.state().read(request.command().key());
        out.note(new Fact.Served(request.client(), request.serial(), new AppliedState(applied)));
        out.reply(request, request.done(cell.value(), cell.version(), applied));
    }

    private void onCommand(Request request, Outbox out) {
        learner.awaits(request);
        if (learner.hasExecuted(request)) {
            learner.answer(request.client(), out);
        } else {
            proposer.policy().onCommand(request, out);
        }
        if (!learner.hasExecuted(request)) {
            out.waits(request.client(), choice);
        }
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        if (timer instanceof PaxosTimer due) {
            switch (due) {
                case Timeout _ -> proposer.prepare(out);
                case TryAgain _ -> proposer.policy().onTryAgain(out);
                case Tick _ -> proposer.policy().onTick(out);
            }
        }
    }

    @Override
    public @Nullable ParallelFlush parallelFlush() {
        return flushesInParallel
                ? new DuringFlush(proposer, learner.state(), this::onWeakRead)
                : null;
    }

    @Override
    public NodeState state() {
        return new StateReport(proposer, acceptor, learner).state();
    }

    @Override
    public ConsensusState consensus() {
        return new StateReport(proposer, acceptor, learner);
    }

    @Override
    public Value localValue(String key) {
        return learner.state().read(key).value();
    }
}

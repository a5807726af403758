package dev.anachron.protocol.transactions;

import dev.anachron.base.NodeId;
import dev.anachron.base.ShownText;
import dev.anachron.base.Value;
import dev.anachron.protocol.transactions.Locks.Lock;
import dev.anachron.protocol.transactions.Register.Outcome;
import dev.anachron.protocol.transactions.TransactionMessage.Abort;
import dev.anachron.protocol.transactions.TransactionMessage.Accept;
import dev.anachron.protocol.transactions.TransactionMessage.Accepted;
import dev.anachron.protocol.transactions.TransactionMessage.Ask;
import dev.anachron.protocol.transactions.TransactionMessage.Commit;
import dev.anachron.protocol.transactions.TransactionMessage.Committed;
import dev.anachron.protocol.transactions.TransactionMessage.Execute;
import dev.anachron.protocol.transactions.TransactionMessage.Executed;
import dev.anachron.protocol.transactions.TransactionMessage.GetTime;
import dev.anachron.protocol.transactions.TransactionMessage.Inquire;
import dev.anachron.protocol.transactions.TransactionMessage.Prepare;
import dev.anachron.protocol.transactions.TransactionMessage.Prepared;
import dev.anachron.protocol.transactions.TransactionMessage.Promise;
import dev.anachron.protocol.transactions.TransactionMessage.Stopped;
import dev.anachron.protocol.transactions.TransactionMessage.Time;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.Timer;
import dev.anachron.spi.internal.TransactionStep;

import java.util.List;

/**
 * A node of a database. It keeps some of the objects, and coordinates the transactions that clients
 * send to it.
 */
final class TransactionsNode implements Node {
    private final NodeId self;
    private final transient Shares shares;
    final Participant participant;
    final Coordinator coordinator;
    private final Oracle oracle;
    final Register register;
    private final List<NodeId> nodes;
    private final boolean replicated;
    private final boolean restarted;

    TransactionsNode(NodeContext context, Shares shares, boolean shard) {
        this.self = context.self();
        this.shares = shares;
        Rules rules = new Rules(context.settings(), context.nodes().size() == 1, shard);
        this.oracle = new Oracle(context, rules.usesClocks());
        this.replicated = rules.replicates();
        this.nodes = context.nodes();
        this.restarted = !context.saved().isEmpty();
        this.register = new Register(context, this::send, this::decided);
        Reasons reasons = new Reasons(context, oracle);
        this.participant = new Participant(context, rules, reasons, this::send, this::inquire);
        this.coordinator =
                new Coordinator(context, shares, rules, participant, oracle, register, this::send);
        for (Durable saved : context.saved()) {
            if (saved instanceof TransactionRecord known) {
                oracle.restore(known);
                participant.restore(known);
                coordinator.restore(known);
                register.restore(known);
            }
        }
    }

    /** Sends a message; a message to this node itself is handled at once. */
    private void send(NodeId to, TransactionMessage message, Outbox out) {
        if (to.equals(self)) {
            handle(self, message, out);
        } else {
            out.send(to, message);
        }
    }

    /** A majority has accepted an outcome, and all nodes learn it. */
    private void decided(TransactionKey ticket, Outcome outcome, Outbox out) {
        if (outcome.commits()) {
            Steps.committed(ticket, outcome.time(), true, participant.rules, out);
        } else {
            Steps.add(ticket, new TransactionStep.AbortChosen(), out);
        }
        TransactionMessage decision =
                outcome.commits() ? new Commit(ticket, outcome.time()) : new Abort(ticket);
        nodes.forEach(node -> send(node, decision, out));
    }

    private void inquire(Branch branch, Outbox out) {
        if (replicated) {
            register.find(branch.ticket, out);
        } else {
            send(branch.coordinator, new Inquire(branch.ticket), out);
        }
    }

    /** Notes the transactions that an earlier leader committed with its last records. */
    void inherit(List<Durable> records, Outbox out) {
        for (Durable saved : records) {
            if (saved instanceof TransactionRecord.Answered answered) {
                Coordinator.committed(answered.client(), answered.answer(), 0, out);
            }
        }
    }

    @Override
    public void start(Outbox out) {
        participant.start(restarted ? oracle.latestRead() : 0, out);
        coordinator.start(out);
    }

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        if (message instanceof Request request) {
            coordinator.onRequest(request, out);
        } else if (message instanceof TransactionMessage known) {
            handle(from, known, out);
        }
    }

    private void handle(NodeId from, TransactionMessage message, Outbox out) {
        switch (message) {
            case Execute execute -> participant.execute(from, execute, !from.equals(self), out);
            case Executed executed -> coordinator.onExecuted(from, executed, out);
            case Stopped stopped -> coordinator.onStopped(stopped.ticket(), stopped.why(), out);
            case Prepare prepare -> participant.prepare(from, prepare, out);
            case Prepared prepared -> coordinator.onPrepared(from, prepared, out);
            case Commit commit -> {
                participant.commit(from, commit.ticket(), commit.time(), out);
                if (replicated) {
                    coordinator.settled(commit.ticket(), new Outcome(true, commit.time()), out);
                }
            }
            case Abort abort -> {
                participant.abort(abort.ticket(), out);
                if (replicated) {
                    coordinator.settled(abort.ticket(), Outcome.ABORT, out);
                }
            }
            case Committed committed -> coordinator.onCommitted(from, committed.ticket(), out);
            case Inquire inquire -> coordinator.onInquire(from, inquire.ticket(), out);
            case GetTime get -> {
                long time = get.commits() ? oracle.next(0, out) : oracle.now();
                send(from, new Time(get.ticket(), get.commits(), time), out);
            }
            case Time time -> coordinator.onTime(time, out);
            case Ask ask -> register.onAsk(from, ask, out);
            case Promise promise -> register.onPromise(from, promise, out);
            case Accept accept -> register.onAccept(from, accept, out);
            case Accepted accepted -> register.onAccepted(from, accepted, out);
            case TransactionMessage.Returned _ -> {} // ReplicatedNode sends it on to the leader
        }
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {
        if (timer instanceof TransactionTimer due) {
            switch (due) {
                case TransactionTimer.OfParticipant partTimer ->
                    participant.onTimer(partTimer, out);
                case TransactionTimer.OfCoordinator partTimer ->
                    coordinator.onTimer(partTimer, out);
            }
        }
    }

    @Override
    public NodeState state() {
        NodeState.Fields fields = new NodeState.Fields()
                .put("locks", participant.locks.held().size())
                .put("objects", participant.table.size())
                .count("transactions", coordinator.running.size());
        for (Branch branch : participant.branches.values()) {
            if (branch.prepared) {
                String awaited =
                        branch.coordinator.equals(self) ? "the others" : branch.coordinator.name();
                fields.put(ShownText.of(branch.ticket), "voted, waits for " + awaited);
            }
        }
        List<Lock> held = participant.locks.held();
        held.stream()
                .limit(8)
                .forEach(lock -> fields.put(lockLabel(lock), ShownText.of(lock.owner())));
        participant
                .locks
                .waiting()
                .forEach(lock -> fields.put(
                        ShownText.of(lock.owner()) + " waits", "for " + lockLabel(lock)));
        boolean inDoubt =
                participant.branches.values().stream().anyMatch(branch -> branch.prepared);
        return new NodeState(
                inDoubt ? "voted, waits" : "database",
                0,
                false,
                fields.list(),
                List.of(),
                RoleKind.OTHER);
    }

    private static String lockLabel(Lock lock) {
        return lock.pattern() + (lock.writes() ? " written" : " read") + " by";
    }

    @Override
    public Value localValue(String key) {
        return shares.keeper(key).equals(self) ? participant.table.newest(key).value() : Value.NIL;
    }
}

package dev.anachron.protocol.zab;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.protocol.zab.Role.Following;
import dev.anachron.protocol.zab.Role.Looking;
import dev.anachron.protocol.zab.ZabMessage.CurrentEpoch;
import dev.anachron.protocol.zab.ZabMessage.Notification;
import dev.anachron.protocol.zab.ZabTimer.CountVotes;
import dev.anachron.protocol.zab.ZabTimer.GiveUp;
import dev.anachron.protocol.zab.ZabTimer.Reconnect;
import dev.anachron.protocol.zab.ZabTimer.WriteBehind;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.SessionStore;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The state of a ZAB node, in the words of the paper's section IV: its epochs, its role, its
 * history (log), and the transactions that it has delivered (executed). It saves and restores this
 * state, and executes committed transactions. The parts of the protocol ({@link Election},
 * {@link Discovery}, {@link Synchronization}, {@link Broadcast}, {@link Requests}) work on it.
 */
final class Peer {
    final NodeContext context;
    final ZabSettings settings;
    final Rules rules;
    final transient Reasons reasons = new Reasons(this);
    final History history = new History();

    private final List<Transaction> unsaved = new ArrayList<>();

    private long acceptedEpoch;
    private long currentEpoch;

    private long round;
    private Role role;

    /** The store. It does not detect retries itself; {@link #execute} does. */
    private SessionStore state = new SessionStore(false);

    /**
     * The number of transactions that this node knows to be committed. All of them are delivered.
     */
    private long committed;

    /**
     * The number of transactions at the start of this node's history that came from its own disk.
     */
    private long recovered;

    private BiConsumer<Transaction, Outbox> delivery = (transaction, out) -> {};

    Peer(NodeContext context) {
        this.context = context;
        this.settings = ZabSettings.of(context.settings());
        this.rules = new Rules(settings.bugs());
        for (Durable durable : context.saved()) {
            switch (durable) {
                case Transaction transaction -> history.append(transaction);
                case ZabDurable.Truncated truncated -> history.truncate(truncated.length());
                case ZabDurable.Epochs epochs -> {
                    acceptedEpoch = epochs.accepted();
                    currentEpoch = epochs.current();
                }
                default -> {}
            }
        }
        this.recovered = history.length();
        this.role = new Looking(ownVote());
    }

    void start(Outbox out) {
        if (!context.saved().isEmpty()) {
            out.note(new Fact.Recover(history.length()));
        }
        look(out);
    }

    NodeId self() {
        return context.self();
    }

    long nowNanos() {
        return context.clock().nowNanos();
    }

    // Epochs

    /** {@code f.p}: the latest epoch that this node has promised to follow. */
    long acceptedEpoch() {
        return acceptedEpoch;
    }

    /** {@code f.a}: the latest epoch whose leader's history this node has accepted. */
    long currentEpoch() {
        return currentEpoch;
    }

    void acceptEpoch(long epoch, Outbox out) {
        acceptedEpoch = epoch;
        out.save(new ZabDurable.Epochs(acceptedEpoch, currentEpoch));
    }

    void enterEpoch(long epoch, Outbox out) {
        currentEpoch = epoch;
        acceptEpoch(epoch, out);
    }

    // Roles

    Role role() {
        return role;
    }

    void become(Role next, Outbox out) {
        role = next;
        boolean leads = role instanceof Leading && isServing();
        out.note(new Fact.Role(role.text(), "epoch", currentEpoch, leads, role.kind()));
    }

    /** Changes the state of this node's role. */
    void update(Role next) {
        role = next;
    }

    /** Begins a round of the election, with a vote for itself. */
    void look(Outbox out) {
        round++;
        out.cancelTimer(GiveUp.ONLY);
        out.cancelTimer(Reconnect.ONLY);
        become(new Looking(ownVote()), out);
        askForVotes(out);
    }

    /**
     * Step f.1.1: tells the leader this node's epoch. Also called after a gap between two messages,
     * since then a connection broke.
     */
    void connect(NodeId leader, Outbox out) {
        role = new Following(leader, Phase.DISCOVERY);
        out.send(leader, new CurrentEpoch(acceptedEpoch));
        reasons.waitsForLeader(leader, out);
        out.setTimer(Reconnect.ONLY, settings.heartbeatNanos());
    }

    Vote ownVote() {
        return new Vote(currentEpoch, history.last(), self());
    }

    void vote(Looking changed, Outbox out) {
        role = changed;
        askForVotes(out);
    }

    void askForVotes(Outbox out) {
        context.peers().forEach(other -> out.send(other, notification()));
        out.setTimer(CountVotes.ONLY, settings.finalizeWaitNanos());
    }

    /** The node that this node votes for, or follows. */
    Notification notification() {
        if (role instanceof Looking looking) {
            return new Notification(round, looking.vote(), true);
        }
        NodeId leader = role instanceof Following following ? following.leader() : self();
        return new Notification(round, new Vote(currentEpoch, history.last(), leader), false);
    }

    long round() {
        return round;
    }

    void joinRound(long later) {
        round = later;
    }

    /** Whether this node serves clients: in phase 3 only. */
    boolean isServing() {
        return (role instanceof Leading leading && leading.phase == Phase.BROADCAST)
                || (role instanceof Following following && following.phase() == Phase.BROADCAST);
    }

    /** Whether that node is the leader of this one, and this the epoch of both. */
    boolean follows(NodeId node, long epoch) {
        return role instanceof Following following
                && following.phase() != Phase.DISCOVERY
                && following.leader().equals(node)
                && epoch == currentEpoch;
    }

    /** Restarts the time for which this node leads or follows without an answer. */
    void setGiveUpTimer(Outbox out) {
        out.setTimer(GiveUp.ONLY, settings.syncLimitNanos());
    }

    // The history

    void accept(Transaction transaction, Outbox out) {
        accept(transaction, false, out);
    }

    /**
     * With {@link Bug#ACKNOWLEDGE_BEFORE_SAVING} this transaction and later ones are saved late.
     */
    void accept(Transaction transaction, boolean late, Outbox out) {
        history.append(transaction);
        if (late && unsaved.isEmpty()) {
            out.setTimer(WriteBehind.ONLY, settings.syncLimitNanos());
        }
        if (late || !unsaved.isEmpty()) {
            unsaved.add(transaction);
        } else {
            out.save(transaction);
        }
        out.note(new Fact.Append(history.versionAt(history.length()), transaction));
    }

    void onWriteBehind(Outbox out) {
        unsaved.forEach(out::save);
        unsaved.clear();
    }

    /** Committed transactions are never removed, unless a rule is broken. */
    void truncate(long length, Outbox out) {
        if (length == history.length()) {
            return;
        }
        onWriteBehind(out);
        history.truncate(length);
        recovered = Math.min(recovered, length);
        out.save(new ZabDurable.Truncated(length));
        out.note(new Fact.Truncate(length + 1));
        if (length < committed) {
            committed = length;
            state = new SessionStore(false);
            for (long position = 1; position <= length; position++) {
                execute(position);
            }
            out.note(new Fact.Snapshot(state.applied(), true));
        }
    }

    long committed() {
        return committed;
    }

    SessionStore state() {
        return state;
    }

    /** Whether the transaction that this node executed last came from its own disk. */
    boolean isReplaying() {
        return state.applied().position() <= recovered;
    }

    /** Calls this after each transaction that this node executes. */
    void onDelivery(BiConsumer<Transaction, Outbox> listener) {
        delivery = listener;
    }

    /** Delivers all transactions up to this position, in order. */
    void commit(long position, Outbox out) {
        if (position <= committed) {
            return;
        }
        long before = committed;
        committed = position;
        out.note(new Fact.Commit(position));
        for (long next = before + 1; next <= position; next++) {
            boolean effective = execute(next);
            Transaction transaction = history.get(next);
            out.note(new Fact.Apply(
                    history.versionAt(next), transaction, transaction.command(), effective));
            delivery.accept(transaction, out);
        }
    }

    /**
     * Whether this attempt is executed although an earlier one may have been. A copy that the
     * network made never is.
     */
    boolean countsAsNew(Request request) {
        return executesRetries(request.command())
                && request.attempt() > history.attemptOf(request.client(), request.serial());
    }

    /** A client with a session repeats a request only within one connection, as TCP would. */
    private boolean executesRetries(Command command) {
        return !settings.deduplicates() && !(command instanceof ZnodeRequest);
    }

    /**
     * Returns whether the transaction changed anything. A client's changes keep their order, as
     * ZooKeeper's SessionMoved ensures.
     */
    private boolean execute(long position) {
        Transaction transaction = history.get(position);
        SessionStore.Session last = state.session(transaction.client());
        if (last != null
                && (transaction.serial() < last.serial()
                        || (transaction.serial() == last.serial()
                                && !executesRetries(transaction.command())))) {
            state.skip(history.versionAt(position));
            return false;
        }
        return state.apply(
                history.versionAt(position),
                transaction.client(),
                transaction.serial(),
                transaction.command());
    }
}

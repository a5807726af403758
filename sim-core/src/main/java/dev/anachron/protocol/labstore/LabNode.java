package dev.anachron.protocol.labstore;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.protocol.labstore.LabMessage.Get;
import dev.anachron.protocol.labstore.LabMessage.Got;
import dev.anachron.protocol.labstore.LabMessage.Heartbeat;
import dev.anachron.protocol.labstore.LabMessage.Replicate;
import dev.anachron.protocol.labstore.LabMessage.Replicated;
import dev.anachron.spi.ConnectionClosed;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Stored.Holding;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Spelling;
import dev.anachron.spi.Store;
import dev.anachron.spi.Timer;
import dev.anachron.spi.internal.RuleLog;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A node of a naive store from a student lab, with typical mistakes that a {@link Repair} can fix.
 * The first node leads, and sends all its data to the others after each write. A strong read asks
 * all nodes. Data are kept in memory only.
 */
final class LabNode implements Node {
    private static final Described LATER_TERM = to -> to.word("it was already in a later term");

    private final NodeContext context;
    private final long heartbeatNanos;
    private final long electionNanos;
    private final long peerNanos;
    private final long writeQuorum;
    private final long readQuorum;
    private final boolean connections;
    private final boolean deduplicates;
    private final Set<Repair> repairs;

    private Data data = Data.NONE;
    private long term;
    private boolean leads;
    private @Nullable NodeId leader;
    private long heardNanos;
    private long lastChange;
    private long lastRound;
    /** By number, the rounds that still wait for answers. */
    private final Map<Long, Round> openRounds = new LinkedHashMap<>();
    /** The last change of each client that was answered. */
    private final Map<NodeId, Response.Done> answers = new LinkedHashMap<>();

    /**
     * A client's request that waits for the answers of all other nodes, or for the timeout.
     * {@code written} is null for a read.
     */
    private static final class Round {
        final Request request;
        final Response.@Nullable Done written;
        final Map<NodeId, Store.Cell> cells = new LinkedHashMap<>();

        /** The nodes that have answered, or refused the connection. */
        final Set<NodeId> settled = new LinkedHashSet<>();

        Round(Request request, Response.@Nullable Done written) {
            this.request = request;
            this.written = written;
        }
    }

    /** The timers of a node. */
    sealed interface LabTimer extends Timer {}

    /** The leader makes itself heard. */
    record HeartbeatDue() implements LabTimer {
        @Override
        public void describe(Description to) {
            to.word("HeartbeatDue");
        }
    }

    /** Time to check whether a leader has been heard. */
    record ElectionCheck() implements LabTimer {
        @Override
        public void describe(Description to) {
            to.word("ElectionCheck");
        }
    }

    /** The time to wait for the answers of this round is over. */
    record PeersLate(long round) implements LabTimer {
        @Override
        public void describe(Description to) {
            to.word("PeersLate").put("round", round);
        }
    }

    LabNode(NodeContext context) {
        Settings settings = context.settings();
        this.context = context;
        this.heartbeatNanos = settings.duration("heartbeat");
        this.electionNanos = settings.duration("election-timeout");
        this.peerNanos = settings.duration("peer-timeout");
        this.writeQuorum = settings.number("write-quorum");
        this.readQuorum = settings.number("read-quorum");
        this.connections = settings.has("connections") && settings.flag("connections");
        this.deduplicates = !settings.has("deduplicate") || settings.flag("deduplicate");
        this.repairs = Spelling.constants(Repair.class, settings.names("repairs"));
    }

    @Override
    public void start(Outbox out) {
        heardNanos = context.clock().nowNanos();
        out.setTimer(new ElectionCheck(), electionNanos);
        out.setTimer(new HeartbeatDue(), heartbeatNanos);
    }

    // The leader

    @Override
    public void onTimer(Timer timer, Outbox out) {
        if (timer instanceof LabTimer due) {
            switch (due) {
                case ElectionCheck _ -> {
                    boolean silent = context.clock().nowNanos() - heardNanos >= electionNanos;
                    if (silent && !leads) {
                        elect(out);
                    }
                    out.setTimer(timer, electionNanos);
                }
                case HeartbeatDue _ -> {
                    if (leads) {
                        context.peers().forEach(peer -> out.send(peer, new Heartbeat(term)));
                    }
                    out.setTimer(timer, heartbeatNanos);
                }
                case PeersLate late -> finish(late.round(), out);
            }
        }
    }

    /**
     * There is no vote: the first node leads, and the others wait for it. In the lab it is the one
     * with the smallest name.
     */
    private void elect(Outbox out) {
        term++;
        leader = context.nodes().getFirst();
        leads = leader.equals(context.self());
        if (leads) {
            replicate(-1, out);
        } else {
            out.waits(context.self(), to -> to.value(leader + ", the only node that could lead"));
        }
    }

    private void follow(NodeId from, long leadersTerm) {
        term = leadersTerm;
        leader = from;
        leads = false;
        heardNanos = context.clock().nowNanos();
    }

    private void replicate(long round, Outbox out) {
        context.peers().forEach(peer -> out.send(peer, new Replicate(term, round, data)));
    }

    // Messages

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        switch (message) {
            case LabMessage ofPeer -> onPeerMessage(from, ofPeer, out);
            case Request request -> onRequest(request, out);
            case ConnectionClosed _ ->
                new LinkedHashMap<>(openRounds)
                        .forEach((number, round) -> settle(number, round, from, out));
            default -> {}
        }
    }

    private void onPeerMessage(NodeId from, LabMessage message, Outbox out) {
        switch (message) {
            case Heartbeat heartbeat -> {
                if (heartbeat.term() >= term) {
                    follow(from, heartbeat.term());
                } else {
                    out.refuses(from, LATER_TERM);
                }
            }
            case Replicate replicate -> {
                if (replicate.term() >= term) {
                    follow(from, replicate.term());
                    take(replicate.data(), out);
                } else {
                    out.refuses(from, LATER_TERM);
                }
                out.send(from, new Replicated(replicate.round()));
            }
            case Replicated replicated -> onAnswer(replicated.round(), from, null, out);
            case Get get -> out.send(from, new Got(get.round(), data.get(get.key())));
            case Got got -> onAnswer(got.round(), from, got.cell(), out);
        }
    }

    @Override
    public boolean heedsRefusals() {
        return connections && !openRounds.isEmpty();
    }

    private void take(Data sent, Outbox out) {
        sent.cells().forEach((key, cell) -> {
            if (!cell.equals(data.get(key))) {
                out.note(new Fact.Stored(cell.version(), Holding.TAKEN));
                lastChange = Math.max(lastChange, cell.version().position());
            }
        });
        data = data.with(sent);
    }

    private void onAnswer(long number, NodeId from, Store.@Nullable Cell cell, Outbox out) {
        Round round = openRounds.get(number);
        if (round != null) {
            round.cells.put(
                    from, cell == null ? data.get(round.request.command().key()) : cell);
            settle(number, round, from, out);
        }
    }

    private void settle(long number, Round round, NodeId peer, Outbox out) {
        round.settled.add(peer);
        if (round.settled.size() == context.peers().size()) {
            out.cancelTimer(new PeersLate(number));
            finish(number, out);
        }
    }

    // Clients

    private void onRequest(Request request, Outbox out) {
        Response.Done answer = answers.get(request.client());
        if (answer != null
                && answer.serial() == request.serial()
                && recognises(request, answer.attempt())) {
            out.reply(request, answer);
        } else if (openRounds.values().stream()
                .anyMatch(round -> request.repeats(round.request)
                        && recognises(request, round.request.attempt()))) {
            return; // the node is already at work on this request
        } else if (request.command().readsOnly()) {
            read(request, out);
        } else if (leads) {
            write(request, out);
        } else {
            out.reply(request, new Response.Redirect(request.serial(), request.attempt(), leader));
        }
    }

    /**
     * Whether a repeated request is recognised. Without {@code deduplicate}, a client's retry of a
     * change counts as a new request.
     */
    private boolean recognises(Request request, long earlierAttempt) {
        return deduplicates || request.command().readsOnly() || request.attempt() <= earlierAttempt;
    }

    private void write(Request request, Outbox out) {
        Command command = request.command();
        // The lab's store has no versions. These tell the writes apart, also after a restart.
        lastChange = Math.max(lastChange + 1, context.clock().wallNanos() / SimTime.MICRO);
        Version version = new Version(term, lastChange);
        Store.Cell held = data.get(command.key());
        Value before = held.value();
        List<Version> madeOf =
                held.version().equals(Version.NONE) ? List.of() : List.of(held.version());
        boolean forgets =
                command instanceof Command.Delete && !repairs.contains(Repair.DELETES_ARE_SENT);
        data = forgets ? data.without(command.key()) : data.after(command, version);
        if (forgets) {
            RuleLog.note(
                    out,
                    request.client(),
                    "sent the others only its remaining data, and no deletions");
        }
        Value after = data.get(command.key()).value();
        out.note(new Fact.Written(version, request.client(), command, after, madeOf));
        out.note(new Fact.Stored(version, Holding.TAKEN));
        long round =
                begin(request, request.done(command.answer(before, after), version, version), out);
        replicate(round, out);
    }

    private void read(Request request, Outbox out) {
        ConsistencyLevel level = request.level();
        String key = request.command().key();
        if (level.equals(ConsistencyLevel.STRONG)) {
            long round = begin(request, null, out);
            context.peers().forEach(peer -> out.send(peer, new Get(round, key)));
            return;
        }
        boolean readsOwnWrites = level.equals(LabProtocol.READ_YOUR_WRITES);
        Store.Cell cell = data.get(key);
        if (readsOwnWrites && repairs.contains(Repair.PENDING_WRITES) && isBehind(request)) {
            out.reply(
                    request,
                    new Response.Behind(
                            request.serial(), request.attempt(), new Version(term, lastChange)));
            return;
        }
        answer(
                request,
                cell,
                readsOwnWrites ? "own data, since no write is pending" : "own data",
                out);
    }

    private boolean isBehind(Request request) {
        return request.atLeast().position() > lastChange;
    }

    private long begin(Request request, Response.@Nullable Done written, Outbox out) {
        lastRound++;
        openRounds.put(lastRound, new Round(request, written));
        out.setTimer(new PeersLate(lastRound), peerNanos);
        out.waits(
                request.client(), to -> to.word("the answers of all other nodes, or its timeout"));
        return lastRound;
    }

    /**
     * Ends a round and answers its client, once all other nodes have answered or the timeout has
     * passed.
     */
    private void finish(long number, Outbox out) {
        Round round = openRounds.remove(number);
        if (round == null) {
            return;
        }
        Request request = round.request;
        if (round.written == null) {
            answer(request, chooseAnswer(round), "the first node with a value", out);
        } else if (round.cells.size() + 1 >= writeQuorum
                || !repairs.contains(Repair.WRITE_QUORUM_COUNTS)) {
            if (round.cells.size() + 1 < writeQuorum) {
                String why = round.settled.size() == context.peers().size()
                        ? "since the connections were refused"
                        : "after its timeout";
                out.refuses(
                        context.self(),
                        to -> to.word("it had stopped waiting for its write quorum, " + why));
            }
            answers.put(request.client(), round.written);
            out.note(new Fact.Acknowledged(round.written.version()));
            out.reply(request, round.written);
        } else {
            out.refuses(
                    request.client(),
                    to -> to.word("it had fewer acknowledgements than its write quorum"));
        }
    }

    /**
     * The value for a strong read. The lab's code has no versions, so it takes the first non-empty
     * answer, unless that is repaired.
     */
    private Store.Cell chooseAnswer(Round round) {
        Store.Cell own = data.get(round.request.command().key());
        if (round.cells.size() + 1 < readQuorum) {
            return own;
        }
        Store.Cell best = own;
        if (repairs.contains(Repair.NEWEST_ANSWER)) {
            for (Store.Cell cell : round.cells.values()) {
                best = cell.version().compareTo(best.version()) > 0 ? cell : best;
            }
            return best;
        }
        for (NodeId peer : context.peers()) {
            Store.Cell cell = round.cells.get(peer);
            if (cell != null && !cell.value().equals(Value.NIL)) {
                return cell;
            }
        }
        return own;
    }

    private void answer(Request request, Store.Cell cell, String from, Outbox out) {
        out.note(new Fact.Served(request.client(), request.serial(), to -> to.word(from)));
        out.reply(
                request, request.done(cell.value(), cell.version(), new Version(term, lastChange)));
    }

    @Override
    public NodeState state() {
        NodeState.Fields fields =
                new NodeState.Fields().put("changes", lastChange).put("leader", leader);
        return new NodeState(
                leads ? "leader" : "follower",
                term,
                leads,
                fields.list(),
                List.of(),
                leads ? RoleKind.LEADER : RoleKind.REPLICA);
    }

    @Override
    public Value localValue(String key) {
        return data.get(key).value();
    }
}

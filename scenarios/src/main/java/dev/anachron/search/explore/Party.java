package dev.anachron.search.explore;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Durable;
import dev.anachron.spi.Fact;
import dev.anachron.spi.InitialLogs;
import dev.anachron.spi.LocalClock;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Timer;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Computes and caches what one node does on each input in each of its states, for the state search.
 * The node depends only on its inputs: its clock stands still, and its random numbers are the same
 * in each step.
 */
final class Party {
    static final LocalClock STILL = new LocalClock() {
        @Override
        public long nowNanos() {
            return 0;
        }

        @Override
        public long wallNanos() {
            return 0;
        }

        @Override
        public Interval interval() {
            return new Interval(0, 0);
        }
    };

    final NodeId id;
    final int index;
    private final Setup.Cluster cluster;
    private final Archive archive;
    private final RandomStream random = RandomStream.root(0);
    private final Map<Long, LocalState> statesByHash = new HashMap<>();

    Party(NodeId id, int index, Setup.Cluster cluster, Archive archive) {
        this.id = id;
        this.index = index;
        this.cluster = cluster;
        this.archive = archive;
    }

    // Events

    /** Starts the party for the first time. */
    Transition start() {
        RecordingOutbox outbox = new RecordingOutbox(List.of());
        List<Durable> given = InitialLogs.of(cluster.settings()).disk(id);
        Node node = start(given, outbox);
        LocalState nothing = new LocalState(index, 0, null, null, given, List.of());
        return step(nothing, new Input.Started(), node, outbox);
    }

    Transition take(LocalState from, Envelope envelope) {
        Transition known = from.taken.get(envelope.number());
        if (known == null) {
            known = compute(from, new Input.Taken(envelope), new RecordingOutbox(from.timers));
            from.taken.put(envelope.number(), known);
        }
        return known;
    }

    /** The timer at this index fires. */
    Transition fire(LocalState from, int timer) {
        Transition known = from.fired[timer];
        if (known == null) {
            Timer fired = from.timers.get(timer);
            RecordingOutbox outbox = new RecordingOutbox(from.timers);
            outbox.cancelTimer(fired);
            known = compute(from, new Input.Fired(fired), outbox);
            from.fired[timer] = known;
        }
        return known;
    }

    Transition restart(LocalState from) {
        Transition known = from.restarted;
        if (known == null) {
            RecordingOutbox outbox = new RecordingOutbox(List.of());
            Node node = start(from.saved, outbox);
            known = step(from, new Input.Restarted(), node, outbox);
            from.restarted = known;
        }
        return known;
    }

    // Computing the result of an event

    private Transition compute(LocalState from, Input input, RecordingOutbox outbox) {
        Node node = revive(from);
        deliver(node, input, outbox);
        return step(from, input, node, outbox);
    }

    /** Creates the node in a given state, by repeating all its inputs since it started. */
    Node revive(LocalState at) {
        Deque<Input> since = new ArrayDeque<>();
        LocalState start = at;
        while (start.input instanceof Input.Taken || start.input instanceof Input.Fired) {
            since.push(start.input);
            start = Objects.requireNonNull(start.before);
        }
        RecordingOutbox past = new RecordingOutbox(List.of());
        Node node = start(Objects.requireNonNull(start.before).saved, past);
        since.forEach(input -> deliver(node, input, past));
        return node;
    }

    private Node start(List<Durable> saved, RecordingOutbox outbox) {
        List<NodeId> nodes = cluster.nodes();
        random.turn(0);
        Node node = cluster.version(id)
                .protocol()
                .create(new NodeContext(
                        id,
                        nodes,
                        cluster.regions().among(nodes),
                        random.child(id.name()),
                        STILL,
                        cluster.version(id).settings(),
                        saved));
        node.start(outbox);
        return node;
    }

    private void deliver(Node node, Input input, RecordingOutbox outbox) {
        random.turn(0);
        if (input instanceof Input.Taken taken) {
            node.onMessage(archive.sender(taken.envelope()), taken.envelope().message(), outbox);
        } else if (input instanceof Input.Fired fired) {
            node.onTimer(fired.timer(), outbox);
        }
    }

    private Transition step(LocalState from, Input input, Node node, RecordingOutbox outbox) {
        List<Durable> saved = from.saved;
        if (!outbox.saved.isEmpty()) {
            saved = new ArrayList<>(from.saved);
            saved.addAll(outbox.saved);
        }
        long code = archive.codeOf(index, node, outbox.timers, diskCode(saved));
        LocalState next = statesByHash.get(code);
        if (next == null) {
            next = new LocalState(index, code, from, input, saved, outbox.timers);
            statesByHash.put(code, next);
        }
        Envelope[] sent = outbox.sent.stream()
                .filter(send -> cluster.nodes().contains(send.to()))
                .map(send -> archive.envelope(id, send.to(), send.message()))
                .toArray(Envelope[]::new);
        boolean restarts = input instanceof Input.Restarted;
        Notes notes = archive.notes(events(restarts, outbox.facts));
        return new Transition(from, input, next, sent, notes);
    }

    /** The hash of a disk: that of the node's state after a start from it. */
    private long diskCode(List<Durable> saved) {
        RecordingOutbox outbox = new RecordingOutbox(List.of());
        Node node = start(saved, outbox);
        return archive.codeOf(index, node, outbox.timers, archive.codeOf(outbox.facts));
    }

    private List<Insight> events(boolean restarts, List<Fact> facts) {
        List<Insight> events = new ArrayList<>();
        if (restarts) {
            events.add(new ProcessChanged(0, id, Change.CRASHED));
            events.add(new ProcessChanged(0, id, Change.RESTARTED));
        }
        facts.forEach(fact -> events.add(new Noted(0, id, fact)));
        return events;
    }
}

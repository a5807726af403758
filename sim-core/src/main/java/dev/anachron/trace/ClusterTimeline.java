package dev.anachron.trace;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers from a trace what each node was at a moment: its role, whether it was stopped (down or
 * paused), its log and its versions. Roles, stops and faults are few, and are kept as spans. Logs
 * and versions change with every write, so they are {@linkplain #replay replayed}.
 */
public final class ClusterTimeline {
    private final Trace trace;
    private final SortedMap<NodeId, List<RoleSpan>> roles = new TreeMap<>();
    private final List<RoleSpan> rolesAsNoted = new ArrayList<>();
    private final SortedMap<NodeId, List<Span<ProcessChanged>>> stops = new TreeMap<>();
    private final SortedMap<Integer, List<Span<FaultChanged>>> faults = new TreeMap<>();
    private final List<Span<Noted>> timesWithLeader = new ArrayList<>();
    private final List<RoleSpan> rolesInOrder;
    private final List<RoleSpan> leaderships;

    /** The nodes that lead after the events seen so far. */
    private final SortedSet<NodeId> leading = new TreeSet<>();

    /** Follows the logs and versions of the nodes. */
    public interface Observer {
        /** A node has noted a fact. While it starts, its state is not complete yet. */
        void noted(Noted noted, ReplicaState state, boolean starting);

        /**
         * The position at which it also gets the facts that the trace
         * {@linkplain Noted#omitted omits}; 0 for none.
         */
        default long position() {
            return 0;
        }

        /** A node that has started again has said all that its disk had kept. */
        default void recovered(ProcessChanged restart, ReplicaState state) {}

        /** A node has lost its memory. What its disk has kept shows when it has recovered. */
        default void crashed(ProcessChanged crash, ReplicaState state) {}
    }

    /** The timeline of a trace. */
    public ClusterTimeline(Trace trace) {
        this.trace = trace;
        trace.events().insights().forEach(this::see);
        rolesInOrder = inOrder(roles.values());
        leaderships = rolesInOrder.stream().filter(RoleSpan::leads).toList();
    }

    private void see(Insight event) {
        switch (event) {
            case Noted noted
            when noted.fact() instanceof Fact.Role role -> {
                end(roles.get(noted.node()), event);
                RoleSpan span = new RoleSpan(noted, role);
                roles.computeIfAbsent(noted.node(), _ -> new ArrayList<>()).add(span);
                rolesAsNoted.add(span);
                if (role.leads()) {
                    beginsToLead(noted);
                } else {
                    ceasesToLead(noted.node(), event);
                }
            }
            case ProcessChanged changed -> see(changed);
            case FaultChanged fault -> {
                end(faults.get(fault.fault()), event);
                if (fault.began()) {
                    begin(faults, fault.fault(), fault);
                }
            }
            default -> {}
        }
    }

    private void see(ProcessChanged changed) {
        Change change = changed.change();
        if (change != Change.REFUSED) {
            end(stops.get(changed.node()), changed);
        }
        if (change == Change.CRASHED) {
            end(roles.get(changed.node()), changed);
            ceasesToLead(changed.node(), changed);
        }
        if (change == Change.CRASHED || change == Change.PAUSED) {
            begin(stops, changed.node(), changed);
        }
    }

    private void beginsToLead(Noted elected) {
        if (leading.isEmpty()) {
            timesWithLeader.add(new Span<>(elected, null));
        }
        leading.add(elected.node());
    }

    private void ceasesToLead(NodeId node, Insight event) {
        if (leading.remove(node) && leading.isEmpty()) {
            end(timesWithLeader, event);
        }
    }

    private static <K, E extends Insight> void begin(Map<K, List<Span<E>>> spans, K key, E event) {
        spans.computeIfAbsent(key, _ -> new ArrayList<>()).add(new Span<>(event, null));
    }

    private static void end(@Nullable List<? extends Span<?>> spans, Insight event) {
        if (spans != null) {
            spans.getLast().end(event);
        }
    }

    /**
     * The roles of all nodes, in the order in which they were taken; within an instant, by node.
     */
    public List<RoleSpan> roles() {
        return rolesInOrder;
    }

    /** The roles of a node, in order, if it took them at this moment or later. */
    public Stream<RoleSpan> roles(NodeId node, long sinceNanos) {
        return since(roles.getOrDefault(node, List.of()), sinceNanos);
    }

    /** The roles of all nodes, in the order of the trace. */
    public List<RoleSpan> rolesAsNoted() {
        return List.copyOf(rolesAsNoted);
    }

    /** The roles that lead. */
    public List<RoleSpan> leaderships() {
        return leaderships;
    }

    /** The roles that lead, if they were taken at this moment or later. */
    public Stream<RoleSpan> leaderships(long sinceNanos) {
        return since(leaderships, sinceNanos);
    }

    /** From when another node of its shard led a later epoch; {@link SimTime#NEVER} if none did. */
    public long outvotedNanos(RoleSpan leader) {
        for (RoleSpan other : leaderships) {
            if (other.epoch() > leader.epoch()
                    && !other.node().equals(leader.node())
                    && trace.shards().together(leader.node(), other.node())) {
                return Math.max(other.fromNanos(), leader.fromNanos());
            }
        }
        return SimTime.NEVER;
    }

    /** The first leadership of each epoch, in the order of the trace. */
    public List<RoleSpan> elections() {
        Set<Long> epochs = new TreeSet<>();
        List<RoleSpan> elections = new ArrayList<>();
        for (RoleSpan role : rolesAsNoted) {
            if (role.leads() && epochs.add(role.epoch())) {
                elections.add(role);
            }
        }
        return elections;
    }

    /** The times in which at least one node led without interruption, in order. */
    public List<Span<Noted>> timesWithLeader() {
        return List.copyOf(timesWithLeader);
    }

    /** The role of a node after all events of an instant; null if it has none. */
    public @Nullable RoleSpan role(NodeId node, long atNanos) {
        return at(roles.getOrDefault(node, List.of()), atNanos);
    }

    /**
     * The times in which nodes or clients were down or paused, in the order in which they began.
     */
    public List<Span<ProcessChanged>> stops() {
        return inOrder(stops.values());
    }

    /**
     * The time in which a node was down or paused after all events of an instant; null if it ran.
     */
    public @Nullable Span<ProcessChanged> stop(NodeId node, long atNanos) {
        return at(stops.getOrDefault(node, List.of()), atNanos);
    }

    /** For how long a node or client was down or paused between two moments. */
    public long stoppedNanos(NodeId node, long sinceNanos, long untilNanos) {
        long nanos = 0;
        for (Span<ProcessChanged> stop : stops.getOrDefault(node, List.of())) {
            nanos += stop.overlapNanos(sinceNanos, untilNanos);
        }
        return nanos;
    }

    /** The times in which a node was down, in order, if they began at this moment or later. */
    public Stream<Span<ProcessChanged>> crashes(NodeId node, long sinceNanos) {
        return since(stops.getOrDefault(node, List.of()), sinceNanos)
                .filter(stop -> stop.began().change() == Change.CRASHED);
    }

    /** The times in which all these nodes were down or paused, in order. */
    public List<Interval> timesWithout(List<NodeId> nodes, long endNanos) {
        if (!stops.keySet().containsAll(nodes)) {
            return List.of();
        }
        SortedMap<Long, Integer> changes = new TreeMap<>();
        for (NodeId node : nodes) {
            for (Span<ProcessChanged> stop : stops.getOrDefault(node, List.of())) {
                changes.merge(stop.fromNanos(), 1, Integer::sum);
                changes.merge(Math.min(stop.toNanos(), endNanos), -1, Integer::sum);
            }
        }
        changes.values().removeIf(change -> change == 0);
        List<Interval> times = new ArrayList<>();
        int stopped = 0;
        long sinceNanos = 0;
        for (Map.Entry<Long, Integer> change : changes.entrySet()) {
            if (stopped == nodes.size()) {
                times.add(new Interval(sinceNanos, change.getKey()));
            }
            stopped += change.getValue();
            sinceNanos = change.getKey();
        }
        return Collections.unmodifiableList(times);
    }

    /**
     * The strikes of faults, in the order in which they began. One that is over at once has no end.
     */
    public List<Span<FaultChanged>> faults() {
        return inOrder(faults.values());
    }

    private static <S extends Span<?>> List<S> inOrder(Collection<List<S>> spans) {
        return spans.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparingLong(Span::fromNanos))
                .toList();
    }

    private static <S extends Span<?>> Stream<S> since(List<S> spans, long nanos) {
        int first = BinarySearch.firstIndex(spans, span -> span.fromNanos() >= nanos);
        return spans.subList(first, spans.size()).stream();
    }

    private static <S extends Span<?>> @Nullable S at(List<S> spans, long nanos) {
        int last = BinarySearch.firstIndex(spans, span -> span.fromNanos() > nanos) - 1;
        return last >= 0 && spans.get(last).contains(nanos) ? spans.get(last) : null;
    }

    /**
     * Goes through the facts up to a moment. Beyond the end of the run, nodes that are down start
     * once more, to show what their disks have.
     *
     * @return the states at that moment
     */
    public SortedMap<NodeId, ReplicaState> replay(long untilNanos, Observer observer) {
        Replay replay = new Replay(observer);
        for (Insight event : trace.events().insights()) {
            if (event.atNanos() <= untilNanos) {
                replay.see(event);
            } else if (!replay.seeStart(event)) {
                break;
            }
        }
        boolean beyond = untilNanos > trace.events().endNanos();
        if (beyond) {
            trace.aftermath().onDisks().forEach(replay::see);
        }
        return replay.end(beyond);
    }

    /** The logs and versions of the nodes after all events of a moment. */
    public SortedMap<NodeId, ReplicaState> statesAt(long atNanos) {
        SortedMap<NodeId, ReplicaState> states = replay(atNanos, (noted, state, starting) -> {});
        for (Span<ProcessChanged> stop : stops()) {
            if (stop.fromNanos() == 0 && stop.contains(atNanos)) {
                NodeId node = stop.began().node();
                givenLog(node)
                        .forEach(entry -> states.computeIfAbsent(
                                        node, _ -> new ReplicaState(node, new LinkedHashMap<>()))
                                .take(entry));
            }
        }
        return states;
    }

    /**
     * A node notes the log that the scenario gave it only when it first starts, which may be after
     * the run.
     */
    private Stream<Fact> givenLog(NodeId node) {
        return Stream.concat(trace.of(Insight.class), trace.aftermath().onDisks().stream())
                .flatMap(event -> event instanceof ProcessChanged changed
                        ? changed.notes().stream()
                        : event instanceof Noted noted ? Stream.of(noted) : Stream.<Noted>empty())
                .filter(noted -> noted.node().equals(node))
                .takeWhile(noted ->
                        noted.cause() == TraceEvent.NO_INPUT && noted.fact() instanceof Fact.Append)
                .map(Noted::fact);
    }

    private static final class Replay {
        private final Observer observer;
        private final Map<NodeId, ReplicaState> states = new LinkedHashMap<>();
        private final Map<Version, String> keys = new LinkedHashMap<>();
        private final OmittedFacts omitted = new OmittedFacts();

        /**
         * Restarts after which the node has noted nothing yet. If it crashes again, its disk is as
         * it was.
         */
        private final SortedMap<NodeId, ProcessChanged> silent = new TreeMap<>();

        /** Restarts after which the node has noted only what its start noted. */
        private final SortedMap<NodeId, ProcessChanged> starting = new TreeMap<>();

        Replay(Observer observer) {
            this.observer = observer;
        }

        void see(Insight event) {
            switch (event) {
                case Noted noted -> {
                    begin(noted.node());
                    if (noted.cause() != TraceEvent.NO_INPUT) {
                        settle(noted.node());
                    }
                    takeOmitted(noted);
                    take(noted);
                }
                case ProcessChanged changed
                when changed.change() == Change.CRASHED -> {
                    silent.remove(changed.node());
                    settle(changed.node());
                    observer.crashed(changed, state(changed.node()));
                }
                case ProcessChanged changed
                when changed.change() == Change.RESTARTED -> {
                    silent.put(changed.node(), changed);
                    if (changed.found() != null) {
                        begin(changed.node());
                        changed.notes().forEach(this::take);
                        settle(changed.node());
                    }
                }
                default -> {}
            }
        }

        /**
         * Looks ahead for what the disks of nodes had that have started; returns whether any is
         * still unknown.
         */
        boolean seeStart(Insight event) {
            NodeId node = new NodeId(event.place());
            if (silent.containsKey(node) || starting.containsKey(node)) {
                if (event instanceof Noted noted && noted.cause() != TraceEvent.NO_INPUT) {
                    begin(node);
                    settle(node);
                } else {
                    see(event);
                }
            }
            return !silent.isEmpty() || !starting.isEmpty();
        }

        private void takeOmitted(Noted next) {
            if (observer.position() > 0) {
                List<Fact> facts = omitted.before(next);
                long back = OmittedFacts.position(next.fact()) - observer.position();
                if (back > 0 && back <= facts.size()) {
                    take(OmittedFacts.restored(facts.get(facts.size() - (int) back), next));
                }
            }
        }

        private void take(Noted noted) {
            ReplicaState state = state(noted.node());
            state.take(noted.fact());
            observer.noted(noted, state, starting.containsKey(noted.node()));
        }

        private void begin(NodeId node) {
            ProcessChanged restart = silent.remove(node);
            if (restart != null) {
                state(node).restart();
                starting.put(node, restart);
            }
        }

        private void settle(NodeId node) {
            ProcessChanged restart = starting.remove(node);
            if (restart != null) {
                observer.recovered(restart, state(node));
            }
        }

        private ReplicaState state(NodeId node) {
            return states.computeIfAbsent(node, _ -> new ReplicaState(node, keys));
        }

        /** A node that is still silent when all is over has found nothing on its disk. */
        SortedMap<NodeId, ReplicaState> end(boolean over) {
            if (over) {
                List.copyOf(silent.keySet()).forEach(this::begin);
            }
            List.copyOf(starting.keySet()).forEach(this::settle);
            return new TreeMap<>(states);
        }
    }
}

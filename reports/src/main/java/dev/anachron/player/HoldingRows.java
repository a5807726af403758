package dev.anachron.player;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.crdt.Maps;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.player.NodeStates.Holding;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Stored.Content;
import dev.anachron.spi.Store;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.OmittedFacts;
import dev.anachron.trace.ReplicaState;
import dev.anachron.trace.States;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Records for a film which versions and values of each object each node held over time. In a store
 * without a leader, these are the versions that the nodes note as stored; otherwise they follow
 * from the log entries that a node has applied. Copies that a node keeps for another node (hints)
 * are recorded separately.
 */
final class HoldingRows {
    /** More objects would be too many for a reader. */
    private static final int MAX_OBJECTS = 40;

    private static final Value DELETED = Value.nothing("deleted");

    private static final SortedMap<Version, Value> NO_VERSIONS =
            Maps.copyOf(new TreeMap<Version, Value>());
    private static final int UNKNOWN = -1;

    private final Tracks tracks;
    private final Set<String> reportedKeys;
    private final SortedMap<String, SortedMap<NodeId, Held>> held = new TreeMap<>();
    private final SortedMap<String, SortedMap<NodeId, Held>> hinted = new TreeMap<>();

    /**
     * @param values what nodes report themselves; it replaces the values that follow from their
     *     facts
     */
    HoldingRows(Tracks tracks, List<States.LocalValue> values) {
        this.tracks = tracks;
        values.forEach(value -> copyAt(held, value.key(), value.node()).reports.add(value));
        reportedKeys = Set.copyOf(held.keySet());
    }

    /** Follows the timeline of a shard with this order of writes. */
    ClusterTimeline.Observer observer(WriteOrder order) {
        return new ShardObserver(order);
    }

    /** The versions of one object at one node, with their values. */
    private final class Held {
        final Track track = tracks.create(2);

        final Deque<States.LocalValue> reports = new ArrayDeque<>();

        /** Immutable, so that a step outside the windows copies nothing. */
        private SortedMap<Version, Value> versions = NO_VERSIONS;

        /** The node's count of removals when all versions were last compared with its own. */
        private int removals = UNKNOWN;

        private List<Value> derivedValues = List.of();
        private @Nullable Value reportedValue;
        private boolean isUp;

        void only(long atNanos, Version version, Value value) {
            removals = UNKNOWN;
            hold(atNanos, with(NO_VERSIONS, version, value));
        }

        void keep(long atNanos, Predicate<Version> present) {
            removals = UNKNOWN;
            hold(atNanos, filtered(versions, present));
        }

        /**
         * Adds a version. The other versions are checked only if the node has removed one since the
         * last call.
         */
        void store(
                long atNanos,
                Version version,
                Value value,
                Predicate<Version> present,
                int removalsNow) {
            SortedMap<Version, Value> remaining =
                    removalsNow == removals ? versions : filtered(versions, present);
            removals = removalsNow;
            hold(atNanos, present.test(version) ? with(remaining, version, value) : remaining);
        }

        private void hold(long atNanos, SortedMap<Version, Value> now) {
            takeReports(atNanos);
            versions = now;
            derivedValues = new LazyList<>(now.values());
            step(atNanos);
        }

        /**
         * Takes the values that the node reported up to a moment. A node that is down keeps showing
         * its last value while its disk has a version.
         */
        void takeReports(long untilNanos) {
            while (!reports.isEmpty() && reports.getFirst().atNanos() <= untilNanos) {
                States.LocalValue report = reports.removeFirst();
                isUp = report.value() != null;
                reportedValue = isUp ? report.value() : reportedValue;
                if (report.atNanos() < untilNanos) {
                    step(report.atNanos());
                }
            }
        }

        private void step(long atNanos) {
            boolean none = Value.NIL.equals(reportedValue);
            if (versions.isEmpty() && (!isUp || none)) {
                track.nothing(atNanos);
                return;
            }
            List<Value> shown =
                    reportedValue == null || (none && derivedValues.equals(List.of(DELETED)))
                            ? derivedValues
                            : reportedValue instanceof Value.Siblings siblings
                                    ? siblings.values()
                                    : List.of(reportedValue);
            track.step(
                    atNanos,
                    versions.isEmpty() ? null : HeldVersions.of(versions),
                    new HeldValues(shown));
        }
    }

    private final class ShardObserver implements ClusterTimeline.Observer {
        private final WriteOrder order;
        private final Map<NodeId, Store> stores = new LinkedHashMap<>();
        private final OmittedFacts omitted = new OmittedFacts();

        /** All values that each object ever had, for nodes that receive a snapshot. */
        private final SortedMap<String, NavigableMap<Version, Value>> values = new TreeMap<>();

        ShardObserver(WriteOrder order) {
            this.order = order;
        }

        @Override
        public void noted(Noted noted, ReplicaState state, boolean starting) {
            Fact fact = noted.fact();
            switch (fact) {
                case Fact.Stored stored -> {
                    WriteOrder.Write write = order.find(stored.version());
                    if (write != null) {
                        stored(noted.atNanos(), state, stored, write.what());
                    }
                }
                case Fact.Apply apply -> {
                    repeated(noted, omitted.before(noted));
                    Command command = change(apply);
                    if (command != null) {
                        applied(noted.atNanos(), noted.node(), apply.entry(), command);
                    }
                }
                case Fact.Snapshot snapshot
                when snapshot.installed() ->
                    restored(noted.atNanos(), noted.node(), snapshot.last());
                default -> {}
            }
        }

        /**
         * A crash deletes the values that were computed from a log, since they are in memory only.
         */
        @Override
        public void crashed(ProcessChanged crash, ReplicaState state) {
            if (!state.lastEntry().equals(Version.NONE)) {
                stores.remove(crash.node());
                keep(held, crash.atNanos(), crash.node(), key -> version -> false);
            }
        }

        @Override
        public void recovered(ProcessChanged restart, ReplicaState state) {
            if (order.leaderless()) {
                keep(
                        held,
                        restart.atNanos(),
                        restart.node(),
                        key -> version -> state.versions(key).contains(version));
                keep(hinted, restart.atNanos(), restart.node(), key -> state::keepsHint);
            }
        }

        private void stored(
                long atNanos, ReplicaState state, Fact.Stored stored, Fact.Written what) {
            // After a power cut a version may be used again, so the content that the node notes
            // takes precedence.
            Content written = new Content(what.command().key(), what.value());
            Content content = stored.content() == null ? written : stored.content();
            boolean deleted = what.command() instanceof Command.Delete && content.equals(written);
            boolean hint = stored.holding() == Fact.Stored.Holding.HINTED
                    || stored.holding() == Fact.Stored.Holding.DISCARDED;
            Held copy = copyAt(hint ? hinted : held, content.key(), state.node());
            copy.store(
                    atNanos,
                    stored.version(),
                    deleted ? DELETED : content.value(),
                    hint
                            ? state::keepsHint
                            : version -> state.versions(content.key()).contains(version),
                    hint ? state.hintRemovals() : state.removals(content.key()));
        }

        /** The command, if it changed an object. */
        private static @Nullable Command change(Fact.Apply apply) {
            Command command = apply.command();
            return apply.effective() && command != null && !command.readsOnly() && !command.locks()
                    ? command
                    : null;
        }

        /**
         * A node has applied these entries again, all in one instant, so only the last value of
         * each object is seen.
         */
        private void repeated(Noted next, List<Fact> entries) {
            if (entries.isEmpty()) {
                return;
            }
            Store store = stores.computeIfAbsent(next.node(), _ -> new Store());
            Map<String, Store.Cell> last = new LinkedHashMap<>();
            for (Fact fact : entries) {
                Fact.Apply apply = (Fact.Apply) fact;
                Command command = change(apply);
                if (command != null) {
                    last.put(command.key(), store.apply(command, apply.entry()).cell());
                }
            }
            last.forEach((key, cell) -> copyAt(held, key, next.node())
                    .only(next.atNanos(), cell.version(), cell.value()));
        }

        private void applied(long atNanos, NodeId node, Version version, Command command) {
            Store store = stores.computeIfAbsent(node, _ -> new Store());
            Store.Cell cell = store.apply(command, version).cell();
            values.computeIfAbsent(command.key(), _ -> new TreeMap<>())
                    .putIfAbsent(version, cell.value());
            copyAt(held, command.key(), node).only(atNanos, cell.version(), cell.value());
        }

        /** A node has restored its state from a snapshot up to this entry. */
        private void restored(long atNanos, NodeId node, Version last) {
            Store fresh = new Store();
            values.forEach((key, history) -> {
                Map.Entry<Version, Value> newest = history.headMap(last, true).lastEntry();
                if (newest != null) {
                    fresh.apply(new Command.Write(key, newest.getValue()), newest.getKey());
                    copyAt(held, key, node).only(atNanos, newest.getKey(), newest.getValue());
                } else {
                    copyAt(held, key, node).keep(atNanos, version -> false);
                }
            });
            stores.put(node, fresh);
        }
    }

    private static SortedMap<Version, Value> with(
            SortedMap<Version, Value> versions, Version version, Value value) {
        return Maps.with(versions, version, value, (old, now) -> now);
    }

    private static SortedMap<Version, Value> filtered(
            SortedMap<Version, Value> versions, Predicate<Version> present) {
        SortedMap<Version, Value> remaining = versions;
        for (Version version : versions.keySet()) {
            if (!present.test(version)) {
                remaining = Maps.without(remaining, version);
            }
        }
        return remaining;
    }

    private Held copyAt(
            SortedMap<String, SortedMap<NodeId, Held>> copies, String key, NodeId node) {
        return copies.computeIfAbsent(key, _ -> new TreeMap<>())
                .computeIfAbsent(node, _ -> new Held());
    }

    private static void keep(
            SortedMap<String, SortedMap<NodeId, Held>> copies,
            long atNanos,
            NodeId node,
            Function<String, Predicate<Version>> present) {
        copies.forEach((key, byNode) -> {
            Held copy = byNode.get(node);
            if (copy != null) {
                copy.keep(atNanos, present.apply(key));
            }
        });
    }

    void keepOnly(List<String> keys) {
        held.keySet().retainAll(keys);
        hinted.keySet().retainAll(keys);
    }

    List<Holding> rows(ToIntFunction<NodeId> partyNumber) {
        List<Holding> rows = new ArrayList<>();
        if (!reportedKeys.isEmpty()) {
            held.keySet().retainAll(reportedKeys);
        }
        add(rows, held, false, partyNumber);
        add(rows, hinted, true, partyNumber);
        return rows;
    }

    private static void add(
            List<Holding> rows,
            SortedMap<String, SortedMap<NodeId, Held>> copies,
            boolean hint,
            ToIntFunction<NodeId> partyNumber) {
        copies.entrySet().stream()
                .limit(MAX_OBJECTS)
                .forEach(object -> object.getValue().forEach((node, copy) -> {
                    copy.takeReports(SimTime.NEVER);
                    copy.track.end();
                    if (!copy.track.isEmpty()) {
                        rows.add(new Holding(
                                partyNumber.applyAsInt(node),
                                object.getKey(),
                                hint,
                                copy.track.differences(),
                                copy.track.numbers(0),
                                copy.track.numbers(1)));
                    }
                }));
    }
}

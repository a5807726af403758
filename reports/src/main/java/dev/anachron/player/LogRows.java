package dev.anachron.player;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.player.NodeStates.Log;
import dev.anachron.player.NodeStates.Steps;
import dev.anachron.spi.Fact;
import dev.anachron.spi.NodeState.Meaning;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.OmittedFacts;
import dev.anachron.trace.ReplicaState;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/**
 * Records for a film, from the noted facts, how each node's log changed and how far it was
 * committed, applied or replaced by a snapshot.
 */
final class LogRows implements ClusterTimeline.Observer {
    /** When a window begins, only this many of the last entries are shown. */
    private static final int TAIL = 400;

    static final String COMMIT = "commit";
    static final String APPLIED = "applied";
    static final String SNAPSHOT = "snapshot";

    private final OmittedFacts omitted = new OmittedFacts();
    private final Tracks tracks;
    private final SortedMap<NodeId, NodeLog> logs = new TreeMap<>();

    LogRows(Tracks tracks) {
        this.tracks = tracks;
    }

    /** The log of one node. */
    private final class NodeLog {
        /** The current entries by position. */
        final SortedMap<Long, Version> entries = new TreeMap<>();

        final Map<Long, Track> slots = new HashMap<>();
        final Track commit = tracks.create(1);
        final Track applied = tracks.create(1);
        final Track snapshot = tracks.create(1);
        private long committed;
        /** The positions chosen after the first gap. */
        private final SortedSet<Long> chosen = new TreeSet<>();

        void take(long atNanos, Fact fact) {
            switch (fact) {
                case Fact.Append append -> put(atNanos, append.entry(), append.content());
                case Fact.Accepted accepted -> put(atNanos, accepted.proposal(), accepted.value());
                case Fact.Chosen decision -> choose(atNanos, decision);
                case Fact.Truncate truncate ->
                    remove(atNanos, entries.tailMap(truncate.fromIndex()));
                case Fact.Commit commits -> commit(atNanos, commits.index());
                case Fact.Apply apply -> applied.step(atNanos, apply.entry().position());
                case Fact.Snapshot newSnapshot -> take(atNanos, newSnapshot);
                default -> {}
            }
        }

        /** Removes the entries that the disk has lost. */
        void recover(long atNanos, ReplicaState state) {
            for (long position : List.copyOf(entries.keySet())) {
                if (state.entry(position) == null
                        && position > committed
                        && !chosen.contains(position)) {
                    remove(atNanos, entries.subMap(position, position + 1));
                }
            }
        }

        /** An entry was chosen for this position, whatever the node had accepted there. */
        private void choose(long atNanos, Fact.Chosen decision) {
            put(atNanos, decision.proposal(), decision.value());
            chosen.add(decision.proposal().position());
            while (chosen.remove(committed + 1)) {
                commit(atNanos, committed + 1);
            }
        }

        /**
         * Takes decisions that the node learned again in one instant. All but the last
         * {@link #TAIL} only advance the commit position.
         */
        void chooseAgain(long atNanos, List<Fact> decisions) {
            int unseen = 0;
            if (decisions.size() > TAIL
                    && OmittedFacts.position(decisions.getFirst()) == committed + 1) {
                unseen = decisions.size() - TAIL;
                commit(atNanos, committed + unseen);
            }
            decisions.subList(unseen, decisions.size()).forEach(fact -> take(atNanos, fact));
        }

        private void put(long atNanos, Version version, Described content) {
            entries.put(version.position(), version);
            slot(version.position()).step(atNanos, version.epoch(), new EntryLabel(content));
            forget(atNanos, version.position() - TAIL);
        }

        /**
         * Forgets an entry that no window has shown. Only the end of the log is kept, for a window
         * that may begin later.
         */
        private void forget(long atNanos, long position) {
            Track old = slots.get(position);
            if (old != null && !old.isSeenUntil(atNanos)) {
                entries.remove(position);
                slots.remove(position);
            }
        }

        private Track slot(long position) {
            return slots.computeIfAbsent(position, _ -> tracks.create(2));
        }

        private void remove(long atNanos, SortedMap<Long, Version> removed) {
            removed.keySet().forEach(slot -> slot(slot).nothing(atNanos));
            removed.clear();
        }

        private void commit(long atNanos, long index) {
            committed = Math.max(committed, index);
            commit.step(atNanos, committed);
        }

        /**
         * The node has a new snapshot: its own, or one that it received because it lacked entries.
         */
        private void take(long atNanos, Fact.Snapshot newSnapshot) {
            long position = newSnapshot.last().position();
            boolean hadIt = newSnapshot.last().equals(entries.get(position));
            if (!newSnapshot.installed() || !hadIt) {
                remove(atNanos, entries.headMap(position + 1));
                snapshot.step(atNanos, position);
            }
            if (newSnapshot.installed()) {
                commit(atNanos, position);
                applied.step(atNanos, position);
            }
        }

        /** A crash deletes the node's commit and applied positions, but not its log. */
        void crash(long atNanos) {
            committed = 0;
            chosen.clear();
            commit.nothing(atNanos);
            applied.nothing(atNanos);
        }
    }

    @Override
    public void noted(Noted noted, ReplicaState state, boolean starting) {
        NodeLog log = logOf(noted.node());
        if (noted.fact() instanceof Fact.Chosen) {
            log.chooseAgain(noted.atNanos(), omitted.before(noted));
        }
        log.take(noted.atNanos(), noted.fact());
    }

    @Override
    public void crashed(ProcessChanged crash, ReplicaState state) {
        logOf(crash.node()).crash(crash.atNanos());
    }

    @Override
    public void recovered(ProcessChanged restart, ReplicaState state) {
        logOf(restart.node()).recover(restart.atNanos(), state);
    }

    private NodeLog logOf(NodeId node) {
        return logs.computeIfAbsent(node, _ -> new NodeLog());
    }

    void end() {
        logs.values().forEach(log -> {
            new TreeMap<>(log.slots)
                    .values()
                    .forEach(Track::end); // in order, since this numbers their texts

            log.commit.end();
            log.applied.end();
            log.snapshot.end();
        });
        logs.values().removeIf(log -> log.slots.isEmpty() && log.snapshot.isEmpty());
    }

    List<Log> logs(ToIntFunction<NodeId> partyNumber) {
        List<Log> rows = new ArrayList<>();
        logs.forEach((node, log) -> rows.add(log(partyNumber.applyAsInt(node), log)));
        return rows;
    }

    private record Row(long atNanos, long slot, long term, long entry) {}

    private static Log log(int party, NodeLog log) {
        List<Row> rows = new ArrayList<>();
        log.slots.forEach((slot, track) -> {
            for (int i = 0; i < track.size(); i++) {
                rows.add(new Row(
                        track.at().get(i),
                        slot,
                        track.value(0).get(i),
                        track.value(1).get(i)));
            }
        });
        rows.sort(Comparator.comparingLong(Row::atNanos).thenComparingLong(Row::slot));
        return new Log(
                party,
                Numbers.of(rows.stream().mapToLong(Row::atNanos).toArray()).differences(),
                Numbers.of(rows.stream().mapToLong(Row::slot).toArray()),
                Numbers.of(rows.stream().mapToLong(Row::term).toArray()),
                Numbers.of(rows.stream().mapToLong(Row::entry).toArray()));
    }

    List<Steps> marks(ToIntFunction<NodeId> partyNumber) {
        List<Steps> rows = new ArrayList<>();
        logs.forEach((node, log) -> {
            int party = partyNumber.applyAsInt(node);
            add(rows, party, COMMIT, log.commit);
            add(rows, party, APPLIED, log.applied);
            add(rows, party, SNAPSHOT, log.snapshot);
        });
        return rows;
    }

    private static void add(List<Steps> rows, int party, String name, Track track) {
        if (!track.isEmpty()) {
            rows.add(new Steps(party, name, Meaning.NONE, track.differences(), track.numbers(0)));
        }
    }
}

package dev.anachron.check.measure;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.check.Dossier;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.check.order.version.WriteOrder.Write;
import dev.anachron.spi.Fact;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.ByPosition;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.ReplicaState;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Follows each write after the last fault, from the first replica of a group that has it to the
 * last one. A replica also has a write if it has one that replaces it. A log counts as one object,
 * whose version is the last applied entry. Two primaries of one epoch give different entries the
 * same version, so the contents of entries are compared, too.
 */
final class SpreadingWrites implements ClusterTimeline.Observer {
    private static final String LOG = "";

    private final Dossier part;
    private final WriteOrder order;
    private final List<NodeId> group;
    private final long calmNanos;

    /** The nodes of the group that ever have data, unlike witnesses and servers in reserve. */
    private final Set<NodeId> keepers = new LinkedHashSet<>();

    private final Map<NodeId, ReplicaState> states = new LinkedHashMap<>();
    private final Map<NodeId, Version> applied = new LinkedHashMap<>();

    /** The entry that each node applied last at each position. */
    private final Map<NodeId, ByPosition<Fact.Apply>> entries = new LinkedHashMap<>();

    /** The versions under which nodes have applied different contents. */
    private final Set<Version> ambiguous = new LinkedHashSet<>();

    /** By object, the versions that only some replicas have, and since when; the oldest first. */
    private final Map<String, Map<Version, Long>> spreading = new LinkedHashMap<>();

    private boolean isCalm;
    private long longestNanos;

    private SpreadingWrites(Dossier part, List<NodeId> group, long calmNanos) {
        this.part = part;
        this.order = WriteOrder.of(part);
        this.group = group;
        this.calmNanos = calmNanos;
    }

    /** Whether the facts of the nodes show which writes each replica has. */
    static boolean areNoted(Dossier part) {
        return WriteOrder.of(part).leaderless()
                ? !mayBeCaches(part)
                : part.trace().events().noted(Fact.Apply.class).iterator().hasNext();
    }

    /** The longest time for which only some replicas of the group had a write. */
    static long longestNanos(Dossier part, List<NodeId> group, long calmNanos) {
        return new SpreadingWrites(part, group, calmNanos).follow();
    }

    private long follow() {
        findKeepers();
        part.timeline().replay(SimTime.NEVER, this);
        if (!isCalm) {
            updateAll(calmNanos);
        }
        for (Map<Version, Long> versions : spreading.values()) {
            versions.values().stream()
                    .findFirst()
                    .ifPresent(sinceNanos -> count(part.endNanos() - sinceNanos));
        }
        return longestNanos;
    }

    private void findKeepers() {
        if (order.leaderless()) {
            keepers.addAll(group);
            return;
        }
        // A replica in an epoch may never get an entry. A server in reserve joins no epoch.
        part.timeline().roles().stream()
                .filter(span ->
                        span.role().kind() == RoleKind.REPLICA && span.role().epoch() > 0)
                .forEach(span -> keepers.add(span.node()));
        part.trace().events().noted(Fact.Append.class).forEach(noted -> keepers.add(noted.node()));
        // A node that knows entries to be committed and never applies one is a witness.
        part.trace()
                .events()
                .noted(Fact.Commit.class)
                .forEach(noted -> keepers.remove(noted.node()));
        part.trace().events().noted(Fact.Apply.class).forEach(noted -> keepers.add(noted.node()));
        keepers.retainAll(group);
        part.timeline().roles().stream()
                .filter(role -> role.role().kind() == RoleKind.SERVICE)
                .forEach(role -> keepers.remove(role.node()));
    }

    /**
     * A cache need not hold an object, and may hold an expired one, so only reads can show that it
     * is behind. It notes only single versions, and never their content.
     */
    private static boolean mayBeCaches(Dossier part) {
        for (Noted noted : part.trace().events().noted(Fact.Stored.class)) {
            if (noted.fact() instanceof Fact.Stored stored
                    && (stored.content() != null
                            || stored.holding() == Fact.Stored.Holding.BESIDE)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void noted(Noted noted, ReplicaState state, boolean starting) {
        NodeId node = noted.node();
        if (!keepers.contains(node)) {
            return;
        }
        states.put(node, state);
        if (!isCalm && noted.atNanos() >= calmNanos && !starting) {
            isCalm = true;
            updateAll(calmNanos);
        }
        String key = LOG;
        switch (noted.fact()) {
            case Fact.Apply apply -> apply(node, apply);
            case Fact.Snapshot snapshot
            when snapshot.installed() -> applied.put(node, snapshot.last());
            case Fact.Stored stored -> {
                Write write = order.find(stored.version());
                key = write == null ? LOG : write.command().key();
            }
            default -> {
                return;
            }
        }
        if (isCalm && !starting) {
            update(key, noted.atNanos());
        }
    }

    private void apply(NodeId node, Fact.Apply apply) {
        Version entry = apply.entry();
        applied.put(node, entry);
        if (entry.position() > 0) {
            entries.computeIfAbsent(node, _ -> new ByPosition<>()).put(entry.position(), apply);
        }
        if (contentsDiffer(entry)) {
            ambiguous.add(entry);
        }
    }

    /** Whether the nodes last applied different contents under this version. */
    private boolean contentsDiffer(Version entry) {
        Described first = null;
        for (ByPosition<Fact.Apply> ofNode : entries.values()) {
            Fact.Apply apply = ofNode.get(entry.position());
            if (apply == null || !apply.entry().equals(entry)) {
                continue;
            }
            if (first == null) {
                first = apply.content();
            } else if (!first.equals(apply.content())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void crashed(ProcessChanged crash, ReplicaState state) {
        applied.remove(crash.node());
    }

    @Override
    public void recovered(ProcessChanged restart, ReplicaState state) {
        if (keepers.contains(restart.node())) {
            states.put(restart.node(), state);
            if (isCalm) {
                updateAll(Math.max(calmNanos, restart.atNanos()));
            }
        }
    }

    private void updateAll(long nowNanos) {
        if (order.leaderless()) {
            part.history().byKey().keySet().forEach(key -> update(key, nowNanos));
        } else {
            // Logs may end with the same entry, and still differ before it.
            Map<Version, Long> versions =
                    spreading.computeIfAbsent(LOG, _ -> new LinkedHashMap<>());
            ambiguous.forEach(entry -> versions.putIfAbsent(entry, nowNanos));
            update(LOG, nowNanos);
        }
    }

    /** Only the oldest versions are examined, since no later one can have spread for longer. */
    private void update(String key, long nowNanos) {
        List<NodeId> replicas = part.load().finalReplicas().getOrDefault(key, group).stream()
                .filter(keepers::contains)
                .toList();
        Map<Version, Long> versions = spreading.computeIfAbsent(key, _ -> new LinkedHashMap<>());
        for (NodeId replica : replicas) {
            SortedSet<Version> held = held(replica, key);
            if (!held.isEmpty()) {
                versions.putIfAbsent(held.last(), nowNanos);
            }
        }
        Iterator<Map.Entry<Version, Long>> oldest = versions.entrySet().iterator();
        while (oldest.hasNext()) {
            Map.Entry<Version, Long> next = oldest.next();
            long holders = replicas.stream()
                    .filter(replica -> has(replica, key, next.getKey()))
                    .count();
            if (holders > 0 && (holders < replicas.size() || contentsDiffer(next.getKey()))) {
                return;
            }
            count(nowNanos - next.getValue());
            oldest.remove();
        }
    }

    private void count(long nanos) {
        longestNanos = Math.max(longestNanos, nanos);
    }

    private SortedSet<Version> held(NodeId replica, String key) {
        if (!order.leaderless()) {
            return new TreeSet<>(List.of(applied.getOrDefault(replica, Version.NONE)));
        }
        ReplicaState state = states.get(replica);
        return state == null ? Collections.emptySortedSet() : state.versions(key);
    }

    private boolean has(NodeId replica, String key, Version version) {
        SortedSet<Version> held = held(replica, key);
        if (held.contains(version)) {
            return true;
        } else if (!order.leaderless()) {
            return version.precedes(held.last());
        } else if (held.isEmpty()) {
            Write write = order.find(version);
            return write != null && write.command() instanceof Command.Delete;
        }
        return past(held.last()) == null
                ? held.last().compareTo(version) > 0
                : held.stream().anyMatch(sibling -> replaces(sibling, version));
    }

    private boolean replaces(Version sibling, Version version) {
        VersionVector past = past(sibling);
        return past != null && past.covers(version);
    }

    /** The versions that this one replaces; null if the greater version wins. */
    private @Nullable VersionVector past(Version version) {
        Write write = order.find(version);
        return write == null ? null : write.what().past();
    }
}

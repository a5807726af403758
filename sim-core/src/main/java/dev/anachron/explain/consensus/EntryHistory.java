package dev.anachron.explain.consensus;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.invariant.Roles;
import dev.anachron.explain.ConsensusClaim;
import dev.anachron.explain.ConsensusClaim.Committed;
import dev.anachron.explain.evidence.EntryPresence;
import dev.anachron.explain.evidence.NodeFacts;
import dev.anachron.spi.Fact;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.ReplicaState;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Replays a run to collect the history of one log entry for a story: its commit, the nodes that
 * lost it, and the later leaders without it.
 */
final class EntryHistory implements ClusterTimeline.Observer {
    private final Fact.Append entry;
    private final EntryPresence presence;
    private final NodeFacts facts;

    /** For each node that has the entry, the fact with which it got the entry. */
    private final SortedMap<NodeId, Noted> holders = new TreeMap<>();

    private final Map<NodeId, Long> crashNanos = new TreeMap<>();

    /**
     * Nodes that have started without the entry. Their loss is certain only at their next fact,
     * which may come much later.
     */
    private final Set<NodeId> startedWithout = new TreeSet<>();

    private final List<Noted> electedWithout = new ArrayList<>();

    final List<Loss> losses = new ArrayList<>();

    /** The votes of nodes that had the entry. */
    final List<Noted> votes = new ArrayList<>();

    @Nullable
    Committed commit;

    /**
     * A node lost the entry.
     *
     * @param by the fact with which the node removed the entry; null for a crash
     * @param holders the nodes that still had it
     */
    record Loss(long atNanos, Noted stored, @Nullable Noted by, List<NodeId> holders) {}

    EntryHistory(Fact.Append entry, Dossier part, long untilNanos) {
        this.entry = entry;
        this.presence = new EntryPresence(entry);
        this.facts = new NodeFacts(part);
        part.timeline().replay(untilNanos, this);
    }

    /** The first leader without the entry in an epoch after its commit. */
    Optional<Noted> successor() {
        long epoch = commit == null ? entry.entry().epoch() : commit.epoch();
        return electedWithout.stream()
                .filter(noted -> NodeFacts.epoch(noted) > epoch)
                .findFirst();
    }

    @Override
    public long position() {
        return entry.entry().position();
    }

    @Override
    public void noted(Noted noted, ReplicaState state, boolean starting) {
        NodeId node = noted.node();
        presence.take(noted, state, holders.containsKey(node));
        if (presence.has(state)) {
            holders.putIfAbsent(node, noted);
            startedWithout.remove(node);
            if (noted.fact() instanceof Fact.Voted) {
                votes.add(noted);
            } else if (commit == null && presence.isLogged(state)) {
                commit = committed(noted, state);
            }
        } else if (starting) {
            startedWithout.add(node);
        } else {
            lose(node, noted.atNanos(), noted);
            if (Roles.leads(noted.fact())) {
                electedWithout.add(noted);
            }
        }
    }

    private @Nullable Committed committed(Noted noted, ReplicaState state) {
        long index = switch (noted.fact()) {
            case Fact.Commit advance -> advance.index();
            case Fact.Apply apply -> apply.entry().position();
            default -> 0;
        };
        if (index < entry.entry().position()) {
            return null;
        }
        Fact.Append lastCommitted = state.entry(index);
        boolean ofOldEpoch = noted.fact() instanceof Fact.Commit
                && state.leads()
                && lastCommitted != null
                && lastCommitted.entry().epoch() < state.term();
        return new Committed(
                noted.atNanos(),
                noted,
                entry,
                state.term(),
                ofOldEpoch,
                holders(),
                facts.nodes(),
                facts.members(noted).map(ConsensusClaim.Members::members).orElse(List.of()));
    }

    @Override
    public void crashed(ProcessChanged crash, ReplicaState state) {
        crashNanos.putIfAbsent(crash.node(), crash.atNanos());
        presence.restart(crash.node());
    }

    @Override
    public void recovered(ProcessChanged restart, ReplicaState state) {
        Long atNanos = crashNanos.remove(restart.node());
        if (atNanos != null && !presence.has(state)) {
            lose(restart.node(), atNanos, null);
        }
    }

    private void lose(NodeId node, long atNanos, @Nullable Noted by) {
        Noted stored = holders.remove(node);
        if (stored != null) {
            losses.add(new Loss(atNanos, stored, by, holders()));
        }
    }

    List<NodeId> holders() {
        return holders.keySet().stream()
                .filter(node -> !startedWithout.contains(node))
                .toList();
    }
}

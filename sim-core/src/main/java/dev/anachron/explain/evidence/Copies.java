package dev.anachron.explain.evidence;

import dev.anachron.base.NodeId;
import dev.anachron.check.Change;
import dev.anachron.check.Dossier;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.spi.Fact;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.ReplicaState;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Replays the {@link ClusterTimeline} to find which nodes got one change, and how each of them lost
 * it. Stories read the results from the fields.
 */
public final class Copies implements ClusterTimeline.Observer {
    private final Change change;
    private final Presence presence;
    private final long endNanos;
    private final SortedSet<NodeId> holders = new TreeSet<>();
    private final Set<NodeId> everKeepers = new TreeSet<>();

    /** The final inspections of the disks of nodes that are still down at the end of the run. */
    private final List<Insight> onDisks;

    /** The nodes that are reading their disks, and whether they had the change before. */
    private final Map<NodeId, Boolean> starting = new TreeMap<>();

    private @Nullable Noted lastLoss;

    /** By node, the fact with which it first had the change. */
    public final SortedMap<NodeId, Noted> gains = new TreeMap<>();

    /** How nodes lost the change, by the event of each loss. */
    public final Map<Insight, ReplicationClaim> losses = new LinkedHashMap<>();

    /** The first leader of a later epoch that did not have the change. */
    public ReplicationClaim.@Nullable ElectedWithout usurper;

    /** The fact with which that leader began to lead. */
    public @Nullable Noted election;

    /** The nodes' states at the last moment. */
    public final SortedMap<NodeId, ReplicaState> states;

    /**
     * Decides whether a node has the change. Stores with a log and stores with versions each have
     * an implementation.
     */
    public interface Presence {
        /** Sees a fact, before {@link #has} is asked about its node. */
        void take(Noted noted, ReplicaState state, boolean had);

        /** Whether a node has the change, or a write that overwrote it. */
        boolean has(ReplicaState state);

        /** A node that was down starts again. */
        void restart(NodeId node);

        /** The claim that a node lost the change with this fact. */
        default ReplicationClaim loss(Change change, Noted noted) {
            return new ReplicationClaim.Gone(
                    noted.atNanos(), change, List.of(noted.node()), noted, false);
        }

        /** The fact with which the change came into the store; null if no node noted one. */
        @Nullable
        Noted made();
    }

    /** Reads the trace up to a moment. */
    public Copies(Change change, Dossier part, long untilNanos) {
        this.change = change;
        this.endNanos = part.trace().events().endNanos();
        WriteOrder order = WriteOrder.of(part);
        this.presence = order.leaderless()
                ? new VersionPresence(change, part)
                : new EntryPresence(change, part.trace());
        this.onDisks = part.trace().aftermath().onDisks();
        this.states = part.timeline().replay(untilNanos, this);
    }

    private static boolean isSameStep(Noted dropped, Noted kept) {
        return dropped.node().equals(kept.node())
                && dropped.cause() == kept.cause()
                && dropped.atNanos() == kept.atNanos()
                && kept.fact() instanceof Fact.Stored stored
                && stored.holding() == Fact.Stored.Holding.BESIDE;
    }

    @Override
    public long position() {
        return change.version().position();
    }

    @Override
    public void noted(Noted noted, ReplicaState state, boolean starts) {
        NodeId node = noted.node();
        if (starts && starting.putIfAbsent(node, holders.contains(node)) == null) {
            presence.restart(node);
        }
        presence.take(noted, state, holders.contains(node));
        if (presence.has(state)) {
            // A node with siblings drops a version just before it keeps the one that replaces it.
            if (holders.add(node) && lastLoss != null && isSameStep(lastLoss, noted)) {
                losses.remove(lastLoss);
            }
            gains.putIfAbsent(node, noted);
            if (isKeeper(state)) {
                everKeepers.add(node);
            }
        } else if (!starts && holders.remove(node)) {
            losses.put(noted, presence.loss(change, noted));
            lastLoss = noted;
        }
        if (usurper == null
                && !presence.has(state)
                && change.version().epoch() > 0
                && noted.fact() instanceof Fact.Role role
                && role.leads()
                && role.epoch() > change.version().epoch()) {
            usurper = new ReplicationClaim.ElectedWithout(
                    noted.atNanos(), change, node, state.lastEntry());
            election = noted;
        }
    }

    @Override
    public void recovered(ProcessChanged restart, ReplicaState state) {
        Boolean had = starting.remove(restart.node());
        if (had == null) {
            presence.restart(restart.node());
        }
        if (!presence.has(state) && holders.remove(restart.node()) && (had == null || had)) {
            losses.put(
                    restart,
                    new ReplicationClaim.Gone(
                            Math.min(restart.atNanos(), endNanos),
                            change,
                            List.of(restart.node()),
                            restart,
                            onDisks.contains(restart)));
        }
    }

    public List<NodeId> holders() {
        return List.copyOf(holders);
    }

    /** The holders that have the change itself, not only a write that overwrote it. */
    public List<NodeId> keepers() {
        return holders.stream()
                .filter(node -> isKeeper(Objects.requireNonNull(states.get(node))))
                .toList();
    }

    private boolean isKeeper(ReplicaState holder) {
        return !(presence instanceof VersionPresence versions) || versions.includes(holder);
    }

    /** Whether a node ever had the change itself. */
    public boolean got(NodeId node) {
        return everKeepers.contains(node);
    }

    public Presence presence() {
        return presence;
    }
}

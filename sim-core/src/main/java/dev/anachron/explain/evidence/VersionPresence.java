package dev.anachron.explain.evidence;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.check.Change;
import dev.anachron.check.Dossier;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.explain.ReplicationClaim;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.ReplicaState;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node of a leaderless store has a given change: one of the node's versions
 * includes the change or overwrote it.
 */
public final class VersionPresence implements Copies.Presence {
    private final Change change;
    private final WriteOrder order;
    private final @Nullable Noted made;

    /**
     * The latest write of each version of the object. A disk that has lost a version may give its
     * number to another write.
     */
    private final Map<Version, Fact.Written> writes = new TreeMap<>();

    /** The versions that include the change. */
    private final NavigableSet<Version> including = new TreeSet<>();
    /** The versions that overwrote the change. */
    private final NavigableSet<Version> overwriting = new TreeSet<>();

    /** By node, the versions into which it has merged the change. */
    private final Map<NodeId, NavigableSet<Version>> merged = new TreeMap<>();

    /** By node, the latest version with which it had the change. */
    private final Map<NodeId, Version> lastHeld = new TreeMap<>();

    /**
     * The facts in which a node stored an older version after the change was made, each with the
     * nodes that kept a hint of that version.
     */
    public final Map<Noted, Set<NodeId>> older = new LinkedHashMap<>();

    private final Map<NodeId, ReplicaState> states = new TreeMap<>();

    public VersionPresence(Change change, Dossier part) {
        this.change = change;
        this.order = WriteOrder.of(part);
        Operation operation = change.operation();
        this.made = part.trace()
                .of(Noted.class)
                .takeWhile(
                        noted -> operation == null || noted.atNanos() <= operation.returnedNanos())
                .filter(noted -> noted.fact() instanceof Fact.Written written
                        && written.version().equals(change.version()))
                .reduce((earlier, later) -> operation == null ? earlier : later)
                .orElse(null);
    }

    /** The object of the change. */
    public String key() {
        return made == null ? "" : ((Fact.Written) made.fact()).command().key();
    }

    /** Whether replicas merge the change into what they have, so that no later version drops it. */
    public boolean merges() {
        return made != null
                && made.fact() instanceof Fact.Written written
                && written.madeOf() == null
                && !replacesValue(written);
    }

    private static boolean replacesValue(Fact.Written written) {
        Command command = written.command();
        return command instanceof Command.Write
                || command instanceof Command.Delete
                || command.conditional();
    }

    @Override
    public void take(Noted noted, ReplicaState state, boolean had) {
        states.put(noted.node(), state);
        if (noted.fact() instanceof Fact.Written written
                && written.command().key().equals(key())) {
            merged.getOrDefault(noted.node(), new TreeSet<>()).remove(written.version());
            take(written, noted.equals(made));
        } else if (noted.fact() instanceof Fact.Stored stored
                && state.versions(key()).contains(stored.version())) {
            Version version = stored.version();
            // A starting node goes through the versions on its disk, and keeps only the last.
            if (noted.cause() == TraceEvent.NO_INPUT) {
                older.keySet()
                        .removeIf(earlier -> earlier.node().equals(noted.node())
                                && earlier.atNanos() == noted.atNanos());
            }
            if (had && merges() && noted.cause() != TraceEvent.NO_INPUT) {
                merged.computeIfAbsent(noted.node(), _ -> new TreeSet<>()).add(version);
            } else if (!merges()
                    && !including.isEmpty()
                    && !has(state)
                    && order.precedes(version, change.version())) {
                older.put(
                        noted,
                        states.values().stream()
                                .filter(other -> other.keepsHint(version))
                                .map(ReplicaState::node)
                                .collect(Collectors.toCollection(TreeSet::new)));
            }
            if (including.contains(version)) {
                lastHeld.put(noted.node(), version);
            }
        }
    }

    private void take(Fact.Written written, boolean isTheChange) {
        Version version = written.version();
        List<Version> madeOf = written.madeOf();
        writes.put(version, written);
        // The sources are earlier writes, even one with the same version.
        boolean includes = madeOf != null && madeOf.stream().anyMatch(including::contains);
        boolean overwrites = madeOf != null && madeOf.stream().anyMatch(overwriting::contains);
        including.remove(version);
        overwriting.remove(version);
        if (isTheChange) {
            including.add(version);
        } else if (madeOf == null || replacesValue(written)) {
            if (order.precedes(change.version(), version)
                    && (!merges() || replacesValue(written))) {
                overwriting.add(version);
            }
        } else if (includes) {
            including.add(version);
        } else if (overwrites) {
            overwriting.add(version);
        }
    }

    /** Whether a node has the change itself, or a version that includes it. */
    boolean includes(ReplicaState state) {
        NavigableSet<Version> mergedInto = merged.get(state.node());
        return state.holdsAny(key(), including)
                || (mergedInto != null && state.holdsAny(key(), mergedInto));
    }

    /** Whether a version includes the change or overwrote it. */
    public boolean covers(Version version) {
        return including.contains(version) || overwriting.contains(version);
    }

    @Override
    public boolean has(ReplicaState state) {
        return includes(state) || state.holdsAny(key(), overwriting);
    }

    public Fact.@Nullable Written write(Version version) {
        return writes.get(version);
    }

    @Override
    public void restart(NodeId node) {}

    @Override
    public ReplicationClaim loss(Change lost, Noted noted) {
        Fact.Written before = writes.get(lastHeld.getOrDefault(noted.node(), change.version()));
        Fact.Written replacement = noted.fact() instanceof Fact.Stored stored
                        && stored.holding() == Fact.Stored.Holding.TAKEN
                ? writes.get(stored.version())
                : null;
        return before == null || replacement == null
                ? Copies.Presence.super.loss(lost, noted)
                : new ReplicationClaim.Replaced(
                        noted.atNanos(), lost, List.of(noted.node()), before, replacement);
    }

    @Override
    public @Nullable Noted made() {
        return made;
    }
}

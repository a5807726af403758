package dev.anachron.check.invariant;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.VersionNotation;
import dev.anachron.check.order.version.WriteOrder;
import dev.anachron.check.order.version.WriteOrder.Write;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Timestamps;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Insight;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the acknowledged writes that remain in a store without a leader, by following each copy of
 * each version through the trace. A write remains as long as some node holds it, on its disk or as
 * a hint for another node, or holds a version that overwrote it. At the first instant at which no
 * node does, the write is lost, and a later write does not make up for that. For example, x=1 is
 * lost if its only replica crashes without it on disk, even if a client then writes x=2.
 *
 * <p>A deletion need not be stored anywhere, but then no older version may be readable.
 */
final class VersionRemains implements Remains {
    private final DistinctVersions versions;
    private final Ancestry ancestry;
    private final Removals removals = new Removals();
    private final Trace trace;
    private final Set<NodeId> liars;
    /** By object and node, the versions that the node holds as a replica. */
    private final Map<String, Map<NodeId, SortedSet<Version>>> replicated = new LinkedHashMap<>();
    /** By object, the deletions whose tombstones some node has dropped. */
    private final SortedMap<String, SortedSet<Version>> droppedDeletions = new TreeMap<>();
    /**
     * By node and object, the versions that the node holds as hints, each with the number of nodes
     * that it is meant for.
     */
    private final SortedMap<NodeId, SortedMap<String, SortedMap<Version, Integer>>> hinted =
            new TreeMap<>();

    private final SortedSet<NodeId> down = new TreeSet<>();
    /** By node, the number of its crashes so far. */
    private final SortedMap<NodeId, Integer> crashes = new TreeMap<>();

    /**
     * By node, how many of its next {@link Fact.Stored} facts only repeat versions that were
     * counted at its crash.
     */
    private final Map<NodeId, Integer> repeatsToSkip = new LinkedHashMap<>();

    /** By object, the acknowledged versions that are not lost so far. */
    private final Map<String, KeptVersions> kept = new LinkedHashMap<>();
    /** The versions that vanished without being lost; see {@link #searchForLosses}. */
    private final NavigableSet<Version> excused = new TreeSet<>();

    /**
     * The objects of which a copy has vanished since the last search for losses. That copy may have
     * been the last.
     */
    private final SortedSet<String> keysToSearch = new TreeSet<>();

    /**
     * The writes of each request. A retry is another write, and any of them keeps the client's
     * change.
     */
    private final Map<Request, List<Write>> attempts = new LinkedHashMap<>();

    private @Nullable Comebacks comebacks;
    private long nowNanos;

    /** Whether a node has fallen back to its disk since the last search for losses. */
    private boolean rolledBack;

    /**
     * What a client asked for. The time of the call tells equal commands apart, except those that
     * add an item: the item is the same, however late a retry adds it.
     */
    private record Request(NodeId client, Command command, long invokedNanos) {
        static Request of(NodeId client, Command command, long invokedNanos) {
            return new Request(
                    client,
                    command,
                    command instanceof Command.Append || command instanceof Command.Insert
                            ? 0
                            : invokedNanos);
        }
    }

    VersionRemains(WriteOrder order, Trace trace) {
        this.versions = new DistinctVersions(order);
        this.ancestry = new Ancestry(versions);
        this.trace = trace;
        this.liars = trace.aftermath().liars();
        trace.events().insights().forEach(this::see);

        replicated.forEach(
                (key, byNode) -> byNode.values().forEach(held -> keepGreatestSum(key, held)));
        searchForLosses();
        droppedDeletions.forEach(this::endDeletions);
    }

    /**
     * A deletion whose tombstone was dropped accounts for the versions that it deleted only if it
     * is still in force at the end.
     */
    private void endDeletions(String key, SortedSet<Version> deletions) {
        KeptVersions ofKey = kept(key);
        List<Version> inForce = new ArrayList<>();
        for (Version deletion : deletions) {
            if (isInForce(deletion, key)) {
                inForce.add(deletion);
            } else {
                ofKey.release(deletion);
            }
        }
        ofKey.removeLost();
        inForce.forEach(ofKey::release); // a dropped tombstone is no copy
    }

    @Override
    public boolean has(Operation write) {
        String key = write.command().key();
        return has(key, versions.of(write))
                || attempts
                        .getOrDefault(
                                Request.of(write.client(), write.command(), write.invokedNanos()),
                                List.of())
                        .stream()
                        .anyMatch(attempt -> attempt.beganNanos() >= write.invokedNanos()
                                && has(key, attempt.version()));
    }

    private boolean has(String key, Version version) {
        // A coordinator that had read the version may have brought it back within a later version.
        return kept(key).contains(version)
                || excused.contains(version)
                || kept(key).isIncluded(version);
    }

    @Override
    public String without(Operation lost) {
        VersionNotation notation = Timestamps.notation(trace);
        return (notation.isTime() ? " with " : " as ")
                + notation.named(lost.version(), lost.version())
                + (lost.command() instanceof Command.Delete
                        ? ", and in the end what it had deleted is there again."
                        : ", and in the end no replica has it or anything that overwrote it.");
    }

    @Override
    public boolean isUnknown() {
        return false; // the nodes of a store without a leader record their writes
    }

    /**
     * Events of one instant count as one: a replica first drops a version and then takes the next.
     */
    private void see(Insight event) {
        if (event.atNanos() > nowNanos) {
            searchForLosses();
            nowNanos = event.atNanos();
        }
        if (event instanceof Noted noted) {
            see(noted);
        } else if (event instanceof ProcessChanged changed) {
            see(changed);
        }
    }

    /**
     * Of the sums that a replica holds as siblings, only the greatest remains: the next addition to
     * the counter goes on from it.
     */
    private void keepGreatestSum(String key, SortedSet<Version> held) {
        Version greatest = null;
        long most = Long.MIN_VALUE;
        for (Version version : held) {
            Write write = versions.find(version);
            if (write == null
                    || write.what().madeOf() == null
                    || !(write.command() instanceof Command.Add)
                    || !(write.what().value() instanceof Value.Int sum)) {
                return;
            }
            if (sum.number() > most) {
                most = sum.number();
                greatest = version;
            }
        }
        if (greatest != null && held.size() > 1) {
            holdOnly(key, held, greatest);
            keysToSearch.add(key);
        }
    }

    /** Gives up the acknowledged versions that no copy keeps any more. */
    private void searchForLosses() {
        for (String key : keysToSearch) {
            List<Version> vanished = kept(key).removeLost();
            vanished.forEach(this::excuseIfRemoved);
            if (!rolledBack) {
                excuseOverwritten(key, vanished);
            }
        }
        keysToSearch.clear();
        rolledBack = false;
    }

    private void excuseIfRemoved(Version vanished) {
        Write change = Objects.requireNonNull(versions.find(vanished));
        Stream<Value> values = copies(change.command().key(), Collections.emptySet())
                .map(copy -> Objects.requireNonNull(versions.find(copy)).what().value());
        if (removals.needsNoCopy(change, values)) {
            excused.add(vanished);
        }
    }

    /**
     * Excuses the versions that vanished only because a late retry replaced the version that had
     * overwritten them. For example, x=2 overwrites x=1, and then a late retry of an older request
     * replaces x=2: x=2 is lost, but x=1 is not.
     */
    private void excuseOverwritten(String key, List<Version> vanished) {
        vanished.stream()
                .filter(ancestry::replaces)
                .reduce((newest, next) -> versions.precedes(newest, next) ? next : newest)
                .filter(newest -> copies(key, Collections.emptySet())
                        .anyMatch(copy -> copy.compareTo(newest) > 0 && ancestry.replaces(copy)))
                .ifPresent(newest -> vanished.stream()
                        .filter(version -> versions.precedes(version, newest))
                        .forEach(excused::add));
    }

    private void see(ProcessChanged changed) {
        NodeId node = changed.node();
        if (changed.change() == Change.CRASHED) {
            down.add(node);
            comebacks = comebacks == null ? new Comebacks(trace) : comebacks;
            Comebacks.Found found = comebacks.after(node, crashes.merge(node, 1, Integer::sum) - 1);
            if (found != null) {
                restoreFromDisk(node, found);
            }
        } else if (changed.change() == Change.RESTARTED) {
            down.remove(node);
        }
    }

    /** Replaces the copies of a crashed node by those that it will find on its disk. */
    private void restoreFromDisk(NodeId node, Comebacks.Found found) {
        rolledBack = true;
        replicated.forEach((key, byNode) -> {
            SortedSet<Version> held = byNode.remove(node);
            if (held != null) {
                held.forEach(kept(key)::release);
                keysToSearch.add(key);
            }
        });
        SortedMap<String, SortedMap<Version, Integer>> hints = hinted.remove(node);
        if (hints != null) {
            hints.forEach((key, counts) -> counts.keySet().forEach(kept(key)::release));
            keysToSearch.addAll(hints.keySet());
        }
        int known = 0;
        for (Fact.Stored stored : found.versions()) {
            Write write = versions.of(stored);
            if (write != null) { // a write that is not known yet came after the restart
                updateCopies(node, write, stored);
                known++;
            }
        }
        repeatsToSkip.put(node, found.noted() ? known : 0);
    }

    private void see(Noted noted) {
        switch (noted.fact()) {
            case Fact.Written written -> addAttempt(versions.add(noted, written), written.client());
            case Fact.Stored stored -> seeStored(noted.node(), stored);
            case Fact.Acknowledged acknowledged ->
                acknowledge(acknowledged.version(), noted.atNanos());
            default -> {}
        }
    }

    private void addAttempt(Write write, NodeId client) {
        ancestry.add(write);
        removals.add(write);
        attempts.computeIfAbsent(
                        Request.of(client, write.command(), write.beganNanos()),
                        _ -> new ArrayList<>())
                .add(write);
    }

    private void seeStored(NodeId node, Fact.Stored stored) {
        int repeats = repeatsToSkip.getOrDefault(node, 0);
        Write write = versions.of(stored);
        if (repeats > 0) {
            repeatsToSkip.put(node, repeats - 1);
        } else if (write != null && !liars.contains(node)) {
            updateCopies(node, write, stored);
        }
    }

    private void acknowledge(Version version, long atNanos) {
        Write write = versions.acknowledge(version, atNanos);
        if (write == null) {
            return;
        }
        if (kept(write.command().key()).remains(write.version())) {
            keep(write);
            keepSources(write);
        } else {
            excuseIfRemoved(write.version());
        }
    }

    /**
     * A proposer may complete the proposal of another one within its own. Only the later version is
     * then acknowledged.
     */
    private void keepSources(Write write) {
        List<Version> madeOf = write.what().madeOf();
        for (Version version : madeOf == null ? List.<Version>of() : madeOf) {
            Write source = versions.find(version);
            if (source != null && source.committedNanos() == SimTime.NEVER && keep(source)) {
                keepSources(source);
            }
        }
    }

    /** Counts a write among those that remain, and returns whether it is new there. */
    private boolean keep(Write write) {
        return kept(write.command().key()).add(write.version());
    }

    private KeptVersions kept(String key) {
        return kept.computeIfAbsent(key, _ -> new KeptVersions(versions, ancestry));
    }

    /** Follows a fact by which a node gains or gives up a copy of a write. */
    private void updateCopies(NodeId node, Write write, Fact.Stored stored) {
        String key = write.command().key();
        Version version = write.version();
        switch (stored.holding()) {
            case TAKEN -> {
                SortedSet<Version> held = held(key, node);
                for (Version before : held) {
                    if (!ancestry.keeps(version, before)) {
                        keysToSearch.add(key);
                    }
                }
                holdOnly(key, held, version);
                keepIfAcknowledged(write);
            }
            case BESIDE -> {
                if (held(key, node).add(version)) {
                    kept(key).hold(version);
                }
                keepIfAcknowledged(write);
            }
            case DROPPED -> {
                if (held(key, node).remove(version)) {
                    kept(key).release(version);
                }
                keysToSearch.add(key);
                if (write.command() instanceof Command.Delete
                        && droppedDeletions
                                .computeIfAbsent(key, _ -> new TreeSet<>())
                                .add(version)) {
                    kept(key).hold(version); // stands in for the tombstone until endDeletions
                }
            }
            case HINTED -> {
                if (hints(key, node).merge(version, 1, Integer::sum) == 1) {
                    kept(key).hold(version);
                }
            }
            case DISCARDED -> {
                SortedMap<Version, Integer> hints = hints(key, node);
                if (hints.containsKey(version)
                        && hints.computeIfPresent(
                                        version, (_, count) -> count == 1 ? null : count - 1)
                                == null) {
                    kept(key).release(version);
                }
                keysToSearch.add(key);
            }
        }
    }

    private void holdOnly(String key, SortedSet<Version> held, Version version) {
        kept(key).hold(version);
        held.forEach(kept(key)::release);
        held.clear();
        held.add(version);
    }

    /** A message that was under way may bring a version back that all nodes had dropped. */
    private void keepIfAcknowledged(Write write) {
        if (write.committedNanos() <= nowNanos) {
            keep(write);
        }
    }

    private SortedSet<Version> held(String key, NodeId node) {
        return replicated
                .computeIfAbsent(key, _ -> new LinkedHashMap<>())
                .computeIfAbsent(node, _ -> new TreeSet<>());
    }

    private SortedMap<Version, Integer> hints(String key, NodeId node) {
        return hinted.computeIfAbsent(node, _ -> new TreeMap<>())
                .computeIfAbsent(key, _ -> new TreeMap<>());
    }

    /**
     * A deletion without a tombstone is in force as long as no node that is up holds an older
     * version.
     */
    private boolean isInForce(Version deletion, String key) {
        return copies(key, down).noneMatch(copy -> versions.precedes(copy, deletion));
    }

    /** The versions of an object that nodes hold now, as replicas or as hints. */
    private Stream<Version> copies(String key, Set<NodeId> ignoredNodes) {
        return Stream.concat(
                replicated.getOrDefault(key, new LinkedHashMap<>()).entrySet().stream()
                        .filter(node -> !ignoredNodes.contains(node.getKey()))
                        .flatMap(node -> node.getValue().stream()),
                hinted.entrySet().stream()
                        .filter(node -> !ignoredNodes.contains(node.getKey()))
                        .flatMap(node ->
                                node
                                        .getValue()
                                        .getOrDefault(key, new TreeMap<>())
                                        .keySet()
                                        .stream()));
    }
}

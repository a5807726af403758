package dev.anachron.trace;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The log and the versions of one node at one point of a {@link ClusterTimeline#replay}. A node
 * that is down has what it had when it stopped; what its disk has lost shows when it starts again.
 */
public final class ReplicaState extends LogState {
    private final NodeId node;

    /** The object of each version, for nodes that do not say it. All nodes share this map. */
    private final Map<Version, String> keys;

    private final Map<String, NavigableSet<Version>> versions = new LinkedHashMap<>();

    /** By version, for how many other nodes it keeps it. */
    private final SortedMap<Version, Integer> hints = new TreeMap<>();

    /** By object, how often it has replaced or dropped versions. */
    private final Map<String, Integer> removals = new LinkedHashMap<>();

    private int discardedHints;
    private int restarts;

    ReplicaState(NodeId node, Map<Version, String> keys) {
        super(true);
        this.node = node;
        this.keys = keys;
    }

    public NodeId node() {
        return node;
    }

    /** The versions of an object that it holds: several if they are siblings. */
    public SortedSet<Version> versions(String key) {
        SortedSet<Version> held = versions.get(key);
        return held == null
                ? Collections.emptySortedSet()
                : Collections.unmodifiableSortedSet(held);
    }

    /**
     * Whether the replica holds one of these versions of an object. Both sets may be large, so each
     * skips to the other's next.
     */
    public boolean holdsAny(String key, NavigableSet<Version> wanted) {
        NavigableSet<Version> held = versions.get(key);
        Version next = wanted.isEmpty() ? null : wanted.first();
        while (held != null && next != null) {
            Version ownVersion = held.ceiling(next);
            if (next.equals(ownVersion)) {
                return true;
            }
            next = ownVersion == null ? null : wanted.ceiling(ownVersion);
        }
        return false;
    }

    /** Whether the replica keeps a version for another node. */
    public boolean keepsHint(Version version) {
        return hints.containsKey(version);
    }

    /**
     * A count that grows whenever it may have lost a version of an object. While it stays, versions
     * are only added.
     */
    public int removals(String key) {
        return restarts + removals.getOrDefault(key, 0);
    }

    /** As {@link #removals}, for the versions that it keeps for other nodes. */
    public int hintRemovals() {
        return restarts + discardedHints;
    }

    /** Forgets everything, until the node says what its disk had. */
    void restart() {
        loseMemory(true);
        restarts++;
        versions.clear();
        hints.clear();
    }

    @Override
    public void take(Fact fact) {
        super.take(fact);
        if (fact instanceof Fact.Written written) {
            keys.put(written.version(), written.command().key());
        } else if (fact instanceof Fact.Stored stored) {
            store(stored);
        }
    }

    private void store(Fact.Stored stored) {
        Version version = stored.version();
        Fact.Stored.Content content = stored.content();
        String key = content == null ? keys.getOrDefault(version, "") : content.key();
        SortedSet<Version> held = versions.computeIfAbsent(key, _ -> new TreeSet<>());
        switch (stored.holding()) {
            case TAKEN -> {
                removals.merge(key, 1, Integer::sum);
                held.clear();
                held.add(version);
            }
            case BESIDE -> held.add(version);
            case DROPPED -> {
                removals.merge(key, 1, Integer::sum);
                held.remove(version);
            }
            case HINTED -> hints.merge(version, 1, Integer::sum);
            case DISCARDED -> {
                discardedHints++;
                hints.computeIfPresent(version, (_, count) -> count == 1 ? null : count - 1);
            }
        }
    }
}

package dev.anachron.trace;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The log and the versions of one node at one point of a {@link ClusterTimeline#replay}. A node that is down has what it
 * had when it stopped; what its disk has lost shows when it starts again.
 */
public final class ReplicaState {
    private final NodeId node;

    /** The object of each version, for nodes that do not say it. All nodes share this map. */
    private final Map<Version, String> keys;

    private ByPosition<Fact.Append> log = new ByPosition<>();
    private ByPosition<Fact.Append> logBeforeRestart = new ByPosition<>();
    private Version snapshot = Version.NONE;
    private Version applied = Version.NONE;
    private final Map<String, SortedSet<Version>> versions = new LinkedHashMap<>();

    /** By version, for how many other nodes it keeps it. */
    private final SortedMap<Version, Integer> hints = new TreeMap<>();

    ReplicaState(NodeId node, Map<Version, String> keys) {
        this.node = node;
        this.keys = keys;
    }

    public NodeId node() {
        return node;
    }

    /** The entry at a position of its log, appended or accepted; null if there is none. */
    public Fact.@Nullable Append entry(long position) {
        return log.get(position);
    }

    /** The last entry of its log, or else of its snapshot; {@link Version#NONE} for none. */
    public Version lastEntry() {
        Fact.Append last = log.isEmpty() ? null : log.get(log.last());
        return last == null ? snapshot : last.entry();
    }

    /** The last entry that it executed since it started; {@link Version#NONE} for none. */
    public Version applied() {
        return applied;
    }

    /** The versions of an object that it holds: several if they are siblings. */
    public SortedSet<Version> versions(String key) {
        return Collections.unmodifiableSortedSet(
                versions.getOrDefault(key, Collections.emptySortedSet()));
    }

    /** Whether it keeps a version for another node. */
    public boolean keepsHint(Version version) {
        return hints.containsKey(version);
    }

    /** Forgets everything, until the node says what its disk had. */
    void restart() {
        logBeforeRestart = log;
        log = new ByPosition<>();
        snapshot = Version.NONE;
        applied = Version.NONE;
        versions.clear();
        hints.clear();
    }

    void take(Fact fact) {
        if (fact instanceof Fact.Append append) {
            log.put(append.entry().position(), append);
        } else if (fact instanceof Fact.Accepted accepted) {
            log.put(
                    accepted.proposal().position(),
                    new Fact.Append(accepted.proposal(), accepted.value()));
        } else if (fact instanceof Fact.Truncate truncate) {
            log.removeFrom(truncate.fromIndex());
        } else if (fact instanceof Fact.Apply apply) {
            applied = apply.entry();
        } else if (fact instanceof Fact.Recover recover) {
            log = logBeforeRestart.copy();
            log.removeFrom(recover.lastIndex() + 1);
        } else if (fact instanceof Fact.Snapshot taken && taken.installed()) {
            log.removeUpTo(taken.last().position());
            snapshot = taken.last();
            applied = snapshot;
        } else if (fact instanceof Fact.Written written) {
            keys.put(written.version(), written.command().key());
        } else if (fact instanceof Fact.Stored stored) {
            store(stored);
        }
    }

    private void store(Fact.Stored stored) {
        Version version = stored.version();
        Fact.Stored.Content content = stored.content();
        String key = content == null ? keys.getOrDefault(version, "") : content.key();
        SortedSet<Version> held = versions.computeIfAbsent(key, unused -> new TreeSet<>());
        switch (stored.holding()) {
            case TAKEN -> {
                held.clear();
                held.add(version);
            }
            case BESIDE -> held.add(version);
            case DROPPED -> held.remove(version);
            case HINTED -> hints.merge(version, 1, Integer::sum);
            case DISCARDED ->
                hints.computeIfPresent(version, (unused, count) -> count == 1 ? null : count - 1);
        }
    }
}

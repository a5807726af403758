package dev.anachron.trace;

import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The first election of a run, whose requests the numbers leave out.
 *
 * @param leaderNanos by the name of each shard, until when its requests are early ones; empty if
 *     the whole start counts
 * @param untilNanos a request that is still waiting a deadline after this moment was not waiting
 *     for the election alone
 * @param hindered whether a fault made the election fail, so that only the time before it is left
 *     out
 * @param heldBack the clients that sent nothing since enough others were waiting, each with that
 *     time
 */
public record WarmUp(
        Shards shards,
        SortedMap<String, Long> leaderNanos,
        long untilNanos,
        boolean hindered,
        Map<NodeId, Interval> heldBack) {
    /** The start counts. */
    public static final WarmUp NONE = new WarmUp(
            Shards.UNDIVIDED,
            Collections.unmodifiableSortedMap(new TreeMap<>()),
            -1,
            false,
            Collections.emptyMap());

    /**
     * Whether a request was sent before its shard had a first leader; for a transaction, before
     * every shard had one.
     */
    public boolean isEarly(Command command, long sentNanos) {
        if (leaderNanos.isEmpty()) {
            return false;
        }
        return command instanceof Command.Transaction
                ? leaderNanos.values().stream().anyMatch(nanos -> sentNanos < nanos)
                : sentNanos < leaderNanos.getOrDefault(shards.of(command.key()).name(), 0L);
    }

    /**
     * The time in which this client would have waited for the first leader, had it asked; mostly
     * none.
     */
    public List<Interval> heldBack(NodeId client) {
        Interval time = heldBack.get(client);
        return time == null ? List.of() : List.of(time);
    }
}

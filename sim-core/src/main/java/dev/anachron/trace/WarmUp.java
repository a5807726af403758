package dev.anachron.trace;

import dev.anachron.base.Command;
import dev.anachron.base.Shards;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The first election of a run, whose requests the numbers leave out.
 *
 * @param leaderNanos when each shard got its first leader, by the shard's name
 * @param untilNanos a request that still waits after this moment was not waiting for the election alone
 */
public record WarmUp(Shards shards, SortedMap<String, Long> leaderNanos, long untilNanos) {
    /** The start counts. */
    public static final WarmUp NONE =
            new WarmUp(Shards.UNDIVIDED, Collections.unmodifiableSortedMap(new TreeMap<>()), -1);

    /** A shard commits nothing before its first leader, so no such read is stale. A transaction may need every shard. */
    public boolean has(Command command, long sentNanos, long endedNanos) {
        if (endedNanos > untilNanos) {
            return false;
        }
        return command instanceof Command.Transaction
                ? leaderNanos.values().stream().anyMatch(nanos -> sentNanos < nanos)
                : sentNanos < leaderNanos.getOrDefault(shards.of(command.key()).name(), 0L);
    }
}

package dev.anachron.report.vacuity;

import dev.anachron.base.BinarySearch;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.RoleSpan;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the effects of each fault for reports. To the fault's own counts it adds two numbers that
 * only the whole run shows: {@code elections}, the epochs whose leaders were elected while the
 * fault lasted, and {@code operationsOverlapping}, the operations that were under way at some time
 * of the fault. Neither of them proves that the fault mattered; only the fault's own counts do.
 */
public final class FaultEffects {
    private FaultEffects() {}

    /** The effects of each of the run's faults, in order, without counts of 0. */
    public static List<SortedMap<String, Long>> of(Run run) {
        long[] elected = elected(run);
        List<Operation> operations =
                run.faults().isEmpty() ? List.of() : run.history().operations();
        long[] invoked =
                operations.stream().mapToLong(Operation::invokedNanos).sorted().toArray();
        long[] returned =
                operations.stream().mapToLong(Operation::returnedNanos).sorted().toArray();
        long[] instant = operations.stream()
                .filter(operation -> operation.invokedNanos() == operation.returnedNanos())
                .mapToLong(Operation::invokedNanos)
                .sorted()
                .toArray();
        List<SortedMap<String, Long>> all = new ArrayList<>();
        for (FaultReport fault : run.faults()) {
            SortedMap<String, Long> effects = new TreeMap<>(fault.effects());
            long at = fault.atNanos();
            long until = fault.untilNanos();
            put(effects, "elections", upTo(elected, until) - upTo(elected, at - 1));
            // If neither took time, an operation may have returned without beginning before the
            // fault's end.
            int ended = upTo(returned, at)
                    - (at < until ? 0 : upTo(instant, at) - upTo(instant, at - 1));
            put(effects, "operationsOverlapping", upTo(invoked, until - 1) - ended);
            all.add(effects);
        }
        return all;
    }

    /** How many of the sorted moments are at or before this one. */
    private static int upTo(long[] moments, long nanos) {
        return BinarySearch.first(0, moments.length, i -> moments[i] > nanos);
    }

    private static void put(SortedMap<String, Long> effects, String name, long count) {
        if (count > 0) {
            effects.put(name, count);
        }
    }

    /** The time at which each epoch of each shard got its first leader. */
    private static long[] elected(Run run) {
        return run.trace().byShard().stream()
                .flatMap(shard -> new ClusterTimeline(shard).elections().stream())
                .mapToLong(RoleSpan::fromNanos)
                .sorted()
                .toArray();
    }
}

package dev.anachron.report;

import dev.anachron.engine.Run;
import dev.anachron.engine.Run.FaultReport;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.RoleSpan;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The effects of each fault, with two numbers that only the whole run shows: {@code elections}, the
 * epochs whose leaders were elected while the fault lasted, and {@code operationsOverlapping}, the
 * operations that were under way at some time of the fault. Neither of them proves that the fault
 * mattered; its own counts do.
 */
public final class FaultEffects {
    private FaultEffects() {}

    /** The effects of each of the run's faults, in order, without counts of 0. */
    public static List<SortedMap<String, Long>> of(Run run) {
        List<Long> elected = elected(run);
        List<SortedMap<String, Long>> all = new ArrayList<>();
        for (FaultReport fault : run.faults()) {
            SortedMap<String, Long> effects = new TreeMap<>(fault.effects());
            put(
                    effects,
                    "elections",
                    elected.stream()
                            .filter(at -> at >= fault.atNanos() && at <= fault.untilNanos())
                            .count());
            put(
                    effects,
                    "operationsOverlapping",
                    run.history().operations().stream().filter(fault::overlaps).count());
            all.add(effects);
        }
        return all;
    }

    private static void put(SortedMap<String, Long> effects, String name, long count) {
        if (count > 0) {
            effects.put(name, count);
        }
    }

    /** The time at which each epoch of each shard got its first leader. */
    private static List<Long> elected(Run run) {
        return run.trace().byShard().stream()
                .flatMap(shard -> new ClusterTimeline(shard).elections().stream())
                .map(RoleSpan::fromNanos)
                .toList();
    }
}

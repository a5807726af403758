package dev.anachron.report;

import dev.anachron.check.SelectedMeasure;
import java.util.Map;

/** The names of measures in words. */
public final class Numbers {
    private static final Map<String, String> WORDS = Map.ofEntries(
            Map.entry("unavailable-for", "longest without an answer"),
            Map.entry("converged-after", "well again after"),
            Map.entry("availability", "share of the time without waiting in vain"),
            Map.entry("stale-share", "share of stale reads"),
            Map.entry("utilisation.processor", "utilisation of the busiest processor"),
            Map.entry("utilisation.disk", "utilisation of the busiest disk"),
            Map.entry("aborts", "aborted attempts"),
            Map.entry("elections", "elections won"),
            Map.entry("stale-reads", "reads that returned an old value"),
            Map.entry("lost-writes", "acknowledged writes lost"),
            Map.entry("lost-updates", "acknowledged writes under a lock lost"),
            Map.entry("refused-writes", "writes refused for an old token"),
            Map.entry("messages-per-operation", "messages for each operation"),
            Map.entry("lost-additions", "acknowledged additions missing in the end"),
            Map.entry("surplus-additions", "additions too many in the end"),
            Map.entry("lost-items", "acknowledged items missing in the end"),
            Map.entry("returned-items", "removed items back in the end"),
            Map.entry("double-claims", "names given to two"),
            Map.entry("empty-reads", "reads that found nothing any more"),
            Map.entry("fresh-at.0ms", "reads right after a write that see it"),
            Map.entry("within-versions.1", "reads of the newest version"),
            Map.entry("siblings.max", "most values that one read returned"));

    private Numbers() {}

    /** {@code latency.write.p95} is the 95th percentile of a write's latency. */
    public static String words(String measure) {
        return ofAll(SelectedMeasure.wholeOf(measure)) + SelectedMeasure.suffix(measure);
    }

    private static String ofAll(String measure) {
        MeasureName name = MeasureName.of(measure);
        if (name.isLatency()) {
            return which(name) + " latency of " + name.operation() + "s";
        }
        return name.isElectionTime()
                ? which(name) + " time without a leader"
                : WORDS.getOrDefault(measure, measure);
    }

    private static String which(MeasureName name) {
        return switch (name.statistic()) {
            case "mean" -> "mean";
            case "p50" -> "median";
            case "max" -> "longest";

            default -> name.percentile() + "th percentile";
        };
    }
}

package dev.anachron.sweep;

import java.util.List;
import java.util.Map;

/** Noun phrases for the paths and measures that have no label. The first pattern that matches a key decides. */
public final class DefaultLabels {
    private static final List<Map.Entry<String, String>> PATHS = List.of(
            Map.entry("cluster nodes", "number of nodes"),
            Map.entry("cluster disk write", "time of a disk write"),
            Map.entry("cluster (?:settings )?(.+)", "$1"),
            Map.entry("network between ([^ -]+)-([^ -]+)", "latency between $1 and $2"),
            Map.entry("network between (.+)", "latency of $1"),
            Map.entry("clients ([^ ]+) rate", "request rate of client $1"),
            Map.entry("clients ([^ ]+) count", "number of clients $1"),
            Map.entry("clients ([^ ]+) think", "think time of client $1"),
            Map.entry("clients ([^ ]+) workload .+ reads", "share of reads of client $1"),
            Map.entry("clients ([^ ]+) (.+)", "$2 of client $1"),
            Map.entry("faults ([^ ]+) for", "length of fault $1"),
            Map.entry("faults ([^ ]+) at", "start of fault $1"),
            Map.entry("faults ([^ ]+) (.+)", "$2 of fault $1"),
            Map.entry("script ([^ ]+) at", "time of step $1"),
            Map.entry("measure from", "start of the measurement"));

    private static final List<Map.Entry<String, String>> MEASURES = List.of(
            Map.entry("stale-share", "share of stale reads"),
            Map.entry("lost-writes|elections", "number of $0 per run"),
            Map.entry(
                    "aborts|wake-ups|.+-(reads|writes|updates|items|additions|claims|per-operation)",
                    "number of $0"),
            Map.entry("requests (.+)", "number of $1 requests"),
            Map.entry("unavailable-for", "longest outage"),
            Map.entry("converged-after", "time to converge"),
            Map.entry("behind-for", "time behind"),
            Map.entry("election-time max", "longest election"),
            Map.entry("staleness max", "greatest staleness"),
            Map.entry("staleness versions max", "greatest staleness in versions"),
            Map.entry("siblings max", "greatest number of siblings"),
            Map.entry("woken-at-once", "greatest number of clients woken at once"),
            Map.entry("utilisation (.+)", "utilisation of the busiest $1"),
            Map.entry("fresh-at (.+)", "share of fresh reads $1 after a write"),
            Map.entry("fresh-after (.+)", "$1 of the time until reads are fresh"),
            Map.entry("within-versions (.+)", "share of reads of the latest $1 versions"),
            Map.entry("probe (.+) (.+)", "$2 of the probe's $1 latency"),
            Map.entry("(.+) mean", "mean $1"),
            Map.entry("(.+) p50", "median $1"),
            Map.entry("(.+) (p[0-9]+)", "$2 of $1"));

    private DefaultLabels() {}

    public static String ofPath(String path) {
        return words(path, PATHS);
    }

    static String ofMeasure(String name) {
        return words(name, MEASURES);
    }

    private static String words(String key, List<Map.Entry<String, String>> phrases) {
        // The dot of a number such as 0.5ms stays.
        String parts = key.replaceAll("(?<!\\d)\\.|\\.(?!\\d)", " ");
        return phrases.stream()
                .filter(one -> parts.matches(one.getKey()))
                .findFirst()
                .map(one -> parts.replaceFirst(one.getKey(), one.getValue()))
                .orElse(parts)
                .replace('-', ' ');
    }
}

package dev.anachron.answer;

import dev.anachron.check.Measure;
import dev.anachron.subject.Subject;

import java.util.List;
import java.util.Map;

/**
 * Turns the keys that a sweep varies and the names of its measures into labels:
 * {@code cluster.nodes} becomes "number of nodes".
 */
public final class SweepLabels {
    /** Patterns for a key whose dots are spaces, each with its label. The first match wins. */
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
            Map.entry("faults ([^ ]+) delay by", "delay of fault $1"),
            Map.entry("faults ([^ ]+) (.+)", "$2 of fault $1"),
            Map.entry("script ([^ ]+) at", "time of step $1"),
            Map.entry("measure from", "start of the measurement"));

    private SweepLabels() {}

    public static String ofPath(String key) {
        // The dot of a number such as 0.5ms stays.
        String parts = key.replaceAll("(?<!\\d)\\.|\\.(?!\\d)", " ");
        return PATHS.stream()
                .filter(entry -> parts.matches(entry.getKey()))
                .findFirst()
                .map(entry -> parts.replaceFirst(entry.getKey(), entry.getValue()))
                .orElse(parts)
                .replace("of client *", "of all clients")
                .replace("clients *", "clients in each group")
                .replace('-', ' ');
    }

    /** @param authorLabels the author's own words, by the keys of measures */
    public static String ofQuantity(Subject subject, Map<String, String> authorLabels) {
        String usual = subject instanceof Measure measure
                ? measure.words().noun()
                : "chance of violating " + subject.noun();
        String ofWhole = authorLabels.getOrDefault(subject.whole().key(), usual);
        return authorLabels.getOrDefault(subject.key(), ofWhole) + subject.clientsSuffix();
    }
}

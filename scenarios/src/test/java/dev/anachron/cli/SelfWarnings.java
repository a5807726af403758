package dev.anachron.cli;

import static java.util.Map.entry;

import dev.anachron.report.content.Report;
import dev.anachron.report.warning.Warning;
import java.util.List;
import java.util.Map;

/**
 * The warnings about a scenario's own set-up, and the scenarios of the catalogue whose lesson they
 * are.
 */
final class SelfWarnings {
    private static final String OVERLOAD = "the queue grows without end";
    private static final String SPLIT_VOTES = "without randomness, elections keep failing";
    private static final String OLD_LEADER = "a client reaches only a node that no longer leads";
    private static final String HARMLESS = "the cure leaves a fault nothing to strike";

    static final Map<String, String> LESSONS = Map.ofEntries(
            entry("metadata-storm", OVERLOAD),
            entry("censoring-primary", OVERLOAD),
            entry("replica-lag", OVERLOAD),
            entry("roblox-2021", OVERLOAD),
            entry("flp", SPLIT_VOTES),
            entry("split-vote", SPLIT_VOTES),
            entry("raft-election-timeouts", SPLIT_VOTES),
            entry("broken-promises", OLD_LEADER),
            entry("late-answers", OLD_LEADER),
            entry("new-leader-reads", OLD_LEADER),
            entry("promotion-rules", OLD_LEADER),
            entry("redis-7816", OLD_LEADER),
            entry("clock-jump-lease", HARMLESS),
            entry("flapping-leader", HARMLESS),
            entry("preferred-leader", HARMLESS),
            entry("slow-disk-leader", "the sick disk stays behind when the leadership moves"),
            entry("add-before-remove", "a server that never starts is not added"));

    private SelfWarnings() {}

    static boolean areIn(Report report) {
        List<Warning.Kind> results = List.of(Warning.Kind.FEW_ANSWERS);
        return !report.summary().sentences(Warning.Kind.ANSWER).isEmpty()
                || report.summary().warnings().stream()
                        .anyMatch(one ->
                                !one.kind().label().isEmpty() && !results.contains(one.kind()));
    }
}

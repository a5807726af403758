package dev.anachron.scenario;

import java.util.List;

/**
 * What a sweep simulates, in words. The words are stored with its results, since a merge does not
 * load the scenario.
 *
 * @param shared the settings and faults of all runs
 * @param sets the command's changes to all runs, each as {@code path=value}
 * @param variants none if there is only one
 */
public record Legend(String shared, List<String> sets, List<Entry> variants) {
    /** The empty legend, for a sweep that an older version stored without one. */
    public static final Legend NONE = new Legend("", List.of(), List.of());

    /** A variant, and what sets it apart. */
    public record Entry(String variant, String words) {}

    public Legend {
        sets = List.copyOf(sets);
        variants = List.copyOf(variants);
    }

    /** The scenario's name with the command's changes, which a chart would otherwise hide. */
    public String title(String scenario) {
        return (scenario + " " + changes()).strip();
    }

    /** The line that names the command's changes; empty if there are none. */
    public String changes() {
        return sets.isEmpty() ? "" : "with " + String.join(", ", sets);
    }
}

package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs scenarios of the catalogue, each with its page. */
final class WholeCatalogue {
    /** What the charts of all show is in their report.json; of some the pictures are drawn, too. */
    private static final List<String> DRAWN = List.of(
            "dethroned-leader",
            "consistency-levels",
            "clock-jump-lease",
            "pbs-replicas",
            "raft-election-timeouts",
            "gc-pause-lock");

    /** Where each variant follows many thousands of messages, one of them will do. */
    private static final Map<String, String> LONG =
            Map.of("pbs", "r3-w1", "pbs-replicas", "n2", "raft-election-timeouts", "150-200");

    private WholeCatalogue() {}

    /**
     * Runs the scenarios that the later arguments name into the folder that the first one names.
     */
    public static void main(String[] args) {
        for (String scenario : Arrays.asList(args).subList(1, args.length)) {
            assertFine(scenario, run(scenario, Path.of(args[0])));
        }
    }

    /** Whether its charts are written as pictures. */
    static boolean isDrawn(String scenario) {
        return DRAWN.contains(scenario);
    }

    /** Whether only one variant of it is run. */
    static boolean isInPart(String scenario) {
        return LONG.containsKey(scenario);
    }

    /** The variants to run; empty for all. */
    static List<String> variants(String scenario) {
        return Stream.ofNullable(LONG.get(scenario)).toList();
    }

    /** Into a folder of its own name. */
    static Ran run(String scenario, Path out) {
        List<String> words = new ArrayList<>(List.of("run", scenario, "--details"));
        words.addAll(List.of("--charts", isDrawn(scenario) ? "all" : "none"));
        words.addAll(List.of("--out", out.resolve(scenario).toString()));
        if (isInPart(scenario)) {
            words.addAll(List.of("--variant", LONG.get(scenario)));
        }
        return Ran.of(words.toArray(String[]::new));
    }

    /** It came as the scenario expects, and was a test. */
    static void assertFine(String scenario, Ran ran) {
        assertThat(ran.code()).as("%s: %s%s", scenario, ran.out(), ran.err()).isZero();
        assertThat(ran.out()).as(scenario).doesNotContain("vacuous");
        assertThat(ran.err()).as(scenario).doesNotContain("anachron:");
    }
}

package dev.anachron.generated;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** What the judges found for one scenario, and which comparisons they could make. */
final class Findings {
    private final List<Defect> defects = new ArrayList<>();
    private final SortedSet<Count> counts = new TreeSet<>();
    private String protocol = "none";

    /**
     * Something that Anachron got wrong.
     *
     * @param kind names the check that found it, so that shrinking can keep the defect
     */
    record Defect(String kind, String detail) {}

    /** What can be true of a scenario, so that the search can show that it is not idle. */
    enum Count {
        REFUSED,
        RAN,
        /** The protocol states a promise for the scenario, and the run put it to the test. */
        PROMISE_TESTED,
        /** Some promise was violated. */
        VIOLATION,
        BRUTE_FORCE,
        FINAL_READS,
        /** The final reads show that an acknowledged change is lost. */
        LOSS_SEEN,
        COMMAND_LINE
    }

    void defect(String kind, String detail) {
        defects.add(new Defect(kind, detail));
    }

    void count(Count count) {
        counts.add(count);
    }

    void ran(String name) {
        protocol = name;
        count(Count.RAN);
    }

    List<Defect> defects() {
        return defects;
    }

    SortedSet<Count> counts() {
        return counts;
    }

    String protocol() {
        return protocol;
    }
}

package dev.anachron.generated;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** What the judges found for one scenario, and which comparisons they could make. */
final class Findings {
    private final List<Defect> defects = new ArrayList<>();
    private final SortedSet<Count> counts = new TreeSet<>();
    private final Set<Exemption> exemptions = new TreeSet<>();
    private final Map<Subject, Boolean> subjects = new HashMap<>();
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
        /** The run is not linearizable, but its versions prove sequential consistency. */
        QUICK_PROOF,
        FINAL_READS,
        /** The final reads show that an acknowledged change is lost. */
        LOSS,
        /** The history shows a stale read. */
        STALE_READ,
        /** An operation failed, or no node was up. */
        OUTAGE,
        /** One of these three. */
        DAMAGE,
        PAIR,
        COMMAND_LINE
    }

    /** What a judge looks for in objects of one type. */
    record Subject(Count damage, Recount.Type type) {}

    /** Counts an exemption if it applies, and returns whether it does. */
    boolean exempts(Exemption exemption, boolean applies) {
        if (applies) {
            exemptions.add(exemption);
        }
        return applies;
    }

    /**
     * Records that a judge looked for damage to an object. Only if there is some can it show that
     * Anachron missed it.
     */
    void compared(Count damage, Recount.Type type, boolean found) {
        subjects.merge(new Subject(damage, type), found, Boolean::logicalOr);
        if (found) {
            count(damage);
        }
    }

    Set<Exemption> exemptions() {
        return exemptions;
    }

    /** For each subject, whether there was damage. */
    Map<Subject, Boolean> subjects() {
        return subjects;
    }

    void defect(String kind, String detail) {
        defects.add(new Defect(kind, detail));
    }

    void count(Count count) {
        counts.add(count);
        if (List.of(Count.LOSS, Count.STALE_READ, Count.OUTAGE).contains(count)) {
            counts.add(Count.DAMAGE);
        }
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

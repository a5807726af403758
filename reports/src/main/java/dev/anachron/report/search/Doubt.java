package dev.anachron.report.search;

import dev.anachron.base.Digits;

import java.util.List;

/**
 * A reason why a search over many runs is undecided although it found no failure, such as too few
 * decided runs.
 */
public sealed interface Doubt {
    /** The reason as a clause, such as "no run was a real test". */
    default String text() {
        return switch (this) {
            case FewDecided few ->
                "only " + Digits.grouped(few.decided) + " of " + Digits.grouped(few.runs)
                        + " runs were decided";
            case NothingTested _ -> "no run was a real test";
            case NoEffect _ -> "the faults changed nothing in this variant";
            case Untested untested -> untested.promise + " was never put to the test";
        };
    }

    static String joined(List<Doubt> doubts) {
        return String.join("; ", doubts.stream().map(Doubt::text).toList());
    }

    /**
     * The doubts that any search can have.
     *
     * @param tests the runs that could have shown a failure
     */
    static List<Doubt> of(long runs, long undecided, long tests) {
        if (2 * undecided > runs) {
            return List.of(new FewDecided(runs - undecided, runs));
        }
        return tests == 0 ? List.of(new NothingTested()) : List.of();
    }

    /** Less than half of the runs were decided. */
    record FewDecided(long decided, long runs) implements Doubt {}

    /** No run could have shown a failure. */
    record NothingTested() implements Doubt {}

    /** The faults had no effect, and a variant that they may harm did not run. */
    record NoEffect() implements Doubt {}

    /** No run could have broken a promise that the user named. */
    record Untested(String promise) implements Doubt {}
}

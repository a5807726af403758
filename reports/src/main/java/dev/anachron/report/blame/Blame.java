package dev.anachron.report.blame;

import dev.anachron.observation.FaultReport;
import dev.anachron.subject.Subject;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The faults that a violation needs, found by runs without some of them. Everything else in those
 * runs was equal, including random choices. Sets of faults are lists of indexes of
 * {@code suspects}.
 *
 * @param promise the broken promise
 * @param suspects the faults that struck
 * @param enough the smallest sets of faults that alone cause the violation; an empty set if the
 *     violation needs no fault
 * @param without the smallest sets of faults without which the violation does not happen; if it
 *     needs no fault, the single faults without which the others prevent it
 * @param otherwise whether the promise still breaks without one of the sets in {@code without},
 *     with another kind of proof
 * @param runs the number of runs that this took
 * @param complete whether all such sets are known
 * @param missed the messages that would have prevented the violation; null if this was not examined
 */
public record Blame(
        Subject promise,
        List<Suspect> suspects,
        List<List<Integer>> enough,
        List<List<Integer>> without,
        boolean otherwise,
        int runs,
        boolean complete,
        @Nullable Missed missed) {
    /**
     * A fault that struck, or a clock that was wrong from the start.
     *
     * @param report the fault's index among the run's faults; {@link #NO_REPORT} for a clock
     * @param fault the fault and its effects
     */
    public record Suspect(int report, FaultReport fault) {
        public static final int NO_REPORT = -1;
    }

    public Blame {
        suspects = List.copyOf(suspects);
        enough = enough.stream().map(List::copyOf).toList();
        without = without.stream().map(List::copyOf).toList();
    }

    /** This result with the messages that would have prevented the violation. */
    public Blame with(Missed found) {
        return new Blame(promise, suspects, enough, without, otherwise, runs, complete, found);
    }

    /**
     * Whether one of the smallest sets contains the fault, or the others would prevent the
     * violation.
     */
    public boolean needs(int suspect) {
        return Stream.concat(enough.stream(), needsNone() ? without.stream() : Stream.of())
                .anyMatch(set -> set.contains(suspect));
    }

    /** The suspects that are not needed. */
    public List<Integer> innocent() {
        return IntStream.range(0, suspects.size())
                .filter(suspect -> !needs(suspect))
                .boxed()
                .toList();
    }

    /** Whether the violation also happens without any fault. */
    public boolean needsNone() {
        return enough.stream().anyMatch(List::isEmpty);
    }
}

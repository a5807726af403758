package dev.anachron.report.real;

import dev.anachron.base.Action;
import dev.anachron.check.Verdict;
import dev.anachron.history.Outcome;
import dev.anachron.subject.Subject;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * What a comparison keeps of one run, real or simulated.
 *
 * @param numbers the numbers that could be measured; infinite for something that never happened
 * @param script the transactions of a script, by their names; empty for other runs
 * @param faultMissed whether a fault found no target, such as a leader, or waited in vain for its
 *     event
 */
public record RunSample(
        Map<Subject, Verdict.Status> verdicts,
        Map<Quantity, Double> numbers,
        SortedMap<String, Scripted> script,
        List<Window> windows,
        boolean faultMissed) {
    /**
     * How a transaction of a script went.
     *
     * @param aborts the attempts that were rolled back
     * @param reads the reads of the attempt that committed, without versions and writers
     */
    public record Scripted(Outcome outcome, int aborts, List<Action> reads) {
        public String text() {
            String aborted = "aborted " + (aborts == 1 ? "once" : aborts + " times") + ", then ";
            String read = reads.stream()
                    .map(Action::text)
                    .collect(Collectors.joining(" ", "read ", ", "));
            return (aborts == 0 ? "" : aborted)
                    + (reads.isEmpty() ? "" : read)
                    + switch (outcome) {
                        case OK -> "committed";
                        case FAIL -> "given up";
                        case INFO -> "no result";
                    };
        }
    }

    /** The operations that succeeded in a stretch of time; NaN where there was none. */
    public record Window(
            double middleSeconds,
            double changesPerSecond,
            double medianMillis,
            double stalePercent) {}
}

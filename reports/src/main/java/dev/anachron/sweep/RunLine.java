package dev.anachron.sweep;

import dev.anachron.base.Digits;
import dev.anachron.comparison.RunCounts;
import dev.anachron.report.FaultComparison;
import dev.anachron.report.warning.Warning;
import dev.anachron.report.warning.Warnings;
import java.io.Serializable;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The summary of a run in a sweep: a line of {@code sweep.jsonl}.
 *
 * @param variant the variant's name
 * @param sets the combination of the grid's values
 * @param seed the run's seed
 * @param ending how the run ended
 * @param replay the command that repeats it
 */
public record RunLine(String variant, List<String> sets, long seed, Ending ending, String replay) {
    /** The greatest number of decimals in measures. */
    public static final int DECIMALS = 6;

    public RunLine {
        sets = List.copyOf(sets);
    }

    /** The end of a run. */
    public sealed interface Ending extends Serializable {}

    /**
     * A run that finished.
     *
     * @param traceHash the hash of its trace
     * @param events the number of events
     * @param vacuous whether it was no real test
     * @param tested the expectations that a vacuous run tested all the same
     * @param violated the broken promises, in alphabetical order
     * @param undecided the promises that checkers could not decide
     * @param measures every measure with a value, by name, with {@link #DECIMALS} decimals; it may
     *     be infinite
     * @param unmet the expectations that it did not meet
     * @param held the promises that were tested and held
     * @param latencies by {@linkplain Latencies#kind kind}
     * @param requests null if a stored line has none
     */
    public record Ran(
            String traceHash,
            long events,
            boolean vacuous,
            List<String> tested,
            List<String> violated,
            List<String> undecided,
            SortedMap<String, Double> measures,
            List<Unmet> unmet,
            List<String> held,
            SortedMap<String, Latencies> latencies,
            List<Warning> caveats,
            RunMarks marks,
            TableNumbers table,
            @Nullable RunCounts requests)
            implements Ending {
        public Ran {
            violated = List.copyOf(violated);
            undecided = List.copyOf(undecided);
            SortedMap<String, Double> written = new TreeMap<>();
            measures.forEach((name, number) -> written.put(name, asWritten(number)));
            measures = Collections.unmodifiableSortedMap(written);
            unmet = List.copyOf(unmet);
        }

        /** Whether the run fits this expectation only because nothing could have broken it. */
        public boolean leftUntested(String expect) {
            return vacuous
                    && !tested.contains(expect)
                    && unmet.stream().noneMatch(unmet -> unmet.expect().equals(expect));
        }

        /** The value of a measure as tables show it; NaN if the run does not tell. */
        double number(String measure) {
            return table.numbers()
                    .getOrDefault(measure, measures.getOrDefault(measure, Double.NaN));
        }

        boolean isLowerBound(String measure) {
            return table.atLeast().contains(measure)
                    || marks.atLeast().contains(measure)
                    || measures.getOrDefault(measure, 0.0).isInfinite();
        }

        /**
         * This run after a comparison with other variants, which may excuse faults without an
         * effect.
         */
        public Ran compared(FaultComparison result) {
            return new Ran(
                    traceHash,
                    events,
                    vacuous && result != FaultComparison.WITHSTOOD,
                    result == FaultComparison.WITHSTOOD ? List.of() : tested,
                    violated,
                    undecided,
                    measures,
                    unmet,
                    held,
                    latencies,
                    result == FaultComparison.OPEN
                            ? Stream.concat(caveats.stream(), Stream.of(Warnings.UNCOMPARED))
                                    .toList()
                            : caveats,
                    marks,
                    table,
                    requests);
        }

        /**
         * Rounds the number as in the file, so that statistics are the same before and after
         * writing.
         */
        static double asWritten(double number) {
            BigDecimal rounded = Digits.rounded(number, DECIMALS);
            return rounded == null ? number : rounded.doubleValue();
        }
    }

    /**
     * An unmet expectation.
     *
     * @param expect as in the scenario
     * @param measured the result in a few words
     * @param undecided whether a checker could not decide it
     */
    public record Unmet(String expect, String measured, boolean undecided)
            implements Serializable {}

    /**
     * A run that did not finish.
     *
     * @param how the reason in a word
     * @param why an explanation
     */
    public record Failed(How how, String why) implements Ending {}

    /** The reasons for which a run does not finish. */
    public enum How {
        /** The simulation or a checker had an internal error. */
        CRASHED("crashed"),
        /** The run exceeded its limit of real time. */
        HUNG("hung"),
        /** The run exceeded its limit of events. */
        OUT_OF_BUDGET("out-of-budget");

        private final String text;

        How(String text) {
            this.text = text;
        }

        /** The name in the file. */
        public String text() {
            return text;
        }
    }
}

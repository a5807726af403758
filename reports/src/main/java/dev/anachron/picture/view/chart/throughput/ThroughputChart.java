package dev.anachron.picture.view.chart.throughput;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.picture.view.chart.TitleWords;
import dev.anachron.picture.view.chart.Windows;
import dev.anachron.report.Judged;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Draws the operations per second over time, with a line for each outcome: ok, failed and timed
 * out.
 */
public final class ThroughputChart extends Chart {
    public ThroughputChart() {
        super(
                "throughput",
                "Operations a second",
                "Each step is a window of time, as high as the number of operations that ended in it:"
                        + " successful (ok), failed without effect, or timed out with an unknown"
                        + " outcome. While the line of ok is at zero, no client was served.");
    }

    @Override
    public Figure draw(Judged judged) {
        Run run = judged.run();
        Windows windows = Windows.of(run);
        List<Series> series = new ArrayList<>();
        double most = 0;
        for (Outcome outcome : Outcome.values()) {
            int[] counts = counts(run, windows, outcome);
            List<Series.Vertex> steps = windows.steps(i -> rate(counts, windows, i));
            double highest = steps.stream().mapToDouble(Series.Vertex::y).max().orElse(0);
            if (highest > 0) {

                series.add(Series.Line.steps(TitleWords.outcome(outcome), role(outcome), steps)
                        .dashedIf(outcome != Outcome.OK));
            }
            most = Math.max(most, highest);
        }
        return OverTime.figure(
                run,
                heading(judged, windows, series.isEmpty()),
                Axis.Numbers.fromZero("operations that ended", "a second", Math.max(1, 1.2 * most)),
                series);
    }

    private static int[] counts(Run run, Windows windows, Outcome outcome) {
        int[] counts = new int[windows.count()];
        for (Operation operation : run.history().operations()) {
            if (operation.outcome() == outcome && operation.returnedNanos() <= windows.endNanos()) {
                counts[windows.at(operation.returnedNanos())]++;
            }
        }
        return counts;
    }

    private static double rate(int[] counts, Windows windows, int window) {
        long length = windows.toNanos(window) - windows.fromNanos(window);
        return counts[window] / OverTime.seconds(length);
    }

    private static Role role(Outcome outcome) {
        return switch (outcome) {
            case OK -> Role.FIRST;
            case FAIL -> Role.FAILED;
            case INFO -> Role.INDETERMINATE;
        };
    }

    private Figure.Heading heading(Judged judged, Windows windows, boolean nothing) {
        String words = nothing ? "no operation ended" : longestGapText(judged.run());
        return new Figure.Heading(
                title(judged),
                words + (nothing ? "" : ", in windows of " + SimTime.span(windows.lengthNanos())),
                "Operations that ended in each second, by outcome, over time: " + words + ".",
                nothing ? words : "");
    }

    /** The longest time without a successful operation. */
    private static String longestGapText(Run run) {
        long[] ends = LongStream.concat(
                        run.history().operations().stream()
                                .filter(Operation::ok)
                                .mapToLong(Operation::returnedNanos),
                        LongStream.of(run.simulatedNanos()))
                .sorted()
                .toArray();
        long from = 0;
        long longestFrom = 0;
        long longest = 0;
        for (long end : ends) {
            if (end - from > longest) {
                longest = end - from;
                longestFrom = from;
            }
            from = end;
        }
        return "the longest time without an ok was "
                + SimTime.span(longest / SimTime.MILLI * SimTime.MILLI) + ", from "
                + SimTime.span(longestFrom / SimTime.MILLI * SimTime.MILLI) + " on";
    }
}

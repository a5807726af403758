package dev.anachron.page;

import dev.anachron.answer.RunTable;
import dev.anachron.answer.SweepAnswer;
import dev.anachron.answer.SweepTable;
import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.render.Svg;
import dev.anachron.picture.view.comparison.PinnedNames;
import dev.anachron.picture.view.sweep.SweepCharts;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.subject.Subject;
import dev.anachron.sweep.Curve;
import dev.anachron.sweep.Estimate;
import dev.anachron.sweep.Paired;
import dev.anachron.sweep.Share;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.Tally;
import dev.anachron.sweep.Tally.Example;
import dev.anachron.sweep.Tally.ExpectationResult;
import dev.anachron.sweep.Tally.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data of a sweep's page: the answer, tables and charts, how often each promise broke, the
 * expectations, and the differences seed by seed.
 */
public record SweepView(
        Summary summary,
        List<Promise> promises,
        List<Expectation> expectations,

        List<Beside> beside,
        List<Failure> failures) {
    private static final double BAR_WIDTH = 300;

    private static final int ROWS_AT_MOST = 500;

    /** Further differences are only in the summary. */
    private static final int PAIRS_AT_MOST = 200;

    /**
     * A promise with the frequency of its violations in each cell, that is, in each setting of the
     * sweep.
     */
    public record Promise(String name, List<Row> rows) {}

    /**
     * How often one setting violated a promise. {@code low} and {@code width} place the confidence
     * interval in the same drawing.
     *
     * @param said the number, the share and its interval, in words
     * @param at the position of the share in a drawing of width 300
     */
    public record Row(String cell, String said, String at, String low, String width, Runs runs) {}

    /** Some runs, with the commands that repeat the first few. */
    public record Runs(String count, List<Example> first, boolean more) {
        static Runs of(@Nullable Seeds seeds) {
            return seeds == null
                    ? new Runs("0", List.of(), false)
                    : new Runs(
                            Long.toString(seeds.count()),
                            seeds.first(),
                            seeds.count() > seeds.first().size());
        }
    }

    /** An expectation for a cell, and its result. */
    public record Expectation(
            String cell, String text, String sense, Badge met, String said, Runs unmet) {}

    /** The differences between two settings, compared seed by seed. */
    public record Beside(String title, List<String> promises, List<Differs> rows) {}

    /** The difference of a number, seed by seed. */
    public record Differs(String name, String difference, String pairs, boolean clear) {}

    /** Runs that did not finish. */
    public record Failure(String cell, String how, Runs runs) {}

    /** The page for a sweep. */
    public static SweepView of(Summary summary) {

        Set<Subject> expected = summary.tallies().stream()
                .flatMap(tally -> tally.cell().expectations().stream())
                .map(expectation -> expectation.subject())
                .collect(Collectors.toSet());
        return new SweepView(
                summary,
                promises(summary.tallies(), expected),
                summary.tallies().stream().flatMap(SweepView::expectations).toList(),
                Stream.concat(summary.pairs().stream(), summary.steps().stream())
                        .limit(PAIRS_AT_MOST)
                        .map(paired -> beside(paired, summary.curves().answer()))
                        .toList(),
                summary.tallies().stream().flatMap(SweepView::failures).toList());
    }

    public String question() {
        return summary.variables().question().isEmpty()
                ? title()
                : summary.variables().question();
    }

    public SweepAnswer answer() {
        return new SweepAnswer(summary);
    }

    public RunTable table() {
        return SweepTable.of(summary, TableLayout.ROOM);
    }

    /** The number of columns with which both tables name a setting. */
    public int nameColumns() {
        return summary.table().varied().size() + (summary.table().namesVariants() ? 1 : 0);
    }

    /** The median run of each setting. */
    public List<Estimate> typicalRuns() {
        return summary.curves().answer().estimates().stream()
                .limit(ROWS_AT_MOST)
                .toList();
    }

    /** Draws the dot plot and the curves, the main picture first. */
    public List<Drawn> charts() {
        List<Drawn> all = new ArrayList<>();
        SweepCharts.curves(summary, "").forEach((name, chart) -> all.add(drawn(name, chart)));
        List<Drawn> parts = SweepCharts.overview(summary, "").entrySet().stream()
                .map(part -> new Drawn(
                        part.getKey(),
                        "Overview",
                        Svg.render(part.getValue(), part.getKey()),
                        Svg.render(PinnedNames.of(part.getValue())),
                        true))
                .toList();
        all.addAll(
                SweepCharts.first(summary).equals(SweepCharts.OVERVIEW)
                        ? 0
                        : Math.min(1, all.size()),
                parts);
        return all;
    }

    /**
     * A chart as SVG.
     *
     * @param narrow for phones: the chart without its title, or only its names if the wide one
     *     scrolls beneath them
     */
    public record Drawn(String name, String title, String wide, String narrow, boolean scrolls) {}

    private Drawn drawn(String name, Figure chart) {
        String wide = Svg.render(chart.drawing(SweepCharts.source(summary)), name);
        return new Drawn(
                name, chart.title(), wide, Svg.render(chart.compact(), "narrow-" + name), false);
    }

    public String title() {
        return summary.design().scenario() + " over " + Counts.of(summary.seeds(), "seed");
    }

    /**
     * Whether the outcome is news: something was expected, or the runs failed or tested nothing.
     */
    public boolean isJudged() {
        return !expectations.isEmpty() || summary.outcome() != SearchOutcome.MET;
    }

    public Badge met() {
        return Badge.of(summary.outcome());
    }

    private static List<Promise> promises(List<Tally> tallies, Set<Subject> expected) {
        Set<Subject> violated = new TreeSet<>(Subject.BY_KEY);
        tallies.forEach(tally -> violated.addAll(tally.violated().keySet()));
        // The subject of the scenario comes first.
        return violated.stream()
                .sorted(Comparator.comparing(promise -> !expected.contains(promise)))
                .map(promise -> new Promise(
                        promise.key(),
                        tallies.stream().map(tally -> row(tally, promise)).toList()))
                .toList();
    }

    private static Row row(Tally tally, Subject promise) {
        Share share = tally.violated(promise);
        return new Row(
                tally.cell().title(),
                frequency(tally, promise),
                barPosition(share.value()),
                barPosition(share.low()),
                barPosition(share.high() - share.low()),
                Runs.of(tally.violated().get(promise)));
    }

    /** The number of runs that broke a promise, with the share and its interval. */
    private static String frequency(Tally tally, Subject promise) {
        Share share = tally.violated(promise);
        if (share.of() == 0) {
            return "no run";
        }
        Seeds unknown = tally.undecided().get(promise);
        return share.count() + " of " + share.of() + ": " + percent(share.value()) + " ("
                + percent(share.low()) + " to " + percent(share.high()) + ")"
                + (unknown == null ? "" : "; undecided " + unknown.count());
    }

    /** A percentage with one decimal, or with more if it would look like 0 % or 100 % otherwise. */
    private static String percent(double share) {
        return Digits.percent(share * 100, 1) + " %";
    }

    private static String barPosition(double share) {
        return Digits.plain(Double.isNaN(share) ? 0 : share * BAR_WIDTH, 1);
    }

    private static Stream<Expectation> expectations(Tally tally) {
        return tally.expectations().stream().map(result -> expectation(tally, result));
    }

    private static Expectation expectation(Tally tally, ExpectationResult result) {

        return new Expectation(
                tally.cell().title(),
                result.expected().text(),
                result.expected().sometimes() ? "with some seed" : "with every seed",
                Badge.of(result.outcome()),
                result.text(),
                Runs.of(result.unmet()));
    }

    private static Beside beside(Paired paired, Curve curve) {
        List<String> promises = new ArrayList<>();
        String other = curve.name(paired.other());
        String base = curve.name(paired.base());
        paired.promises()
                .forEach((promise, split) -> promises.add(promise.noun()
                        + ": violated by " + other + " alone with " + split.otherAlone()
                        + " seeds, by " + base + " alone with " + split.baseAlone()));
        List<Differs> rows = new ArrayList<>();
        paired.measures().forEach((name, difference) -> {
            boolean clear = Math.abs(difference.mean()) > difference.half();
            String text = Double.isNaN(difference.mean())
                    ? "unknown"
                    : (difference.mean() > 0 ? "+" : "")
                            + Digits.text(difference.mean(), 3)
                            + (difference.count() > 1
                                    ? " ± " + Digits.text(difference.half(), 3)
                                    : "")
                            + unitOfDifference(name);
            if (difference.mean() != 0) {
                rows.add(new Differs(name, text, Long.toString(difference.count()), clear));
            }
        });
        return new Beside(other + " minus " + base, promises, rows);
    }

    private static String unitOfDifference(String measure) {
        String unit = Measures.named(measure).map(Measure::unit).orElse("");
        return unit.isEmpty() ? "" : unit.equals("%") ? " percentage points" : " " + unit;
    }

    private static Stream<Failure> failures(Tally tally) {
        return tally.failed().entrySet().stream()
                .map(failed -> new Failure(
                        tally.cell().title(), failed.getKey(), Runs.of(failed.getValue())));
    }
}

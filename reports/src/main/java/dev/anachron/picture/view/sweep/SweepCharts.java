package dev.anachron.picture.view.sweep;

import dev.anachron.base.Digits;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.view.comparison.DotPlot;
import dev.anachron.report.Texts;
import dev.anachron.report.UnmeasuredTime;
import dev.anachron.report.Warning;
import dev.anachron.sweep.Curve;
import dev.anachron.sweep.Curves;
import dev.anachron.sweep.Estimate;
import dev.anachron.sweep.Quantity;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.TableNumbers;
import dev.anachron.sweep.Tally;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the charts of a sweep. */
public final class SweepCharts {
    public static final String OVERVIEW = "overview";
    public static final String CURVE = "curve";

    private static final int LINES_PER_CHART = 12;
    private static final int ROWS_PER_CHART = 20;
    private static final int PARTS_AT_MOST = 10;
    private final Map<String, Figure> charts = new LinkedHashMap<>();
    private final Summary summary;

    private SweepCharts(Summary summary) {
        this.summary = summary;
    }

    /**
     * The curves by the name of their file, the answer first.
     *
     * @param question their title; empty for a page that has it above
     */
    public static Map<String, Figure> curves(Summary summary, String question) {
        SweepCharts all = new SweepCharts(summary);
        all.addCurves(question);
        summary.curves().asked().stream()
                .filter(one -> one.quantity().name().equals("throughput")
                        && summary.curves().latency().means().getCount() > 1)
                .forEach(all::latencyAgainst);
        return all.charts;
    }

    /** The parts of the dot plot by the name of their file. */
    public static Map<String, Drawing> overview(Summary summary, String question) {
        Map<String, Drawing> parts = new LinkedHashMap<>();
        DotPlot.of(
                        summary.tables(),
                        question,
                        summary.design().legend().title(summary.design().scenario()))
                .forEach(part -> parts.put(
                        parts.isEmpty() ? OVERVIEW : OVERVIEW + "-" + (parts.size() + 1), part));
        return parts;
    }

    /** A curve needs a setting or a number, unless there are no requests to compare. */
    private boolean hasCurve() {
        Quantity answer = summary.curves().answer().quantity();
        return !summary.variables().factors().isEmpty()
                || (!summary.variables().about().isEmpty() && !answer.isChance())
                || summary.table().rows().isEmpty();
    }

    private void addCurves(String question) {
        Curves curves = summary.curves();
        if (hasCurve()) {
            curve(
                    CURVE,
                    question.isEmpty() ? title(curves.answer().quantity()) : question,
                    curves.answer());
        }
        curves.asked().stream()
                .filter(one -> !one.equals(curves.answer())
                        || curves.asked().stream()
                                .skip(1)
                                .anyMatch(other -> whole(other).equals(whole(one))))
                .collect(Collectors.groupingBy(
                        SweepCharts::whole, LinkedHashMap::new, Collectors.toList()))
                .forEach(this::further);
    }

    /** The name of the chart that a reader should see first. Without a varied number, the dot plot has the answer beside its price. */
    public static String first(Summary summary) {
        boolean plotted = summary.variables().axis().isEmpty()
                && summary.tables().columns(true).stream()
                        .anyMatch(column -> column.shows(summary.tables().subject()));
        return summary.table().rows().isEmpty()
                        || (!plotted
                                && !summary.variables().about().isEmpty()
                                && !summary.variables().factors().isEmpty())
                ? CURVE
                : OVERVIEW;
    }

    /** The line in the corner of each file. */
    public static String source(Summary summary) {
        return summary.design().legend().title(summary.design().scenario()) + " · "
                + (summary.seeds() == 1
                        ? "one seed"
                        : Digits.grouped(summary.seeds()) + " seeds, 95 % confidence intervals");
    }

    /** Names the settings whose numbers flatter by an early fault; mostly empty. */
    private static String warnings(Summary summary) {
        Map<String, List<Warning>> byName = new LinkedHashMap<>();
        List<Warning> early = List.of(new Warning(UnmeasuredTime.EARLY_FAULT, false));
        for (Tally tally : summary.tallies()) {
            boolean flatters = tally.tableMean(TableNumbers.EARLY_FAULT) > 0;
            byName.put(summary.curves().answer().name(tally.cell()), flatters ? early : List.of());
        }
        return String.join(" ", Warning.sentences(byName));
    }

    private static String whole(Curve curve) {
        return SelectedMeasure.wholeOf(curve.quantity().name());
    }

    private static String title(Quantity quantity) {
        return "The " + quantity.label();
    }

    private void curve(String name, String title, Curve curve) {
        if (curve.estimates().stream()
                .anyMatch(one -> !one.result().isAbsent()
                        || one.leavesRequestsOut()
                        || one.tally().ended() < one.tally().runs())) {
            add(
                    name,
                    title,
                    curve.lines(),
                    (heading, lines) -> CurveChart.of(
                            heading,
                            curve.quantity(),
                            summary.variables().axis(),
                            lines,
                            compared(List.of(curve))));
        }
    }

    /** The numbers that share a scale: all parts of a chart, and all bars of one measure or of latencies. */
    private List<Estimate> compared(List<Curve> drawn) {
        Curve first = drawn.get(0);
        Stream<Curve> curves = summary.variables().axis().isPresent()
                ? drawn.stream()
                : summary.curves().asked().stream()
                        .filter(one -> first.quantity().latency().isPresent()
                                ? one.quantity().latency().isPresent()
                                : whole(one).equals(whole(first)));
        return curves.flatMap(one -> one.estimates().stream()).toList();
    }

    /** One measure of several clients or regions shares a chart. */
    private void further(String measure, List<Curve> curves) {
        if (curves.size() == 1) {
            curve("curve-" + measure, title(curves.get(0).quantity()), curves.get(0));
            return;
        }
        Map<String, List<Estimate>> all = new LinkedHashMap<>();
        for (Curve curve : curves) {
            String clients = SelectedMeasure.clientsOf(curve.quantity().name());
            curve.lines()
                    .forEach((name, line) -> all.put(
                            (name + (clients.isEmpty() ? " all" : " @" + clients)).strip(), line));
        }
        Quantity whole = summary.variables().quantity(measure);
        if (summary.variables().axis().isEmpty()) {
            add(
                    "curve-" + measure,
                    title(whole) + ", by client",
                    curves.get(0).lines(),
                    (heading, rows) -> CurveChart.byClient(
                            heading, whole, List.copyOf(rows.keySet()), curves, compared(curves)));
        } else {
            add(
                    "curve-" + measure,
                    title(whole) + ", by client",
                    all,
                    (heading, lines) -> CurveChart.of(
                            heading, whole, summary.variables().axis(), lines, compared(curves)));
        }
    }

    private void latencyAgainst(Curve throughput) {
        Curve latency = summary.curves().latency();
        add(
                "latency-throughput",
                "Latency against throughput",
                latency.lines(),
                (heading, lines) -> TradeOffChart.of(heading, latency, lines, throughput));
    }

    /** Too many lines for one chart are divided among several. */
    private void add(
            String name,
            String title,
            Map<String, List<Estimate>> lines,
            BiFunction<Figure.Heading, Map<String, List<Estimate>>, Figure> chart) {
        int most = summary.variables().axis().isPresent() ? LINES_PER_CHART : ROWS_PER_CHART;
        int parts = (lines.size() + most - 1) / most;
        int size = (lines.size() + parts - 1) / parts;
        for (int part = 0; part < Math.min(parts, PARTS_AT_MOST); part++) {
            Map<String, List<Estimate>> some = new LinkedHashMap<>();
            lines.entrySet().stream()
                    .skip((long) part * size)
                    .limit(size)
                    .forEach(line -> some.put(line.getKey(), line.getValue()));
            String below = Texts.joined(
                    ". ",
                    parts == 1 ? "" : "Part " + (part + 1) + " of " + parts,
                    some.values().stream().flatMap(List::stream).anyMatch(Estimate::lacksP99)
                            ? "A p99 needs 100 requests; “max” marks the slowest request of a run"
                            : "",
                    warnings(summary));
            charts.put(
                    part == 0 ? name : name + "-" + (part + 1),
                    chart.apply(new Figure.Heading(title, below, title + " " + below, ""), some));
        }
    }
}

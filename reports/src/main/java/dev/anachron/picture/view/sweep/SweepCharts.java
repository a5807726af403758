package dev.anachron.picture.view.sweep;

import dev.anachron.base.Counts;
import dev.anachron.check.Measures;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.view.comparison.DotPlot;
import dev.anachron.report.Grouping;
import dev.anachron.report.text.Texts;
import dev.anachron.report.warning.EarlyFault;
import dev.anachron.report.warning.Warning;
import dev.anachron.subject.Subject;
import dev.anachron.sweep.Curve;
import dev.anachron.sweep.Curves;
import dev.anachron.sweep.Estimate;
import dev.anachron.sweep.Factor;
import dev.anachron.sweep.Quantity;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.TableNumbers;
import dev.anachron.sweep.Tally;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Chooses the charts of a sweep and gives each its file name and heading: curves of the measures
 * that were asked for, and a dot plot as an overview.
 */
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
     * @param question the title of the curves; empty for a page that has it above
     */
    public static Map<String, Figure> curves(Summary summary, String question) {
        SweepCharts all = new SweepCharts(summary);
        all.addCurves(question);
        long latencies = summary.curves().latency().estimates().stream()
                .filter(estimate -> Double.isFinite(estimate.amount().value()))
                .count();
        summary.curves().asked().stream()
                .filter(curve ->
                        curve.quantity().subject().is(Measures.THROUGHPUT) && latencies > 1)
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

    /**
     * Whether the answer gets a curve: a setting was varied, the question names a measure that is
     * not a probability, or the table has no rows.
     */
    private boolean hasCurve() {
        Quantity answer = summary.curves().answer().quantity();
        return !summary.variables().factors().isEmpty()
                || (!summary.variables().about().is(Subject.NONE) && !answer.isChance())
                || summary.table().rows().isEmpty();
    }

    private void addCurves(String question) {
        Curves curves = summary.curves();
        if (hasCurve()) {
            draw(CURVE, question, List.of(curves.answer()));
        }
        Stream<Curve> further = curves.asked().stream()
                .filter(curve -> !curve.equals(curves.answer())
                        || curves.asked().stream()
                                .skip(1)
                                .anyMatch(
                                        other -> wholeMeasure(other).equals(wholeMeasure(curve))));
        Grouping.by(further, SweepCharts::wholeMeasure)
                .forEach((measure, ofClients) -> draw("curve-" + measure.key(), "", ofClients));
    }

    /**
     * The name of the chart that a reader should see first. Without a varied number, the dot plot
     * comes first if it shows the subject.
     */
    public static String first(Summary summary) {
        boolean plotted = summary.variables().axis().isEmpty()
                && summary.tables().columns(true).stream()
                        .anyMatch(column -> column.shows(summary.tables().subject()));
        return summary.table().rows().isEmpty()
                        || (!plotted
                                && !summary.variables().about().is(Subject.NONE)
                                && !summary.variables().factors().isEmpty())
                ? CURVE
                : OVERVIEW;
    }

    /** The line in the corner of each file. */
    public static String source(Summary summary) {
        return summary.design().scenario() + " · "
                + (summary.seeds() == 1 ? "one seed" : Counts.grouped(summary.seeds(), "seed"));
    }

    /**
     * The note that no promise broke, for a sweep that tries a fix by changed settings; otherwise
     * empty, since violations are marked in the chart.
     */
    private String verdict() {
        boolean cured = !summary.design().legend().sets().isEmpty()
                && summary.tallies().stream()
                        .allMatch(tally ->
                                tally.violated().isEmpty() && !tally.held().isEmpty());
        return cured ? "No violation was seen" : "";
    }

    /**
     * Warns of the settings whose numbers look too good because a fault came before measuring
     * began; mostly empty.
     */
    private static String warnings(Summary summary) {
        Map<String, List<Warning>> byName = new LinkedHashMap<>();
        List<Warning> early = List.of(new Warning(EarlyFault.OF_SWEEP, false));
        for (Tally tally : summary.tallies()) {
            boolean flatters = tally.tableMean(TableNumbers.EARLY_FAULT) > 0;
            byName.put(summary.curves().answer().name(tally.cell()), flatters ? early : List.of());
        }
        return String.join(" ", Warning.sentences(byName));
    }

    private static Subject wholeMeasure(Curve curve) {
        return curve.quantity().subject().whole();
    }

    /** One measure of several clients or regions shares a chart. */
    private void draw(String name, String question, List<Curve> curves) {
        Curve first = curves.getFirst();
        Quantity quantity = curves.size() == 1
                ? first.quantity()
                : summary.variables().quantity(wholeMeasure(first));
        String title = question.isEmpty()
                ? "The " + quantity.label() + (curves.size() == 1 ? "" : ", by client")
                : question;
        List<Estimate> drawn = estimates(curves.stream());
        Optional<Factor> axis = summary.variables().axis();
        if (drawn.stream()
                .noneMatch(estimate -> estimate.amount().exists()
                        || estimate.unanswered().failed() > 0
                        || estimate.tally().ended() < estimate.tally().runs())) {
            return;
        }
        if (axis.isPresent()) {
            Factor factor = axis.get();
            add(name, title, drawn, lines(curves), chart -> chart.against(factor, quantity, drawn));
        } else {
            Axis.Numbers x = SweepAxes.of(quantity, drawn, compared(first));
            add(name, title, drawn, first.lines(), chart -> chart.rows(curves, x));
        }
    }

    private static Map<String, List<Estimate>> lines(List<Curve> curves) {
        Map<String, List<Estimate>> all = new LinkedHashMap<>();
        for (Curve curve : curves) {
            String clients = curve.quantity().clients();
            String clientsSuffix =
                    curves.size() == 1 ? "" : clients.isEmpty() ? "all" : "@" + clients;
            curve.lines()
                    .forEach((name, line) -> all.put(Texts.joined(" ", name, clientsSuffix), line));
        }
        return all;
    }

    private static List<Estimate> estimates(Stream<Curve> curves) {
        return curves.flatMap(curve -> curve.estimates().stream()).toList();
    }

    /**
     * The estimates that share a scale with a curve: those of the same measure, or of all latencies
     * if the curve shows a latency.
     */
    private List<Estimate> compared(Curve drawn) {
        return estimates(summary.curves().asked().stream()
                .filter(curve -> drawn.quantity().latency().isPresent()
                        ? curve.quantity().latency().isPresent()
                        : wholeMeasure(curve).equals(wholeMeasure(drawn))));
    }

    private void latencyAgainst(Curve throughput) {
        Curve latency = summary.curves().latency();
        add(
                "latency-throughput",
                "Latency against throughput",
                estimates(Stream.of(latency, throughput)),
                latency.lines(),
                chart -> chart.tradeOff(latency, throughput));
    }

    /** Too many lines for one chart are divided among several. */
    private void add(
            String name,
            String title,
            List<Estimate> drawn,
            Map<String, List<Estimate>> lines,
            Function<CurveChart, Figure> draw) {
        int linesPerChart =
                summary.variables().axis().isPresent() ? LINES_PER_CHART : ROWS_PER_CHART;
        int parts = Math.ceilDiv(lines.size(), linesPerChart);
        int size = Math.ceilDiv(lines.size(), parts);
        for (int part = 0; part < Math.min(parts, PARTS_AT_MOST); part++) {
            Map<String, List<Estimate>> linesOfPart = new LinkedHashMap<>();
            lines.entrySet().stream()
                    .skip((long) part * size)
                    .limit(size)
                    .forEach(line -> linesOfPart.put(line.getKey(), line.getValue()));
            String subtitle = Texts.joined(
                    ". ",
                    parts == 1 ? "" : "Part " + (part + 1) + " of " + parts,
                    Texts.capital(summary.design().legend().changes()),
                    verdict(),
                    summary.table().phases().size() > 1 ? "All phases together" : "",
                    drawn.stream()
                                    .map(Estimate::amount)
                                    .anyMatch(amount -> amount.low() < amount.high())
                            ? "With 95 % confidence intervals"
                            : "",
                    drawn.stream().anyMatch(Estimate::lacksP99)
                            ? "A p99 needs 100 requests; “max” marks the slowest request"
                            : "",
                    warnings(summary));
            Figure.Heading heading =
                    new Figure.Heading(title, subtitle, title + " " + subtitle, "");
            Figure chart =
                    draw.apply(new CurveChart(heading, summary.variables().axis(), linesOfPart));
            charts.put(part == 0 ? name : name + "-" + (part + 1), chart);
        }
    }
}

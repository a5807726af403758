package dev.anachron.picture.view.sweep;

import dev.anachron.check.Measures;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.Row;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Pen;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.report.text.Texts;
import dev.anachron.sweep.Curve;
import dev.anachron.sweep.Estimate;
import dev.anachron.sweep.Factor;
import dev.anachron.sweep.Quantity;
import dev.anachron.sweep.Tally;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/**
 * Builds one figure from the estimates of a sweep, in one of three forms: a quantity against the
 * varied setting, one quantity against another, or a row per cell (a combination of settings) if no
 * number was varied.
 */
final class CurveChart {
    /** With more points, only the last one of each line names its setting. */
    private static final int NOTES_AT_MOST = 8;

    private final Figure.Heading heading;
    private final Optional<Factor> setting;
    private final Map<String, List<Estimate>> lines;
    private final SweepMarks marks = new SweepMarks();

    CurveChart(
            Figure.Heading heading, Optional<Factor> setting, Map<String, List<Estimate>> lines) {
        this.heading = heading;
        this.setting = setting;
        this.lines = lines;
    }

    /**
     * Lines of a quantity against a setting, with bands for confidence intervals. {@code compared}
     * has the estimates of all charts with this scale.
     */
    Figure against(Factor factor, Quantity quantity, List<Estimate> compared) {
        Axis.Numbers y = SweepAxes.against(factor, quantity, compared);
        addLines(y, estimate -> factor.number(estimate.cell()), _ -> "");
        return new Figure(
                heading,
                SweepAxes.of(factor, SweepAxes.scale(factor, quantity, y)),
                y,
                marks.all());
    }

    /** One curve against another. Lines join the values of the setting, and notes name them. */
    Figure tradeOff(Curve vertical, Curve horizontal) {
        Axis.Numbers x =
                SweepAxes.of(horizontal.quantity(), horizontal.estimates(), horizontal.estimates());
        Axis.Numbers y =
                SweepAxes.of(vertical.quantity(), vertical.estimates(), vertical.estimates());
        Map<Tally, Estimate> horizontalByTally = horizontal.estimates().stream()
                .collect(Collectors.toMap(Estimate::tally, other -> other));
        Function<Estimate, Estimate> other =
                estimate -> Objects.requireNonNull(horizontalByTally.get(estimate.tally()));
        Map<Estimate, String> notes = new HashMap<>();
        Set<String> notedPositions = new HashSet<>();
        lines.forEach((name, line) -> line.forEach(estimate -> {
            double height = SweepAxes.place(estimate, y);
            marks.interval(
                    other.apply(estimate),
                    Role.PLAIN,
                    Pen.THIN,
                    end -> new Vertex(SweepAxes.place(end, x), height));
            if ((vertical.estimates().size() <= NOTES_AT_MOST || estimate.equals(line.getLast()))
                    && (setting.isEmpty()
                            || notedPositions.add(
                                    other.apply(estimate).text() + estimate.text()))) {
                notes.put(
                        estimate,
                        setting.map(factor -> factor.value(estimate.cell())).orElse(name));
            }
        }));
        addLines(
                y,
                estimate -> SweepAxes.place(other.apply(estimate), x),
                estimate -> notes.getOrDefault(estimate, ""));
        return new Figure(heading, x, y, marks.all());
    }

    private void addLines(
            Axis.Numbers y, ToDoubleFunction<Estimate> x, Function<Estimate, String> note) {
        int number = 0;
        for (var line : lines.entrySet()) {
            String name = setting.isPresent() ? line.getKey() : "";
            List<Vertex> path = new ArrayList<>();
            Deque<Vertex> band = new ArrayDeque<>();
            for (Estimate estimate : line.getValue()) {
                Vertex at = new Vertex(x.applyAsDouble(estimate), SweepAxes.place(estimate, y));
                marks.pointOfLine(estimate, name, Role.numbered(number), at, note.apply(estimate));
                Amount amount = estimate.amount();
                if (!Double.isFinite(amount.value())
                        || setting.filter(factor -> factor.maySwitchOff(estimate.cell()))
                                .isPresent()) {
                    // A line across this setting would give it a value.
                    marks.line(name, number, path, band);
                    path.clear();
                    band.clear();
                    continue;
                }
                path.add(at);
                if (!Double.isNaN(amount.low())) {
                    band.addFirst(new Vertex(at.x(), SweepAxes.place(amount.low(), y)));
                    band.addLast(new Vertex(at.x(), SweepAxes.place(amount.high(), y)));
                }
            }
            marks.line(name, number, path, band);
            // Without a setting there is no legend to explain colours.
            number += setting.isPresent() ? 1 : 0;
        }
    }

    /**
     * A row for each cell, with a mark for each client's curve. A single curve has its values
     * beside the plot.
     */
    Figure rows(List<Curve> curves, Axis.Numbers x) {
        List<String> rows = List.copyOf(lines.keySet());
        boolean single = curves.size() == 1;
        for (int number = 0; number < curves.size(); number++) {
            Role role = Role.numbered(number);
            Map<String, List<Estimate>> linesOfCurve = curves.get(number).lines();
            String clients = curves.get(number).quantity().clients();
            String name = single ? "" : clients.isEmpty() ? "all" : clients;
            marks.add(new Series.Points(name, role, Shape.CIRCLE, List.of()));
            for (int lane = 0; lane < rows.size(); lane++) {
                Estimate estimate =
                        Objects.requireNonNull(linesOfCurve.get(rows.get(lane))).getFirst();
                // The curves' marks are spread evenly over the middle 60 % of the row.
                double y = lane + 0.6 * ((number + 0.5) / curves.size() - 0.5);
                Vertex at = new Vertex(SweepAxes.place(estimate, x), y);
                String words = SweepMarks.words(estimate, single, true);
                marks.point(estimate, role, at, single ? "" : words);
                if (single) {
                    marks.add(Series.Labels.single(
                            role, y, Texts.joined(", ", words, stale(estimate))));
                }
                // A stem that does not begin at zero would exaggerate differences.
                if (estimate.amount().exists() && x.from() <= 0) {
                    marks.bar(role, Pen.THIN, new Vertex(0, y), at);
                }
                marks.interval(
                        estimate, role, Pen.FULL, end -> new Vertex(SweepAxes.place(end, x), y));
            }
        }
        return new Figure(heading, x, new Axis.Lanes("", rows), marks.all());
    }

    /** The share of stale reads, to be shown beside a latency; empty if no read was stale. */
    private static String stale(Estimate estimate) {
        return estimate.tally()
                .total(Measures.selected(
                        Measures.STALE_SHARE, estimate.quantity().clients()))
                .filter(share -> estimate.quantity().latency().isPresent() && share.value() > 0)
                .map(share -> Row.percent(share.value()) + " stale")
                .orElse("");
    }
}

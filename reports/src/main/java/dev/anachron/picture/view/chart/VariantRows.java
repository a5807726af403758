package dev.anachron.picture.view.chart;

import dev.anachron.base.Enumerations;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.Phase;
import dev.anachron.comparison.ResultTables;
import dev.anachron.comparison.Row;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.figure.Series.Vertex;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Role;
import dev.anachron.report.content.Report;
import dev.anachron.report.text.Texts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Turns the table of requests into the lanes of a chart, under a heading for each phase. If there
 * are too many, some are dropped. They are never merged, so that every number is also in the table.
 *
 * @param asked the kind whose latency the scenario is about, or else reads
 * @param omitted what the table has more of, such as {@code phases}
 */
public record VariantRows(
        ComparisonTable table, OperationKind asked, List<Line> lines, List<String> omitted) {
    /** More names do not fit beside a plot. */
    public static final int MOST_LANES = 26;

    private static final int LONGEST_NAME = 32;

    /**
     * The requests of one kind in a row.
     *
     * @param block the phase under which the row is drawn; a control's only row is repeated under
     *     each fault
     */
    public record Line(Phase block, Row row, OperationKind kind) {
        public Row.Requests requests() {
            return row.requests(kind);
        }

        /** {@code 9 % answered}; empty if all were. */
        public String answered() {
            double percent = requests().answeredPercent();
            return percent < 100 ? Row.percent(percent) + " answered" : "";
        }

        /** {@code lease, c1}. */
        public String name() {
            return Texts.joined(
                    ", ",
                    TextWidth.brief(row.setting().variant(), LONGEST_NAME),
                    row.clients(),
                    block.equals(row.phase()) ? "" : "whole run");
        }
    }

    /** All rows, in the order of phases, then kinds. */
    public static VariantRows of(Report report) {
        ComparisonTable table = ResultTables.requestsOrSteps(report).distinct();
        List<Line> lines = new ArrayList<>();
        for (Phase phase : table.phases()) {
            for (OperationKind kind :
                    List.of(OperationKind.READ, OperationKind.WRITE, OperationKind.LOCK)) {
                table.in(phase).stream()
                        .filter(row -> row.requests(kind).count() > 0)
                        .forEach(row -> lines.add(new Line(phase, row, kind)));
            }
        }
        boolean writes = OperationLatency.of(report.summary().subject())
                .filter(latency -> !latency.reads())
                .isPresent();
        return new VariantRows(
                table, writes ? OperationKind.WRITE : OperationKind.READ, lines, List.of());
    }

    public VariantRows reads() {
        return only(line -> line.kind == OperationKind.READ);
    }

    public VariantRows only(Predicate<Line> wanted) {
        return new VariantRows(table, asked, lines.stream().filter(wanted).toList(), omitted);
    }

    /**
     * Drops lines until they fit these lanes: first the time after the faults, then kinds, phases,
     * clients and variants.
     *
     * @param length the length of a line's bar; the kind, phase and clients of the longest are kept
     */
    public VariantRows fitted(int maxLanes, ToDoubleFunction<Line> length) {
        VariantRows rows = this;
        if (lines.stream()
                .anyMatch(line ->
                        !line.block.equals(Phase.AFTER) && length.applyAsDouble(line) > 0)) {
            rows = rows.cut(maxLanes, "phases", line -> !line.block.equals(Phase.AFTER));
        }
        rows = rows.cut(maxLanes, "kinds of requests", line -> line.kind == asked);
        if (rows.laneNames().size() <= maxLanes) {
            return rows;
        }
        Line longest = Collections.max(rows.lines, Comparator.comparingDouble(length));
        rows = rows.cut(maxLanes, "kinds of requests", line -> line.kind == longest.kind)
                .cut(maxLanes, "phases", line -> line.block.equals(longest.block))
                .cut(maxLanes, "clients", line -> line.row.clients().equals(longest.row.clients()));
        List<Line> first = rows.lines.stream().limit(maxLanes - 1L).toList();
        return rows.cut(maxLanes, "variants", first::contains);
    }

    private VariantRows cut(int maxLanes, String what, Predicate<Line> stays) {
        List<Line> kept = only(stays).lines;
        if (laneNames().size() <= maxLanes || kept.isEmpty() || kept.size() == lines.size()) {
            return this;
        }
        Stream<String> more = Stream.concat(omitted.stream(), Stream.of(what));
        return new VariantRows(table, asked, kept, more.distinct().toList());
    }

    /** A sentence for the subtitle; empty if all rows fit. */
    public String note() {
        return omitted.isEmpty() ? "" : "The table has more " + Enumerations.all(omitted) + ".";
    }

    /** {@code read}, or {@code transaction} where those take the place of writes. */
    public String noun(Line line) {
        return line.kind == OperationKind.WRITE ? table.writes() : line.kind.noun();
    }

    /** The phases with a lane for their heading. */
    private List<Phase> phasesWithHeading() {
        return lines.stream()
                .map(Line::block)
                .distinct()
                .filter(phase -> !phase.equals(Phase.ALL))
                .toList();
    }

    public int lane(Line line) {
        return lines.indexOf(line) + phasesWithHeading().indexOf(line.block) + 1;
    }

    private int headingLane(Phase phase) {
        return lane(only(line -> line.block.equals(phase)).lines.getFirst()) - 1;
    }

    private List<String> laneNames() {
        List<String> names = new ArrayList<>(lines.stream().map(Line::name).toList());
        phasesWithHeading()
                .forEach(phase -> names.add(headingLane(phase), table.heading(phase) + ":"));
        return names;
    }

    /**
     * A text beside the lane of a line, which ends with the share of answers if some are missing.
     */
    public Series label(Line line, Role role, String words) {
        return Series.Labels.single(role, lane(line), Texts.joined("; ", words, line.answered()));
    }

    /** A chart with a lane for each line, and a rule above each phase. */
    public Figure figure(String title, String details, Axis.Numbers x, List<Series> marks) {
        List<Series> series = new ArrayList<>(marks);
        for (Phase phase : phasesWithHeading()) {
            int lane = headingLane(phase);
            Series.Link rule =
                    new Series.Link(new Vertex(x.from(), lane), new Vertex(x.to(), lane));
            series.add(new Series.Ways("", Role.MARK, Series.Pen.THIN, List.of(rule)));
            // With a label for every lane, crowded labels stay beside theirs.
            series.add(Series.Labels.single(Role.MARK, lane, ""));
        }
        return new Figure(
                TitleWords.heading("", title, List.of(Texts.joined(" ", details, note())), ""),
                x,
                new Axis.Lanes("", laneNames()),
                series);
    }
}

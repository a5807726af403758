package dev.anachron.picture.view.chart.clock;

import dev.anachron.base.ClockLine;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.view.chart.Chart;
import dev.anachron.picture.view.chart.OverTime;
import dev.anachron.report.Grouping;
import dev.anachron.report.Judged;
import dev.anachron.trace.TraceEvent.ClockChanged;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Draws the errors of clocks over time: a line for each node whose clock was wrong. */
public final class ClockErrorChart extends Chart {
    /** The error of a clock at a true instant; positive if it was ahead. */
    private record Offset(long atNanos, long aheadNanos) {}

    /** The errors of a node's clocks, from the start of the run to its end. */
    private record Clocks(NodeId node, List<Offset> wall, List<Offset> monotonic) {
        Stream<Offset> all() {
            return Stream.concat(wall.stream(), monotonic.stream());
        }

        /** The greatest error. */
        long worst() {
            return all().map(Offset::aheadNanos)
                    .max(Comparator.comparingLong(Math::abs))
                    .orElseThrow();
        }
    }

    public ClockErrorChart() {
        super(
                Section.CLOCKS,
                "clock-error",
                "Believed time less true time",
                "Above zero a node believes that it is later than it is, below zero earlier. A slope is"
                        + " a clock that runs too fast or too slow, a step one that was put wrong or right."
                        + " The wall clock's line is solid; the clock by which timers go is dashed where it"
                        + " shows something else. Nodes without a line have true clocks.");
    }

    @Override
    public boolean applies(Judged judged) {
        return judged.trace().of(ClockChanged.class).findAny().isPresent();
    }

    @Override
    public Figure draw(Judged judged) {
        List<Clocks> wrong = wrongClocks(judged.run());
        LongSummaryStatistics ahead = wrong.stream()
                .flatMap(Clocks::all)
                .mapToLong(Offset::aheadNanos)
                .summaryStatistics();
        long least = Math.min(0, ahead.getMin());
        long most = Math.max(0, ahead.getMax());
        double margin = Math.max(SimTime.toMillis(most - least) * 0.12, 0.001);
        return OverTime.figure(
                judged.run(),
                heading(judged, wrong),
                new Axis.Numbers(
                        "ahead of true time",
                        "ms",
                        Scale.LINEAR,
                        SimTime.toMillis(least) - margin,
                        SimTime.toMillis(most) + margin),
                series(judged.setup().cluster().nodes(), wrong));
    }

    private static List<Clocks> wrongClocks(Run run) {
        var changes =
                new TreeMap<>(Grouping.by(run.trace().of(ClockChanged.class), ClockChanged::node));
        List<Clocks> wrong = new ArrayList<>();
        changes.forEach((node, ofNode) -> wrong.add(new Clocks(
                node,
                corners(ofNode, ClockChanged::wall, run.simulatedNanos()),
                corners(ofNode, ClockChanged::monotonic, run.simulatedNanos()))));
        return wrong;
    }

    /** The corners of the line. The error is 0 before the first change. */
    private static List<Offset> corners(
            List<ClockChanged> changes, Function<ClockChanged, ClockLine> clock, long endNanos) {
        List<Offset> corners = new ArrayList<>();
        ClockLine clockLine = ClockLine.TRUE;
        add(corners, 0, clockLine);
        for (ClockChanged changed : changes) {
            add(corners, changed.atNanos(), clockLine);
            clockLine = clock.apply(changed);
            add(corners, changed.atNanos(), clockLine);
        }
        add(corners, endNanos, clockLine);
        return corners;
    }

    private static void add(List<Offset> corners, long atNanos, ClockLine clockLine) {
        Offset next = new Offset(atNanos, clockLine.errorAt(atNanos));
        if (corners.isEmpty() || !corners.getLast().equals(next)) {
            corners.add(next);
        }
    }

    private static List<Series> series(List<NodeId> nodes, List<Clocks> wrong) {
        List<Series> series = new ArrayList<>();
        for (Clocks clocks : wrong) {
            Role role = Role.numbered(Math.max(0, nodes.indexOf(clocks.node())));
            String name = clocks.node().name();
            series.add(Series.Line.straight(name, role, line(clocks.wall())));
            if (!clocks.monotonic().equals(clocks.wall())) {
                List<Series.Vertex> timers = line(clocks.monotonic());
                series.add(Series.Line.straight(name + ", timers", role, timers).dashedIf(true));
            }
        }
        return series;
    }

    private static List<Series.Vertex> line(List<Offset> corners) {
        return corners.stream()
                .map(offset -> OverTime.at(offset.atNanos(), SimTime.toMillis(offset.aheadNanos())))
                .toList();
    }

    private Figure.Heading heading(Judged judged, List<Clocks> wrong) {
        List<String> parts = wrong.stream().map(ClockErrorChart::words).toList();
        List<String> summary = parts.isEmpty() ? List.of("every clock was true") : parts;
        return summaryHeading(
                judged,
                "How far each wrong clock was ahead of true time",
                summary,
                parts.isEmpty());
    }

    /** {@code n1 up to 3s behind}. */
    private static String words(Clocks clocks) {
        long ahead = clocks.worst();
        String size = SimTime.span(Math.abs(ahead) / 1000 * 1000);
        return clocks.node() + " up to " + size + (ahead < 0 ? " behind" : " ahead");
    }
}

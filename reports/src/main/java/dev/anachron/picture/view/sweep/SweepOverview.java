package dev.anachron.picture.view.sweep;

import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.FigureGrid;
import dev.anachron.picture.figure.Series;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.sweep.Curve;
import dev.anachron.sweep.Estimate;
import dev.anachron.sweep.Factor;
import dev.anachron.sweep.Quantity;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.TableNumbers;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The numbers of a sweep's table against the setting: latency above staleness, and availability below them if there was an outage. */
public final class SweepOverview {
    private static final int LINES_AT_MOST = 6;
    private static final int LANES_AT_MOST = 16;
    private static final double NOTABLE_SHARE_OF_RUN = 0.1;

    private final Summary summary;
    private final List<String> clients;

    /** The names of the lines, or of the lanes if the settings are no numbers. */
    private final List<String> lines;

    /** The names of the series in the order of their colours. */
    private final List<String> colours = new ArrayList<>();

    /** One measure of some clients; the kind is {@code reads}, {@code writes} or empty. */
    private record Source(String clients, String kind, Curve curve) {}

    private SweepOverview(Summary summary) {
        this.summary = summary;
        this.clients = allClients().limit(LINES_AT_MOST).toList();
        this.lines = summary.curves().answer().lines().keySet().stream()
                .limit(
                        summary.variables().axis().isPresent()
                                ? Math.max(1, LINES_AT_MOST / clients.size())
                                : LANES_AT_MOST)
                .toList();
    }

    /** There is no overview of runs without requests. */
    public static Optional<FigureGrid> of(Summary summary, String title) {
        SweepOverview overview = new SweepOverview(summary);
        List<List<Figure>> rows = overview.rows();
        return rows.isEmpty()
                ? Optional.empty()
                : Optional.of(new FigureGrid(title, overview.omitted(), rows));
    }

    private Stream<String> allClients() {
        return summary.tallies().stream().flatMap(one -> one.clients().stream()).distinct();
    }

    private String omitted() {
        boolean whole = lines.size() == summary.curves().answer().lines().size()
                && clients.size() == allClients().count();
        return whole
                ? unequalWindows()
                : "Only the first settings and clients are drawn; the table has the others.";
    }

    private String unequalWindows() {
        DoubleSummaryStatistics starts = SweepAxes.finite(summary.tallies().stream()
                .mapToDouble(one ->
                        one.tableMean(TableNumbers.FROM) / one.tableMean(TableNumbers.UNTIL)));
        return starts.getMax() - starts.getMin() > NOTABLE_SHARE_OF_RUN
                ? "The settings were measured over different parts of their runs; see the table."
                : "";
    }

    private List<List<Figure>> rows() {
        List<List<Figure>> rows = new ArrayList<>();
        if (!latencies("p50").isEmpty()) {
            rows.add(List.of(
                    figure("median latency", latencies("p50")),
                    figure("p99 latency", latencies("p99"))));
        }
        List<Figure> consistency = new ArrayList<>();
        if (!sources("stale-share", "reads").isEmpty()) {
            consistency.add(figure("stale reads", sources("stale-share", "reads")));
            consistency.add(figure("oldest read", sources("staleness.max", "reads")));
        }
        Curve lost = summary.curves().ofTable("lost-writes", "");
        if (lost.means().getMax() > 0) {
            consistency.add(figure("lost writes", List.of(new Source("", "", lost))));
        }
        if (!consistency.isEmpty()) {
            rows.add(consistency);
        }
        Curve outage = summary.curves().ofTable("unavailable-for", "");
        if (outage.means().getMax() > 0) {
            rows.add(List.of(
                    figure(
                            "availability",
                            List.of(new Source(
                                    "", "", summary.curves().ofTable("availability", "")))),
                    figure("longest outage", List.of(new Source("", "", outage)))));
        }
        return rows;
    }

    private List<Source> latencies(String percentile) {
        return Stream.concat(
                        sources("latency.read." + percentile, "reads").stream(),
                        sources("latency.write." + percentile, "writes").stream())
                .toList();
    }

    private List<Source> sources(String measure, String kind) {
        return clients.stream()
                .map(name -> new Source(name, kind, summary.curves().ofTable(measure, name)))
                .filter(one -> one.curve.estimates().stream()
                        .anyMatch(estimate -> estimate.measured() > 0))
                .toList();
    }

    private Figure figure(String title, List<Source> sources) {
        Quantity quantity = sources.isEmpty()
                ? Quantity.of("staleness.max")
                : sources.get(0).curve.quantity();
        Axis.Numbers results = SweepAxes.linear(
                quantity,
                sources.stream()
                        .flatMap(source ->
                                lines.stream().flatMap(line -> estimates(source, line).stream()))
                        .toList());
        Figure.Heading heading = new Figure.Heading(
                title + (results.unit().isEmpty() ? "" : " (" + results.unit() + ")"),
                "",
                title,
                "");
        SweepMarks marks = new SweepMarks(false);
        Optional<Factor> axis = summary.variables().axis();
        for (int i = 0; i < sources.size(); i++) {
            Source source = sources.get(i);
            if (axis.isPresent()) {
                lines.forEach(line -> addLine(source, line, axis.get(), results, marks));
            } else {
                addDots(source, 0.7 * ((i + 0.5) / sources.size() - 0.5), results, marks);
            }
        }
        return axis.isPresent()
                ? new Figure(
                        heading, SweepAxes.of(axis.get(), results.scale()), results, marks.all())
                : new Figure(heading, results, new Axis.Lanes("", lines), marks.all());
    }

    /** Among several lines, reads and writes share a colour, and the line of writes has gaps. */
    private void addLine(
            Source source, String line, Factor axis, Axis.Numbers results, SweepMarks marks) {
        boolean writes = source.kind.equals("writes");
        String owner = joined(line, source.clients);
        String name = owner.isEmpty() ? source.kind : owner;
        CurveChart.line(
                owner.isEmpty() ? name : "",
                colour(name),
                writes,
                estimates(source, line),
                axis,
                results,
                marks);
        if (!owner.isEmpty()) {
            marks.add(new Series.Points(owner, colour(name), Shape.CIRCLE, List.of()));
            marks.add(new Series.Line(source.kind, Role.PLAIN, false, writes, List.of()));
        }
    }

    private void addDots(Source source, double offset, Axis.Numbers results, SweepMarks marks) {
        String name = (source.clients + " " + source.kind).strip();
        marks.add(new Series.Points(name, colour(name), Shape.CIRCLE, List.of()));
        for (int lane = 0; lane < lines.size(); lane++) {
            CurveChart.interval(
                    estimates(source, lines.get(lane)).get(0),
                    colour(name),
                    lane + offset,
                    results,
                    marks);
        }
    }

    private Role colour(String name) {
        if (name.isEmpty()) {
            return Role.PLAIN;
        } else if (!colours.contains(name)) {
            colours.add(name);
        }
        return Role.numbered(colours.indexOf(name));
    }

    private static List<Estimate> estimates(Source source, String line) {
        return Objects.requireNonNull(source.curve.lines().get(line));
    }

    private static String joined(String line, String clients) {
        return line + (line.isEmpty() || clients.isEmpty() ? "" : ", ") + clients;
    }
}

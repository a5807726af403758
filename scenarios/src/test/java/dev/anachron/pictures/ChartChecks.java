package dev.anachron.pictures;

import dev.anachron.check.requests.OperationKind;
import dev.anachron.comparison.Amount;
import dev.anachron.comparison.ResultTables;
import dev.anachron.comparison.Row;
import dev.anachron.page.PageView;
import dev.anachron.page.VariantView;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Overview;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Text;
import dev.anachron.report.content.Report;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds texts of charts that are cut or overlap, small plots, and numbers that the tables do not
 * have.
 */
final class ChartChecks {
    private static final Pattern MISSING = Pattern.compile(
            "(?:([^:;]+): )?([\\d,]+) of ([\\d,]+) (?:unanswered|refused|aborted)(?:, ([\\d,]+) )?");
    private static final Pattern ANSWERED = Pattern.compile("([\\d,]+) answered");
    private static final Pattern STALE =
            Pattern.compile("(?:([^:;]+): )?([\\d,]+) of ([\\d,]+) stale(?:, up to ([^,;]+))?");

    private final List<String> wrong = new ArrayList<>();

    private ChartChecks() {}

    static List<String> of(Report report) {
        ChartChecks checks = new ChartChecks();
        PageView page = PageView.of(report);
        Stream.concat(
                        page.pictures().stream(),
                        page.variants().stream().map(VariantView::charts).flatMap(List::stream))
                .forEach(chart -> checks.texts(chart.name(), chart.figure().drawing("run")));
        Overview overview = page.overview();
        if (!overview.columns().isEmpty()) {
            Drawing slide = overview.drawing("run");
            checks.texts("overview", slide);
            checks.texts("overview in the page", overview.wide());
            overview.stacked().forEach(column -> checks.texts("overview on a phone", column));
            checks.share(slide, overview.columns().size());
            overview.columns().forEach(column -> checks.numbers(report, column));
        }
        return checks.wrong.stream().distinct().toList();
    }

    private static Stream<Mark.Plot> plots(Drawing drawing) {
        return drawing.marks().stream()
                .filter(Mark.Plot.class::isInstance)
                .map(Mark.Plot.class::cast);
    }

    private void share(Drawing slide, int columns) {
        double height = plots(slide).mapToDouble(plot -> plot.area().height()).sum() / columns;
        if (height < 0.6 * slide.height() || slide.width() * 9 != slide.height() * 16) {
            wrong.add("overview: plots have " + height + " of " + slide.height());
        }
    }

    private void texts(String chart, Drawing drawing) {
        drawing.omitted().forEach(words -> wrong.add(chart + ": no place for " + words));
        List<Text> texts = Stream.concat(
                        drawing.texts().stream(), plots(drawing).flatMap(ChartChecks::ticks))
                .filter(text -> !text.words().isEmpty())
                .toList();
        for (int i = 0; i < texts.size(); i++) {
            Text text = texts.get(i);
            Box box = text.box().grown(0, -0.5);
            if (text.words().endsWith("…") || box.x() < 0 || box.right() > drawing.width() + 0.1) {
                wrong.add(chart + ": cut: " + text.words());
            }
            texts.subList(0, i).stream()
                    .filter(other -> other.box().overlaps(box))
                    .forEach(other ->
                            wrong.add(chart + ": " + text.words() + " overlaps " + other.words()));
        }
    }

    private static Stream<Text> ticks(Mark.Plot plot) {
        Box area = plot.area();
        return Stream.concat(
                plot.xTicks().stream()
                        .map(tick -> tick(tick, tick.at(), area.bottom() + 20, Anchor.MIDDLE)),
                plot.yTicks().stream()
                        .map(tick -> tick(tick, area.x() - 9, tick.at() + 5, Anchor.END)));
    }

    private static Text tick(Mark.Plot.Tick tick, double x, double y, Anchor anchor) {
        return new Text(tick.label(), new Position(x, y), anchor, Mark.Plot.TICK);
    }

    /** A caption is about the whole run, so it must have the sums of the rows of all phases. */
    private void numbers(Report report, Overview.Column column) {
        List<String> names = List.of(column.name().split(", ", -1));
        List<Row> rows = ResultTables.of(report).requests().rows().stream()
                .filter(row -> report.variants().size() > 1
                        ? row.setting().variant().equals(column.name())
                        : column.name().isEmpty() || names.contains(row.clients()))
                .toList();
        boolean plain = column.figures().stream()
                .noneMatch(band -> band.y().label().startsWith("transaction"));
        // A short script has a table of its steps, and the table counts transactions as writes.
        for (Figure band : rows.isEmpty() ? List.<Figure>of() : column.figures()) {
            String caption = band.title().replace('\u00a0', ' ');
            for (OperationKind kind : OperationKind.values()) {
                if (band.y().label().equals(kind.noun() + " latency")
                        && (plain || column.figures().size() == 1)) {
                    requests(caption, kind, rows);
                }
            }
            staleness(caption, rows);
        }
    }

    /** A caption may name the only part of a row that sent such requests. */
    private static List<Row> named(Matcher found, List<Row> rows) {
        String name = found.group(1) == null ? "" : found.group(1).strip();
        List<Row> own = rows.stream().filter(row -> row.clients().equals(name)).toList();
        return own.isEmpty() ? rows : own;
    }

    private void requests(String caption, OperationKind kind, List<Row> rows) {
        for (Matcher found = MISSING.matcher(caption); found.find(); ) {
            List<Row> own = named(found, rows);
            long missing =
                    number(found.group(2)) + (found.group(4) == null ? 0 : number(found.group(4)));
            expect(caption, number(found.group(3)), sent(own, kind));
            expect(caption, missing, sent(own, kind) - answered(own, kind));
        }
        for (Matcher found = ANSWERED.matcher(caption); found.find(); ) {
            expect(caption, number(found.group(1)), sent(rows, kind));
            expect(caption, number(found.group(1)), answered(rows, kind));
        }
    }

    private void staleness(String caption, List<Row> rows) {
        for (Matcher found = STALE.matcher(caption); found.find(); ) {
            List<Row> own = named(found, rows);
            double most = own.stream()
                    .filter(row -> row.stale().any())
                    .mapToDouble(row -> row.stale().maxMillis())
                    .max()
                    .orElse(Double.NaN);
            String printed = found.group(4) == null ? "" : found.group(4);
            expect(caption, printed, Amount.millis(most, false).text());
            if (number(found.group(3)) == answered(own, OperationKind.READ)) {
                double stale = own.stream()
                        .filter(row -> row.stale().any())
                        .mapToDouble(row -> answered(List.of(row), OperationKind.READ)
                                * row.stale().percent()
                                / 100)
                        .sum();
                expect(caption, number(found.group(2)), Math.round(stale));
            }
        }
    }

    private static long sent(List<Row> rows, OperationKind kind) {
        return rows.stream().mapToLong(row -> row.requests(kind).count()).sum();
    }

    private static long answered(List<Row> rows, OperationKind kind) {
        return rows.stream()
                .map(row -> row.requests(kind))
                .mapToLong(some -> Math.round(some.count() * some.answeredPercent() / 100))
                .sum();
    }

    private static long number(String grouped) {
        return Long.parseLong(grouped.replace(",", ""));
    }

    private void expect(String caption, Object printed, Object inTable) {
        if (!printed.equals(inTable)) {
            wrong.add("overview: " + caption + " has " + printed + ", the table " + inTable);
        }
    }
}

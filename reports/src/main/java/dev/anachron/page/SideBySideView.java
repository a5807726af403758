package dev.anachron.page;

import dev.anachron.page.VariantView.Picture;
import dev.anachron.picture.figure.Aligned;
import dev.anachron.picture.figure.Figure;
import dev.anachron.report.Grouping;
import dev.anachron.report.text.Texts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The data of the page that compares several stored results, with a column for each variant of each
 * result.
 *
 * @param title the subject
 * @param results the sources of the columns
 * @param verdicts a row per promise; those with different verdicts come first
 * @param numbers a row per measure; those with different values come first
 * @param charts a row per kind of chart, with equal axes
 * @param partings the first differences of runs with a common beginning
 */
public record SideBySideView(
        String title,
        List<Result> results,
        List<Column> columns,
        List<Row<Badge>> verdicts,
        List<Row<String>> numbers,
        List<Charts> charts,
        List<Parting> partings) {
    /** A result with the letter that names it. */
    public record Result(String letter, PageView page) {}

    /** A variant of a result. */
    public record Column(String anchor, String name, VariantView variant) {}

    /** The values of all columns for one thing. */
    public record Row<T>(String name, String meaning, List<T> cells) {
        /** Whether the values differ. */
        public boolean differs() {
            return cells.stream().distinct().count() > 1;
        }
    }

    /** A row holds one kind of chart for all columns that have it. */
    public record Charts(Picture first, List<Cell> cells) {}

    /**
     * The chart of a column.
     *
     * @param place makes the chart's ids differ from the ids in other columns
     */
    public record Cell(String place, String column, Picture picture) {}

    /**
     * The first difference of two runs.
     *
     * @param first the column of one run
     * @param second the column of the other
     * @param settings the differences of their scenarios, one per line
     * @param atSeconds the time; NaN if they do not differ
     * @param told the time in words, and the continuation of each run, one line each
     */
    public record Parting(
            String first,
            String second,
            List<String> settings,
            double atSeconds,
            List<String> told) {}

    /** Whether a timeline has a mark of this class. */
    public boolean shows(String mark) {
        return results.stream().anyMatch(result -> result.page().shows(mark));
    }

    /** The rows with different values, or those with equal ones. */
    public static <T> List<Row<T>> rows(List<Row<T>> rows, boolean apart) {
        return rows.stream().filter(row -> row.differs() == apart).toList();
    }

    /** Puts all pages on one page, in order. */
    public static SideBySideView of(List<PageView> pages, List<Parting> partings) {
        List<Result> results = new ArrayList<>();
        List<Column> columns = new ArrayList<>();
        for (PageView page : pages) {
            int number = results.size();
            results.add(new Result(letter(number), page));
            for (VariantView variant : page.variants()) {
                String name = name(pages.size(), number, variant.row().name());
                columns.add(new Column("column-" + (columns.size() + 1), name, variant));
            }
        }
        return new SideBySideView(
                title(pages),
                results,
                columns,
                verdicts(columns),
                numbers(columns),
                charts(columns, partings),
                partings);
    }

    /**
     * The name of a column: that of its variant, with the letter of its result if there are
     * several.
     *
     * @param result the number of the result, from 0
     */
    public static String name(int results, int result, String variant) {
        return results == 1 ? variant : letter(result) + " · " + variant;
    }

    /** A, B, …, Z, A2, B2, … */
    private static String letter(int number) {
        String letter = Character.toString((char) ('A' + number % 26));
        return number < 26 ? letter : letter + (number / 26 + 1);
    }

    private static String title(List<PageView> pages) {
        List<String> questions =
                pages.stream().map(PageView::question).distinct().toList();
        return questions.size() == 1
                ? questions.getFirst()
                : pages.size() + " results side by side";
    }

    private static List<Row<Badge>> verdicts(List<Column> columns) {
        return rows(
                columns,
                Badge.open("not checked"),
                variant -> variant.verdicts().stream()
                        .map(verdict ->
                                new Entry<>(verdict.name(), verdict.promise(), verdict.badge())));
    }

    private static List<Row<String>> numbers(List<Column> columns) {
        return rows(
                columns,
                Texts.NOTHING,
                variant -> variant.measures().stream()
                        .map(measure ->
                                new Entry<>(measure.name(), measure.summary(), measure.value())));
    }

    /** A verdict or a number of one variant. */
    private record Entry<T>(String name, String meaning, T cell) {}

    /** @param missing the cell of a variant that lacks an entry */
    private static <T> List<Row<T>> rows(
            List<Column> columns, T missing, Function<VariantView, Stream<Entry<T>>> entries) {
        Map<String, Row<T>> rows = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            for (Entry<T> entry : entries.apply(columns.get(i).variant()).toList()) {
                List<T> cells = new ArrayList<>(Collections.nCopies(columns.size(), missing));
                rows.computeIfAbsent(entry.name, name -> new Row<>(name, entry.meaning, cells))
                        .cells
                        .set(i, entry.cell);
            }
        }
        return List.copyOf(rows.values());
    }

    private static List<Charts> charts(List<Column> columns, List<Parting> partings) {
        Stream<Cell> all = columns.stream()
                .flatMap(column -> column.variant().charts().stream()
                        .map(picture -> new Cell(column.anchor(), column.name(), picture)));
        return Grouping.by(all, cell -> cell.picture().name()).values().stream()
                .map(cells -> new Charts(cells.getFirst().picture(), aligned(cells, partings)))
                .toList();
    }

    private static List<Cell> aligned(List<Cell> cells, List<Parting> partings) {
        List<Figure> figures =
                Aligned.of(cells.stream().map(cell -> cell.picture().figure()).toList());
        List<Cell> aligned = new ArrayList<>();
        for (Cell cell : cells) {
            Figure figure = marked(figures.get(aligned.size()), cell.column(), partings);
            aligned.add(new Cell(cell.place(), cell.column(), cell.picture().of(figure)));
        }
        return aligned;
    }

    /** Marks the first difference between this run and the compared one in charts over time. */
    private static Figure marked(Figure figure, String column, List<Parting> partings) {
        if (!figure.x().isTime()) {
            return figure;
        }
        List<Figure.Guide> all = new ArrayList<>(figure.guides());
        partings.stream()
                .filter(parting -> parting.second().equals(column))
                .filter(parting -> !Double.isNaN(parting.atSeconds()))
                .map(parting -> new Figure.Guide(
                        parting.atSeconds(), "first differs from " + parting.first()))
                .forEach(all::add);
        return new Figure(
                figure.heading(), figure.x(), figure.y(), figure.series(), figure.bands(), all);
    }
}

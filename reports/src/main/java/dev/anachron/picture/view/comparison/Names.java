package dev.anachron.picture.view.comparison;

import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.Phase;
import dev.anachron.comparison.RequestColumn;
import dev.anachron.comparison.Row;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.report.Grouping;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lays out and draws the names left of a dot plot's panels (varied values, variant and clients), and makes the {@link Band} for each row. */
final class Names {
    private static final double GAP = 10;

    /** @param width without the gap after it */
    private record Column(String heading, Function<Row, String> name, double width) {}

    private final ComparisonTable table;
    private final List<String> clients;
    private final TextStyle look;
    private final boolean squeezed;
    private final List<Column> columns = new ArrayList<>();

    /** @param room if the names need more, the longest wrap */
    Names(ComparisonTable table, Notes notes, TextStyle look, double room) {
        this.table = table;
        this.look = look;
        clients = table.clients();
        IntStream.range(0, table.varied().size())
                .forEach(i -> add(
                        table.varied().get(i),
                        row -> row.setting().values().get(i)
                                + (table.namesVariants()
                                                || i + 1 < table.varied().size()
                                        ? ""
                                        : notes.signs(row))));
        if (table.namesVariants()) {
            add("", row -> row.setting().variant() + notes.signs(row));
        }
        if (!clients.equals(List.of(""))) {
            add("", row -> row.clients().isEmpty() ? "all" : row.clients());
        }
        squeezed = width() > room;
        for (double most = room; width() > room && most > look.size(); most--) {
            double limit = most;
            columns.replaceAll(column ->
                    new Column(column.heading, column.name, Math.min(limit, column.width)));
        }
    }

    private void add(String heading, Function<Row, String> name) {
        Stream<String> words = Stream.of(heading.split(" ", -1));
        double widest = look.widest(Stream.concat(words, table.rows().stream().map(name)));
        columns.add(new Column(heading, name, widest));
    }

    boolean areSqueezed() {
        return squeezed;
    }

    double width() {
        return columns.stream().mapToDouble(column -> column.width + GAP).sum();
    }

    /** A band for each row that has a number in these columns. */
    List<Band> bands(List<RequestColumn> shown) {
        List<Band> bands = new ArrayList<>();
        for (Phase phase : table.phases()) {
            Grouping.by(table.in(phase).stream(), row -> row.setting().values()).values().stream()
                    .flatMap(List::stream)
                    .filter(row -> shown.stream().anyMatch(column -> column.hasCells(List.of(row))))
                    .forEach(row -> bands.add(band(phase, row)));
        }
        return bands;
    }

    private Band band(Phase phase, Row row) {
        List<String> names =
                columns.stream().map(column -> column.name.apply(row)).toList();
        int lines = IntStream.range(0, names.size())
                .map(i -> lines(names.get(i), i))
                .max()
                .orElse(1);
        return new Band(phase, row, names, lines * Frame.line(look) + 1);
    }

    private int lines(String name, int column) {
        return TextWidth.wrapped(name, look, columns.get(column).width).size();
    }

    /** The colour of a row's dots, and of its clients' name. */
    Role colour(Row row) {
        return Role.OF_GROUPS.get(
                clients.size() <= Role.OF_GROUPS.size() ? clients.indexOf(row.clients()) : 0);
    }

    /** Writes the headings of the columns, and returns their lower end. */
    double drawHeadings(Canvas canvas, double top) {
        double bottom = top;
        for (int i = 0; i < columns.size(); i++) {
            bottom = Math.max(
                    bottom,
                    write(canvas, columns.get(i).heading, TextStyle.muted(look.size()), i, top));
        }
        return bottom;
    }

    /** @param from the first column to write */
    void draw(Canvas canvas, Band band, int from, double middle) {
        for (int i = from; i < columns.size(); i++) {
            String name = band.names().get(i);
            boolean ofClients = clients.size() > 1 && i == columns.size() - 1;
            TextStyle lettering =
                    ofClients ? TextStyle.of(look.size(), false, colour(band.row())) : look;
            write(canvas, name, lettering, i, middle - lines(name, i) * Frame.line(look) / 2);
        }
    }

    private double write(Canvas canvas, String words, TextStyle lettering, int column, double top) {
        double x = Frame.MARGIN
                + columns.stream()
                        .limit(column)
                        .mapToDouble(left -> left.width + GAP)
                        .sum();
        return Frame.write(canvas, words, lettering, x, top, columns.get(column).width);
    }
}

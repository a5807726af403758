package dev.anachron.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A finished table for the terminal or the page: rows of texts under headings. A first cell is
 * empty if it equals the one above.
 *
 * @param texts the number of leading columns that say what a row is about
 */
public record Table(List<String> headings, List<List<String>> rows, int texts, Marks marks) {
    public Table {
        if (marks.kinds.size() != headings.size()
                || marks.harm.size() < rows.size()
                || rows.stream().anyMatch(row -> row.size() > headings.size())) {
            throw new IllegalArgumentException("the marks do not cover the table");
        }
    }

    /** What a column holds. */
    public enum Kind {
        /** The titles of blocks of rows. */
        SECTION,
        WORDS,
        NUMBER
    }

    public record Column(String heading, Kind kind) {
        public static Column words(String heading) {
            return new Column(heading, Kind.WORDS);
        }

        public static Column number(String heading) {
            return new Column(heading, Kind.NUMBER);
        }
    }

    /**
     * @param harm whether the cell shows stale reads, lost writes or a broken promise, and so
     *     should catch the eye
     */
    public record Cell(String text, boolean harm) {
        public static final Cell EMPTY = of("");

        public static Cell of(String text) {
            return new Cell(text, false);
        }
    }

    /**
     * How to typeset a table.
     *
     * @param harm for each row, the columns that show harm
     */
    public record Marks(List<Kind> kinds, List<List<Integer>> harm) {}

    /**
     * The table without the columns that are empty in every row, and with each first cell only once
     * in a run of rows.
     */
    public static Table of(List<Column> columns, List<List<Cell>> rows) {
        List<Integer> usedColumns = IntStream.range(0, columns.size())
                .boxed()
                .filter(i -> rows.stream().anyMatch(row -> !row.get(i).text().isEmpty()))
                .toList();
        List<List<String>> textRows = new ArrayList<>();
        List<List<Integer>> harm = new ArrayList<>();
        Cell before = Cell.EMPTY;
        for (List<Cell> row : rows) {
            boolean repeated = row.getFirst().equals(before);
            textRows.add(usedColumns.stream()
                    .map(i -> i == 0 && repeated ? "" : row.get(i).text())
                    .toList());
            harm.add(usedColumns.stream()
                    .filter(i -> row.get(i).harm())
                    .map(usedColumns::indexOf)
                    .toList());
            before = row.getFirst();
        }
        List<Kind> kinds = usedColumns.stream().map(i -> columns.get(i).kind()).toList();
        int texts = IntStream.range(0, kinds.size())
                .filter(i -> kinds.get(i) == Kind.NUMBER)
                .findFirst()
                .orElse(kinds.size());
        return new Table(
                usedColumns.stream().map(i -> columns.get(i).heading()).toList(),
                textRows,
                texts,
                new Marks(kinds, harm));
    }

    /** A table of words alone. */
    public static Table ofWords(List<List<Cell>> rows, String... headings) {
        return of(Stream.of(headings).map(Column::words).toList(), rows);
    }

    /**
     * Blanks each leading cell that, like all to its left, repeats the row above. The last of the
     * {@code texts} columns is never blanked.
     */
    Table withoutRepeats() {
        List<List<String>> textRows = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            List<String> row = new ArrayList<>(rows.get(i));
            for (int column = 0; i > 0 && column < texts - 1; column++) {
                if (!row.get(column).isEmpty()
                        && (kind(column) == Kind.SECTION
                                || !row.get(column).equals(rows.get(i - 1).get(column)))) {
                    break;
                }
                row.set(column, "");
            }
            textRows.add(row);
        }
        return new Table(headings, textRows, texts, marks);
    }

    public Kind kind(int column) {
        return marks.kinds.get(column);
    }

    public boolean showsHarm(int row, int column) {
        return marks.harm.get(row).contains(column);
    }
}

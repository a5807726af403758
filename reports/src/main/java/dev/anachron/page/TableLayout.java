package dev.anachron.page;

import dev.anachron.answer.Room;
import dev.anachron.answer.Table;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides how a page typesets a table so that it fits a phone without a script, by estimating the
 * widths of its columns.
 *
 * @param names the number of leading columns that name a setting
 * @param ifTooWide the form of a table that is too wide even without those columns
 */
public record TableLayout(Table table, int names, Phone ifTooWide) {
    /** About this many characters fit across a phone, with one for the gap after each column. */
    private static final int PHONE_CHARACTERS = 50;

    /** Sentences are hard to read in a column of fewer characters. */
    private static final int TEXT_CHARACTERS = 9;

    /**
     * The room for a page's tables. A table with phases is split into reads and writes if a phone
     * would need a label on each cell.
     */
    public static final Room ROOM = new Room(
            false,
            Room.PAGE.rows(),
            table -> new TableLayout(table, 1, Phone.LABELLED).staysWhole());

    /** The forms of a table on a phone, the widest first. */
    public enum Phone {
        COLUMNS("columns"),
        /** The first names have a line of their own. */
        NAMES_ABOVE("names-above"),
        /** Each cell also has its own label, so that rows can wrap. */
        LABELLED("names-above labelled"),
        /** The numbers scroll beneath the names, so that many rows can be compared. */
        SCROLLING("names-above scrolling");

        private final String style;

        Phone(String style) {
            this.style = style;
        }

        public String style() {
            return style;
        }
    }

    /** The titles of sections are rows above their blocks, and take no column. */
    public int firstColumn() {
        return Collections.frequency(table.marks().kinds(), Table.Kind.SECTION);
    }

    private boolean staysWhole() {
        return firstColumn() == 0 || onPhone() != Phone.LABELLED;
    }

    public Phone onPhone() {
        return fitsFrom(0) ? Phone.COLUMNS : fitsFrom(names) ? Phone.NAMES_ABOVE : ifTooWide;
    }

    /** The columns whose cells stand above their row on a phone: as few as make the rest fit. */
    public List<Integer> above() {
        return IntStream.range(0, names)
                .takeWhile(moved -> !fitsFrom(moved))
                .mapToObj(moved -> firstColumn() + moved)
                .toList();
    }

    /** The classes of a column's cells. */
    public String style(int column) {
        return table.kind(column) == Table.Kind.NUMBER ? "n" : "text";
    }

    private boolean fitsFrom(int skipped) {
        IntStream columns =
                IntStream.range(firstColumn() + skipped, table.headings().size());
        return columns.map(column -> leastWidth(column) + 1).sum() <= PHONE_CHARACTERS;
    }

    /** Headings and words wrap, but numbers do not. */
    private int leastWidth(int column) {
        int unbroken = table.kind(column) == Table.Kind.NUMBER ? PHONE_CHARACTERS : TEXT_CHARACTERS;
        return table.rows().stream()
                .map(row -> row.get(column))
                .mapToInt(cell -> Math.max(longestWord(cell), Math.min(cell.length(), unbroken)))
                .reduce(longestWord(table.headings().get(column)), Math::max);
    }

    private static int longestWord(String text) {
        return Stream.of(text.split(" ", -1)).mapToInt(String::length).max().orElse(0);
    }
}

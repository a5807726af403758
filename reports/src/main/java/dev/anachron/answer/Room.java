package dev.anachron.answer;

import java.util.function.Predicate;

/**
 * How much space the tables of a result may take, in the page or in a terminal.
 *
 * @param brief whether columns that say nothing are left out, and rows that are alike are printed
 *     once
 * @param rows the greatest number of rows in a table
 * @param fits whether a table has room for all its columns
 */
public record Room(boolean brief, int rows, Predicate<Table> fits) {
    /** Further rows would make a page slow to open. */
    public static final Room PAGE = new Room(false, 2000, _ -> true);

    private static final int ROWS_OF_SCREEN = 60;

    public static Room ofTerminal(boolean details, Predicate<Table> fits) {
        return new Room(!details, details ? Integer.MAX_VALUE : ROWS_OF_SCREEN, fits);
    }
}

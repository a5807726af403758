package dev.anachron.check;

/** How a search for an order ended. */
public enum SearchResult {
    /** An order was found. */
    FITS,
    /** There is no such order. */
    NONE,
    /** The budget was used up first. */
    OPEN
}

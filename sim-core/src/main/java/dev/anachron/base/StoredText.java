package dev.anachron.base;

/**
 * Gives the text of an object for stored files and hashes, which no release may change. It equals
 * {@link Described#text}, except that siblings (concurrent values) are written {@code 2 + 1}, not
 * {@code 2 | 1}.
 */
public final class StoredText {
    private StoredText() {}

    public static String of(Described described) {
        String text = described.text();
        // Nearly all events of a trace have no siblings, and are not worded twice.
        return text.indexOf('|') < 0 || !DescriptionSearch.holdsSiblings(described)
                ? text
                : Wording.stored(described);
    }
}

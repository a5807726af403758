package dev.anachron.base;

/**
 * Gives the text of an object for pages and pictures. It equals {@link Described#text}, except that
 * it names a client {@code c} in place of its connection {@code c~2}.
 */
public final class ShownText {
    private ShownText() {}

    public static String of(Described described) {
        String text = described.text();
        // Most messages name no connection, and are not worded twice.
        return NodeId.mayNameConnection(text) ? Wording.of(described, null) : text;
    }
}

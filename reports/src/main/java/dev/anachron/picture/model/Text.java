package dev.anachron.picture.model;

/**
 * A line of text.
 *
 * @param at the anchor's position on the base line
 * @param rest follows the words in another look, wherever they end in the reader's font
 */
public record Text(String words, Position at, Anchor anchor, TextStyle lettering, Rest rest) {
    /** The part of a text's size above its base line. */
    private static final double ASCENT = 0.78;

    /** The second part of a text. */
    public record Rest(String words, TextStyle lettering) {
        /** The space between both parts. */
        public static final double GAP = 8;

        public static final Rest NONE = new Rest("", TextStyle.muted(1));
    }

    public Text(String words, Position at, Anchor anchor, TextStyle lettering) {
        this(words, at, anchor, lettering, Rest.NONE);
    }

    /** The box that the text covers, with its rest. */
    public Box box() {
        double width = lettering.width(words)
                + (rest.words.isEmpty() ? 0 : Rest.GAP + rest.lettering.width(rest.words));
        return new Box(
                at.x() - anchor.before(width),
                at.y() - ASCENT * lettering.size(),
                width,
                lettering.size());
    }

    public Text moved(double right, double down) {
        return new Text(
                words, new Position(at.x() + right, at.y() + down), anchor, lettering, rest);
    }

    public Text scaled(double scale) {
        TextStyle look =
                new TextStyle(lettering.size() * scale, lettering.bold(), lettering.style());
        return new Text(words, new Position(at.x() * scale, at.y() * scale), anchor, look, rest);
    }

    public Text saying(String other) {
        return new Text(other, at, anchor, lettering, rest);
    }
}

package dev.anachron.picture.label;

import java.util.List;

/**
 * A text that is still to be placed.
 *
 * @param anchor the part of it that should be at x: {@code start}, {@code middle} or {@code end}
 * @param y its base line
 * @param wordings the best one first, then shorter ones
 * @param rest follows it in another look
 */
public record Label(
        Lettering lettering,
        String anchor,
        double x,
        double y,
        List<String> wordings,
        Reach reach,
        Rest rest) {
    /** The space before the rest. */
    public static final double GAP = 8;

    /** How far a text may move, sideways and up or down, and the edges between which it stays. */
    public record Reach(double x, double y, double left, double right) {
        public static final Reach NONE = sideways(0);

        /** For the text of an arrow or a mark, which must stay near it. */
        public static final Reach NEARBY = nearby(0, Double.MAX_VALUE);

        public static Reach sideways(double distance) {
            return new Reach(Math.max(0, distance), 0, 0, Double.MAX_VALUE);
        }

        public static Reach nearby(double left, double right) {
            return new Reach(144, 48, left, right);
        }

        boolean floats() {
            return y > 0;
        }
    }

    public record Rest(Lettering lettering, String words) {
        public static final Rest NONE = new Rest(Lettering.SMALL, "");
    }

    double width(String words) {
        return lettering.width(words)
                + (rest.words.isEmpty() ? 0 : GAP + rest.lettering.width(rest.words));
    }

    /** The distance from its left edge to its anchor. */
    double before(double width) {
        return anchor.equals("start") ? 0 : anchor.equals("middle") ? width / 2 : width;
    }
}

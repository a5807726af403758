package dev.anachron.picture.layout;

import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Text;
import dev.anachron.picture.model.TextStyle;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A text that is still to be placed.
 *
 * @param text the text at its best place
 * @param shorter shorter wordings to try if the text does not fit; an empty one allows leaving the
 *     text out
 * @param lead the line that connects the text with its mark if they are apart; null for none
 */
public record Label(
        Text text,
        List<String> shorter,
        Reach reach,
        @Nullable Lead lead) {
    /** How far a text may move, sideways and up or down, and the area within which it stays. */
    public record Reach(double x, double y, Box within) {
        private static final Box ANYWHERE = new Box(0, 0, 1e9, 1e9);

        public static final Reach NONE = sideways(0);

        /** For the text of an arrow or a mark, which must stay near it. */
        public static final Reach NEARBY = nearby(0, ANYWHERE.right());

        public static Reach sideways(double distance) {
            return new Reach(Math.max(0, distance), 0, ANYWHERE);
        }

        public static Reach nearby(double left, double right) {
            return new Reach(144, 48, new Box(left, 0, right - left, ANYWHERE.height()));
        }

        boolean floats() {
            return y > 0;
        }
    }

    /** A thin line from a mark. */
    public record Lead(Position from, Style style) {}

    /** A text that does not move. */
    public static Label fixed(Text text) {
        return new Label(text, List.of(), Reach.NONE, null);
    }

    /** The name of a mark: beside it if there is room, or else further away with a line to it. */
    public static Label naming(
            Position mark, String words, TextStyle lettering, Style line, Box within) {
        Text text = new Text(
                words,
                new Position(mark.x(), mark.y() + lettering.size() / 3),
                Anchor.START,
                lettering);
        return new Label(
                text,
                List.of(),
                new Reach(lettering.width(words) + 160, 300, within),
                new Lead(mark, line));
    }
}

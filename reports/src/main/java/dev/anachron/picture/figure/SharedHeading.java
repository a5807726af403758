package dev.anachron.picture.figure;

import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.report.SetUpLine;

import java.util.Collection;

/** Writes one title and one legend above several figures. */
record SharedHeading(Canvas canvas, double width) {
    static final double MARGIN = 14;
    private static final int MOST_LINES = 5;
    static final TextStyle BODY = TextStyle.plain(13, false);
    private static final TextStyle SET_UP = TextStyle.muted(14);
    private static final TextStyle TITLE = TextStyle.plain(21, true);

    /** Returns where the heading ends. */
    double write(String title, SetUpLine setUp, String note, Collection<Series> keys) {
        double room = width - 2 * MARGIN;
        double y = lines(title, TITLE, MARGIN, 4, room);
        for (String line : TextWidth.lines(setUp, SET_UP, room)) {
            y = lines(line, SET_UP, MARGIN, y + 2, room);
        }
        y = lines(note, BODY, MARGIN, y, room) + 22;
        double x = MARGIN;
        for (Series series : keys) {
            String name = TextWidth.cut(series.name(), BODY, width - 6 * MARGIN);
            double keyWidth = 34 + BODY.width(name);
            if (x + keyWidth > width) {
                x = MARGIN;
                y += 17;
            }
            canvas.add(MarkLayout.key(series, new Position(x + 10, y - 5)));
            canvas.text(BODY, Anchor.START, x + 22, y, name);
            x += keyWidth;
        }
        return y + 4;
    }

    /** Writes a text in a few lines, and returns where it ends. */
    double lines(String words, TextStyle look, double x, double top, double room) {
        double y = top;
        for (String line : TextWidth.wrapped(words, look, room, MOST_LINES)) {
            y += look.size() + 3;
            canvas.text(look, Anchor.START, x, y, line);
        }
        return y;
    }
}

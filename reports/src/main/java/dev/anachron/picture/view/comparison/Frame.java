package dev.anachron.picture.view.comparison;

import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.TextStyle;

/** The size of a slide of a {@link DotPlot}. It also writes the slide's title and footer. */
record Frame(String title, String source) {
    static final double WIDTH = 960;
    static final double HEIGHT = 540;
    static final double MARGIN = 14;
    static final double ROOM = WIDTH - 2 * MARGIN;
    private static final double PART_LABEL_WIDTH = 120;
    private static final TextStyle SMALL = TextStyle.muted(11);
    private static final TextStyle HARM = TextStyle.of(11, true, Role.VIOLATION);

    /** Writes the title, and returns its lower end. The title has one line if that can be read; a
     * very long title has the size of other texts. */
    double drawTitle(Canvas canvas) {
        double fitting = ROOM / TextStyle.plain(1, true).width(title);
        double size = fitting < 5.5 ? 12 : Math.clamp(Math.floor(fitting), 15, 21);
        return write(canvas, title, TextStyle.plain(size, true), MARGIN, 8, ROOM) + 8;
    }

    /** Writes the footer, and returns its upper end. */
    double drawFooter(Canvas canvas, String harm, String reading, String part) {
        double top = HEIGHT - 4 - footer(new Canvas(), harm, reading, 0);
        footer(canvas, harm, reading, top);
        canvas.text(TextStyle.plain(12, true), Anchor.END, WIDTH - MARGIN, HEIGHT - 7, part);
        return top;
    }

    private double footer(Canvas canvas, String harm, String reading, double top) {
        double y = write(canvas, harm, HARM, MARGIN, top, ROOM - PART_LABEL_WIDTH);
        y = write(canvas, reading, SMALL, MARGIN, y, ROOM - PART_LABEL_WIDTH);
        return write(canvas, source, SMALL, MARGIN, y, ROOM - PART_LABEL_WIDTH);
    }

    /** Writes as many lines as the words need, and returns where they end. */
    static double write(
            Canvas canvas, String words, TextStyle look, double x, double top, double width) {
        double y = top;
        for (String line : TextWidth.wrapped(words, look, width)) {
            canvas.text(look, x, y + line(look) / 2 + 0.36 * look.size(), line);
            y += line(look);
        }
        return y;
    }

    /** The distance between two lines. */
    static double line(TextStyle look) {
        return look.size() + 2;
    }
}

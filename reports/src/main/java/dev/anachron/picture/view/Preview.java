package dev.anachron.picture.view;

import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Lettering;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Style;

/** The picture that other sites show beside a link to a page: its question and its answer. */
public final class Preview {
    /** The size in pixels that Open Graph recommends. */
    public static final int WIDTH = 1200;

    private static final int HEIGHT = 630;
    private static final double MARGIN = 64;

    private Preview() {}

    public static Drawing of(String question, String answer, String source) {
        Canvas canvas = new Canvas();
        canvas.box(new Style.Paint(Role.MARK, Pen.FULL), new Box(0, 0, WIDTH, 16), "");
        double y = lines(canvas, question, Lettering.plain(58, true), MARGIN + 50, 3);
        lines(canvas, answer, Lettering.plain(36, false), y + 24, 5);
        canvas.text(Lettering.muted(26), Anchor.START, MARGIN, HEIGHT - MARGIN / 2, source);
        return canvas.drawing(new Style.Classes("preview"), WIDTH, HEIGHT, question, answer);
    }

    /** Breaks a text into lines and gives the place of the line after them. */
    private static double lines(Canvas canvas, String words, Lettering look, double top, int most) {
        double y = top;
        for (String line : TextWidth.lines(words, look, WIDTH - 2 * MARGIN, most)) {
            canvas.text(look, Anchor.START, MARGIN, y, line);
            y += look.size() * 1.25;
        }
        return y;
    }
}

package dev.anachron.picture.render;

import dev.anachron.picture.render.Drawing.Anchor;
import dev.anachron.picture.render.Drawing.At;
import dev.anachron.picture.render.Drawing.Look;
import dev.anachron.picture.render.Drawing.Text;

import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;

/** The picture that other sites show beside a link to a page: its question and its answer. */
public final class Preview {
    private static final int WIDTH = 1200;
    private static final int HEIGHT = 630;
    private static final double MARGIN = 64;
    private static final Look QUESTION = new Look(58, true, false);
    private static final Look ANSWER = new Look(36, false, false);
    private static final Look SOURCE = new Look(26, false, true);

    private Preview() {}

    /** The picture as PNG, in the size that Open Graph recommends. */
    public static byte[] png(String question, String answer, String source) {
        List<Text> texts = new ArrayList<>();
        double y = lines(texts, question, QUESTION, MARGIN + 50, 3);
        lines(texts, answer, ANSWER, y + 24, 5);
        texts.add(new Text(source, new At(MARGIN, HEIGHT - MARGIN / 2), Anchor.START, SOURCE));
        return PngFile.bytes(Png.paint(WIDTH, HEIGHT, graphics -> {
            Png.pin(graphics);
            graphics.setPaint(PlotPainter.TEXT);
            graphics.fill(new Rectangle2D.Double(0, 0, WIDTH, 16));
            texts.forEach(text -> Png.text(graphics, text));
        }));
    }

    /** Breaks a text into lines and gives the place of the line after them. */
    private static double lines(List<Text> texts, String words, Look look, double top, int most) {
        double y = top;
        for (String line : TextWidth.lines(words, look, WIDTH - 2 * MARGIN, most)) {
            texts.add(new Text(line, new At(MARGIN, y), Anchor.START, look));
            y += look.size() * 1.25;
        }
        return y;
    }
}

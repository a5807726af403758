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
        return Png.paint(WIDTH, HEIGHT, graphics -> {
            Png.pin(graphics);
            graphics.setPaint(PlotPainter.TEXT);
            graphics.fill(new Rectangle2D.Double(0, 0, WIDTH, 16));
            texts.forEach(text -> Png.text(graphics, text));
        });
    }

    /** Breaks a text into lines and gives the place of the line after them. */
    private static double lines(List<Text> texts, String words, Look look, double top, int most) {
        double width = WIDTH - 2 * MARGIN;
        double step = look.size() * 1.25;
        double y = top;
        String rest = words.strip();
        for (int line = 1; line <= most && !rest.isEmpty(); line++) {
            int end = line == most ? rest.length() : fitting(rest, look, width);
            double size = look.size() * (look.bold() ? 1.09 : 1);
            String text = TextWidth.cut(rest.substring(0, end), size, width);
            texts.add(new Text(text, new At(MARGIN, y), Anchor.START, look));
            rest = rest.substring(end).strip();
            y += step;
        }
        return y;
    }

    /** The length of the longest beginning that fits and ends with a word. */
    private static int fitting(String words, Look look, double width) {
        int end = words.length();
        while (end > 0 && width(words.substring(0, end), look) > width) {
            end = words.lastIndexOf(' ', end - 1);
        }
        return end <= 0 ? words.length() : end;
    }

    private static double width(String words, Look look) {
        return look.bold() ? TextWidth.bold(words, look.size()) : TextWidth.of(words, look.size());
    }
}

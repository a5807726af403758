package dev.anachron.picture.render;

import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Mark;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.AffineTransform;
import java.util.Arrays;

/**
 * Shades the bands of a plot in whole, opaque pixels, since blending so large an area costs more
 * than most charts.
 */
final class BandPainter {
    private static final int PAPER_GREY = 0xFF;
    private static final int INK_GREY = 0x22;
    private static final int OPACITY = 20;

    private BandPainter() {}

    static void paint(Mark.Plot plot, Graphics2D graphics) {
        double scale = graphics.getTransform().getScaleX();
        int top = pixel(plot.area().y(), scale);
        int height = pixel(plot.area().bottom(), scale) - top;
        int[] greys = greys(plot, scale);
        Graphics2D pixels = (Graphics2D) graphics.create();
        pixels.setTransform(new AffineTransform());
        pixels.setRenderingHint(
                RenderingHints.KEY_ANTIALIASING, RenderingHints.VALUE_ANTIALIAS_OFF);
        int from = 0;
        for (int x = 1; x <= greys.length; x++) {
            int grey = greys[from];
            if (x == greys.length || greys[x] != grey) {
                if (grey != PAPER_GREY) {
                    pixels.setColor(new Color(grey, grey, grey));
                    pixels.fillRect(from, top, x - from, height);
                }
                from = x;
            }
        }
        pixels.dispose();
    }

    /** The grey of each column of pixels, darker where bands overlap. */
    private static int[] greys(Mark.Plot plot, double scale) {
        int[] greys = new int[pixel(plot.area().right(), scale)];
        Arrays.fill(greys, PAPER_GREY);
        for (Box band : plot.bands()) {
            // A band without length is still a line.
            int to = Math.min(greys.length, pixel(Math.max(band.right(), band.x() + 1), scale));
            for (int x = pixel(Math.max(band.x(), plot.area().x()), scale); x < to; x++) {
                greys[x] -= (greys[x] - INK_GREY) * OPACITY / PAPER_GREY;
            }
        }
        return greys;
    }

    private static int pixel(double units, double scale) {
        return (int) Math.round(units * scale);
    }
}

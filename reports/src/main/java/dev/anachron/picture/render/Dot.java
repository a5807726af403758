package dev.anachron.picture.render;

import java.awt.image.BufferedImage;
import java.awt.Graphics2D;
import java.awt.Color;
import java.awt.BasicStroke;
import dev.anachron.picture.model.Series;

import java.awt.Shape;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;

/** A single mark, drawn once as a square of pixels and then copied to all its places. */
final class Dot {
    private static final float OUTLINE = 2;

    private final int side;
    private final int[] coverage;

    /** The mark of these dots, with this many pixels per design unit. */
    Dot(Drawing.Dots dots, double scale) {
        side = 2 * (int) Math.ceil((dots.size() / 2 + OUTLINE) * scale);
        BufferedImage image = new BufferedImage(side, side, BufferedImage.TYPE_INT_RGB);
        Graphics2D graphics = image.createGraphics();
        Png.pin(graphics);
        graphics.translate(side / 2, side / 2);
        graphics.scale(scale, scale);
        graphics.setPaint(Color.BLUE);
        Shape shape = of(dots.shape(), dots.size());
        if (dots.shape().open()) {
            graphics.setStroke(new BasicStroke(OUTLINE));
            graphics.draw(shape);
        } else {
            graphics.fill(shape);
        }
        graphics.dispose();
        coverage = Pixels.of(image);
        for (int i = 0; i < coverage.length; i++) {
            coverage[i] &= 0xFF;
        }
    }

    int side() {
        return side;
    }

    /** For each pixel, line after line, how much of it the mark covers: from 0 to 255. */
    int[] coverage() {
        return coverage;
    }

    private static Shape of(Series.Shape shape, double size) {
        double half = size / 2;
        return switch (shape) {
            case CIRCLE -> new Ellipse2D.Double(-half, -half, size, size);
            case SQUARE -> new Rectangle2D.Double(-half, -half, size, size);
            case TRIANGLE -> polygon(0, -half, half, half, -half, half);
            case DIAMOND, HOLLOW_DIAMOND -> polygon(0, -half, half, 0, 0, half, -half, 0);
            case CROSS -> cross(half);
        };
    }

    private static Shape polygon(double... places) {
        Path2D path = new Path2D.Double();
        path.moveTo(places[0], places[1]);
        for (int i = 2; i < places.length; i += 2) {
            path.lineTo(places[i], places[i + 1]);
        }
        path.closePath();
        return path;
    }

    private static Shape cross(double half) {
        Path2D path = new Path2D.Double();
        path.moveTo(-half, -half);
        path.lineTo(half, half);
        path.moveTo(-half, half);
        path.lineTo(half, -half);
        return path;
    }
}

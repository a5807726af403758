package dev.anachron.picture.render;

import dev.anachron.picture.render.Drawing.At;
import dev.anachron.picture.render.Drawing.Box;
import java.awt.image.BufferedImage;
import java.awt.image.DataBufferInt;
import java.util.Arrays;
import java.util.List;

/**
 * Paints rectangles and repeated marks straight into an image, at whole pixels. Java2D takes many
 * times as long for them, and its smooth edges compress badly. Positions are in design units.
 */
final class Pixels {
    static final int WHITE = 0xFFFFFF;

    private final int[] data;
    private final int width;
    private final int height;
    private final double scale;

    Pixels(BufferedImage image) {
        data = of(image);
        width = image.getWidth();
        height = image.getHeight();
        scale = width / Drawing.WIDTH;
    }

    /** The pixels of an image that has one {@code int} for each. */
    static int[] of(BufferedImage image) {
        return ((DataBufferInt) image.getRaster().getDataBuffer()).getData();
    }

    double scale() {
        return scale;
    }

    void clear() {
        Arrays.fill(data, 0, width, WHITE);
        repeat(0, width, 0, height);
    }

    /** Fills the part of a box that lies within another. Even the smallest box gets a pixel. */
    void fill(Box box, Box within, int rgb) {
        int left = pixel(box.x());
        int top = pixel(box.y());
        int right = Math.min(Math.max(left + 1, pixel(box.right())), Math.min(width, pixel(within.right())));
        int bottom = Math.min(Math.max(top + 1, pixel(box.bottom())), Math.min(height, pixel(within.bottom())));
        left = Math.max(left, pixel(within.x()));
        top = Math.max(top, pixel(within.y()));
        if (left < right && top < bottom && box.width() > 0 && box.height() > 0) {
            Arrays.fill(data, top * width + left, top * width + right, rgb);
            repeat(left, right, top, bottom);
        }
    }

    /**
     * Draws a line whose parts are all horizontal or vertical.
     *
     * @param gap between two dashes; 0 for a full line
     */
    void steps(List<At> places, double thickness, double dash, double gap, Box within, int rgb) {
        double period = dash + gap;
        double before = 0;
        for (int i = 1; i < places.size(); i++) {
            At from = places.get(i - 1);
            At to = places.get(i);
            double length = Math.abs(to.x() - from.x()) + Math.abs(to.y() - from.y());
            if (gap == 0) {
                // Each part reaches into the next, which fills the corner.
                double more = i + 1 < places.size() ? thickness / 2 : 0;
                fill(part(from, to, 0, length + more, thickness), within, rgb);
            } else {
                for (double start = -(before % period); start < length; start += period) {
                    double end = Math.min(length, start + dash);
                    fill(part(from, to, Math.max(0, start), end, thickness), within, rgb);
                }
            }
            before += length;
        }
    }

    /** A stretch of a horizontal or vertical line, measured from its beginning. */
    private static Box part(At from, At to, double start, double end, double thickness) {
        double half = thickness / 2;
        if (from.y() == to.y()) {
            double x = to.x() < from.x() ? from.x() - end : from.x() + start;
            return new Box(x, from.y() - half, end - start, from.x() == to.x() ? 0 : thickness);
        }
        double y = to.y() < from.y() ? from.y() - end : from.y() + start;
        return new Box(from.x() - half, y, thickness, end - start);
    }

    /** Darkens stretches of an empty plot; those that overlap get darker. */
    void shade(List<Box> bands, Box plot, int rgb, int alpha) {
        int top = pixel(plot.y());
        int bottom = Math.min(height, pixel(plot.bottom()));
        if (bands.isEmpty() || top >= bottom) {
            return;
        }
        for (Box band : bands) {
            // A band without length is still a line.
            int right = pixel(Math.min(plot.right(), Math.max(band.right(), band.x() + 1)));
            for (int at = top * width + pixel(band.x()); at < top * width + right; at++) {
                data[at] = blend(data[at], rgb, alpha);
            }
        }
        repeat(pixel(plot.x()), pixel(plot.right()), top, bottom);
    }

    /** Paints the part of a mark that lies within a box. */
    void stamp(Dot dot, At at, Box within, int rgb, int alpha) {
        int side = dot.side();
        int left = pixel(at.x()) - side / 2;
        int top = pixel(at.y()) - side / 2;
        int from = Math.max(0, pixel(within.x()) - left);
        int to = Math.min(side, pixel(within.right()) - left);
        int last = Math.min(side, Math.min(height, pixel(within.bottom())) - top);
        int[] coverage = dot.coverage();
        for (int y = Math.max(0, pixel(within.y()) - top); y < last; y++) {
            int line = (top + y) * width + left;
            for (int x = from; x < to; x++) {
                int covered = coverage[y * side + x];
                if (covered != 0) {
                    data[line + x] = blend(data[line + x], rgb, (covered * (alpha + 1)) >> 8);
                }
            }
        }
    }

    /** Copies a part of the line {@code top} to the lines below it. */
    private void repeat(int left, int right, int top, int bottom) {
        for (int y = top + 1; y < bottom; y++) {
            System.arraycopy(data, top * width + left, data, y * width + left, right - left);
        }
    }

    private int pixel(double units) {
        return (int) Math.floor(units * scale + 0.5);
    }

    /** Red and blue are mixed in one multiplication, since there is room between them. */
    private static int blend(int below, int rgb, int alpha) {
        int weight = alpha + (alpha >> 7);
        int redAndBlue = (rgb & 0xFF00FF) * weight + (below & 0xFF00FF) * (256 - weight);
        int green = (rgb & 0xFF00) * weight + (below & 0xFF00) * (256 - weight);
        return ((redAndBlue & 0xFF00FF00) | (green & 0xFF0000)) >>> 8;
    }
}

package dev.anachron.picture.render;

import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Palette;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.model.Style;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.AffineTransform;
import java.awt.geom.CubicCurve2D;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Line2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.ArrayList;
import java.util.List;

/**
 * The colours, strokes and shapes of marks for Java2D. This class also paints the marks outside the
 * plot, which JFreeChart does not draw.
 */
final class MarkPainter {
    private MarkPainter() {}

    static void paint(Graphics2D graphics, Mark.Simple mark) {
        Style.Paint paint = paintOf(mark.style());
        graphics.setPaint(colour(paint));
        for (java.awt.Shape shape : shapes(mark)) {
            if (paint.pen().fills()) {
                graphics.fill(shape);
            } else {
                graphics.setStroke(stroke(paint.pen()));
                graphics.draw(shape);
            }
        }
    }

    static Style.Paint paintOf(Style style) {
        if (style instanceof Style.Paint paint) {
            return paint;
        }
        throw new IllegalArgumentException("only a page can show " + style);
    }

    /** A pale colour is mixed with white paper, and opaque. */
    static Color colour(Style.Paint paint) {
        Color full = new Color(Palette.rgb(paint.role()));
        double strength = paint.pen().strength();
        return paint.pen() == Pen.PALE
                ? new Color(
                        paled(full.getRed(), strength),
                        paled(full.getGreen(), strength),
                        paled(full.getBlue(), strength))
                : new Color(full.getRed(), full.getGreen(), full.getBlue(), (int) (255 * strength));
    }

    private static int paled(int part, double strength) {
        return (int) Math.round(255 - (255 - part) * strength);
    }

    /** Joins are bevelled. Round ones differ by a shade in single pixels between JDK 17 and 25. */
    static BasicStroke stroke(Pen pen) {
        float[] dashes = pen.dash() > 0 ? new float[] {pen.dash(), pen.gap()} : null;
        return new BasicStroke(
                (float) pen.width(), BasicStroke.CAP_BUTT, BasicStroke.JOIN_BEVEL, 10, dashes, 0);
    }

    private static List<java.awt.Shape> shapes(Mark.Simple mark) {
        List<java.awt.Shape> shapes = new ArrayList<>();
        switch (mark) {
            case Mark.Boxes boxes ->
                boxes.boxes()
                        .forEach(box -> shapes.add(new Rectangle2D.Double(
                                box.x(), box.y(), box.width(), box.height())));
            case Mark.Lines lines ->
                lines.lines()
                        .forEach(line -> shapes.add(
                                new Line2D.Double(line.x(), line.y(), line.endX(), line.endY())));
            case Mark.Dots dots -> {
                java.awt.Shape dot = dot(dots.shape(), dots.size());
                dots.places()
                        .forEach(at ->
                                shapes.add(AffineTransform.getTranslateInstance(at.x(), at.y())
                                        .createTransformedShape(dot)));
            }
            case Mark.Polyline line -> shapes.add(path(line));
            case Mark.Curve curve ->
                shapes.add(new CubicCurve2D.Double(
                        curve.from().x(),
                        curve.from().y(),
                        curve.first().x(),
                        curve.first().y(),
                        curve.second().x(),
                        curve.second().y(),
                        curve.to().x(),
                        curve.to().y()));
        }
        return shapes;
    }

    private static Path2D path(Mark.Polyline line) {
        Path2D path = new Path2D.Double();
        line.places().stream().limit(1).forEach(at -> path.moveTo(at.x(), at.y()));
        line.places().stream().skip(1).forEach(at -> path.lineTo(at.x(), at.y()));
        if (line.closed() && !line.places().isEmpty()) {
            path.closePath();
        }
        return path;
    }

    /** A dot around the origin. */
    static java.awt.Shape dot(Shape shape, double size) {
        double half = size / 2;
        return switch (shape) {
            case CIRCLE -> new Ellipse2D.Double(-half, -half, size, size);
            case SQUARE -> new Rectangle2D.Double(-half, -half, size, size);
            case TRIANGLE -> polygon(0, -half, half, half, -half, half);
            case DIAMOND, HOLLOW_DIAMOND -> polygon(0, -half, half, 0, 0, half, -half, 0);
            case CROSS -> cross(half);
        };
    }

    private static Path2D polygon(double... places) {
        Path2D path = new Path2D.Double();
        path.moveTo(places[0], places[1]);
        for (int i = 2; i < places.length; i += 2) {
            path.lineTo(places[i], places[i + 1]);
        }
        path.closePath();
        return path;
    }

    private static Path2D cross(double half) {
        Path2D path = new Path2D.Double();
        path.moveTo(-half, -half);
        path.lineTo(half, half);
        path.moveTo(-half, half);
        path.lineTo(half, -half);
        return path;
    }
}

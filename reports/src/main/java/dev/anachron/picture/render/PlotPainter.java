package dev.anachron.picture.render;

import org.jfree.chart.renderer.xy.DefaultXYItemRenderer;
import java.awt.geom.Path2D;
import dev.anachron.picture.model.Palette;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.render.Drawing.Box;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import org.jfree.chart.axis.AxisSpace;
import org.jfree.chart.axis.AxisState;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.NumberTick;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.chart.ui.TextAnchor;

/**
 * Paints the plot of a drawing. JFreeChart draws axes and grid, Java2D the lines, and {@link Pixels} the rest.
 * The axes use design units, since the layout has already converted all values.
 */
final class PlotPainter {
    static final Color TEXT = new Color(0x22, 0x22, 0x22);
    private static final Color GRID = new Color(0xE2, 0xE2, 0xE2);
    private static final Color LINE = new Color(0x77, 0x77, 0x77);
    private static final int BAND_ALPHA = 20;
    private static final int RULE = 0x9A9A9A;
    private static final double RULE_DASH = 3;
    private static final double STROKE_WIDTH = 2.5;

    private final Drawing drawing;
    private final Graphics2D graphics;
    private final Pixels pixels;
    private final XYPlot plot = new XYPlot();

    private PlotPainter(Drawing drawing, Graphics2D graphics, Pixels pixels) {
        this.drawing = drawing;
        this.graphics = graphics;
        this.pixels = pixels;
    }

    /** Paints everything but the texts onto white paper. */
    static void paint(Drawing drawing, Graphics2D graphics, Pixels pixels) {
        new PlotPainter(drawing, graphics, pixels).paint();
    }

    private void paint() {
        Box box = drawing.plot();
        Box paper = new Box(0, 0, Drawing.WIDTH, drawing.height());
        pixels.shade(drawing.bands(), box, TEXT.getRGB(), BAND_ALPHA);
        drawing.rules().forEach(rule -> rule(rule, paper));
        axes();
        plot.draw(graphics, rectangle(paper), null, null, null);
        graphics.setClip(rectangle(box));
        drawing.inks().forEach(ink -> ink(ink, box));
        graphics.setClip(null);
        drawing.keys().forEach(key -> ink(key, paper));
    }

    private static Rectangle2D rectangle(Box box) {
        return new Rectangle2D.Double(box.x(), box.y(), box.width(), box.height());
    }

    private void rule(Box rule, Box paper) {
        List<Drawing.At> ends =
                List.of(new Drawing.At(rule.x(), rule.y()), new Drawing.At(rule.x(), rule.bottom()));
        pixels.steps(ends, 1, RULE_DASH, RULE_DASH, paper, RULE);
    }

    private void ink(Drawing.Ink ink, Box within) {
        int rgb = Palette.rgb(ink.role());
        if (ink instanceof Drawing.Boxes boxes) {
            int fill = boxes.pale() ? pale(ink.role()).getRGB() & Pixels.WHITE : rgb;
            boxes.boxes().forEach(box -> pixels.fill(box, within, fill));
        } else if (ink instanceof Drawing.Dots dots && !dots.places().isEmpty()) {
            Dot dot = new Dot(dots, pixels.scale());
            // Keys are not clipped to the plot, and show the full colour.
            int alpha = within.equals(drawing.plot()) ? (int) (255 * dots.opacity()) : 255;
            dots.places().forEach(at -> pixels.stamp(dot, at, within, rgb, alpha));
        } else if (ink instanceof Drawing.Stroke stroke) {
            line(ink.role(), STROKE_WIDTH, stroke.dashed(), stroke.places(), within);
        } else if (ink instanceof Drawing.Lead lead) {
            line(ink.role(), Drawing.Lead.WIDTH, false, List.of(lead.from(), lead.to()), within);
        }
    }

    private void line(Role role, double width, boolean dashed, List<Drawing.At> places, Box within) {
        if (isStepped(places)) {
            double gap = dashed ? Drawing.Stroke.GAP : 0;
            pixels.steps(places, width, Drawing.Stroke.DASH, gap, within, Palette.rgb(role));
            return;
        }
        graphics.setPaint(colour(role));
        graphics.setStroke(stroke(width, dashed));
        Path2D path = new Path2D.Double();
        for (Drawing.At at : places) {
            if (path.getCurrentPoint() == null) {
                path.moveTo(at.x(), at.y());
            } else {
                path.lineTo(at.x(), at.y());
            }
        }
        graphics.draw(path);
    }

    private static boolean isStepped(List<Drawing.At> places) {
        for (int i = 1; i < places.size(); i++) {
            Drawing.At from = places.get(i - 1);
            if (from.x() != places.get(i).x() && from.y() != places.get(i).y()) {
                return false;
            }
        }
        return true;
    }

    /** Sets the axes so that the data area is exactly where the layout put the plot. */
    private void axes() {
        Box box = drawing.plot();
        Axis x = new Axis(drawing.xTicks(), TextAnchor.TOP_CENTER);
        x.setRange(box.x(), box.right());
        x.setAxisLineVisible(!drawing.xTicks().isEmpty() || !drawing.yTicks().isEmpty());
        Axis y = new Axis(drawing.yTicks(), TextAnchor.CENTER_RIGHT);
        y.setRange(box.y(), box.bottom());
        y.setInverted(true);
        y.setAxisLineVisible(false);
        y.setTickMarksVisible(false);
        plot.setDomainAxis(x);
        plot.setRangeAxis(y);
        AxisSpace aboveAndBelow = new AxisSpace();
        aboveAndBelow.setTop(box.y());
        aboveAndBelow.setBottom(drawing.height() - box.bottom());
        plot.setFixedDomainAxisSpace(aboveAndBelow);
        AxisSpace besides = new AxisSpace();
        besides.setLeft(box.x());
        besides.setRight(Drawing.WIDTH - box.right());
        plot.setFixedRangeAxisSpace(besides);
        plot.setInsets(RectangleInsets.ZERO_INSETS);
        plot.setAxisOffset(RectangleInsets.ZERO_INSETS);
        // JDKs differ in how they draw its line, which is half a unit wide and has round corners.
        plot.setOutlineVisible(false);
        plot.setBackgroundPaint(null);
        // A plot without a renderer has no grid.
        plot.setRenderer(new DefaultXYItemRenderer());
        plot.setDomainGridlinesVisible(false);
        plot.setRangeGridlinePaint(GRID);
        plot.setRangeGridlineStroke(new BasicStroke(1));
    }

    /** Joins are bevelled. Round ones differ by a shade in single pixels between JDK 17 and 25. */
    private static BasicStroke stroke(double width, boolean dashed) {
        float[] dashes = dashed ? new float[] {Drawing.Stroke.DASH, Drawing.Stroke.GAP} : null;
        return new BasicStroke((float) width, BasicStroke.CAP_BUTT, BasicStroke.JOIN_BEVEL, 10, dashes, 0);
    }

    static Color colour(Role role) {
        return new Color(Palette.rgb(role));
    }

    /** The colour on white paper, but opaque. */
    private static Color pale(Role role) {
        Color full = colour(role);
        return new Color(paled(full.getRed()), paled(full.getGreen()), paled(full.getBlue()));
    }

    private static int paled(int part) {
        return (int) Math.round(255 - (255 - part) * Drawing.Boxes.PALENESS);
    }

    /** An axis with the ticks of the layout. */
    private static final class Axis extends NumberAxis {
        private final List<Drawing.Tick> ticks;
        private final TextAnchor anchor;

        Axis(List<Drawing.Tick> ticks, TextAnchor anchor) {
            this.ticks = ticks;
            this.anchor = anchor;
            setTickLabelFont(Fonts.of(Drawing.TICK_SIZE, false));
            setTickLabelPaint(TEXT);
            setTickLabelInsets(new RectangleInsets(4, 4, 4, 7));
            setTickMarkPaint(LINE);
            setTickMarkOutsideLength(5);
            setAxisLinePaint(LINE);
            setAxisLineStroke(new BasicStroke(1));
        }

        @Override
        public List<NumberTick> refreshTicks(
                Graphics2D graphics, AxisState state, Rectangle2D area, RectangleEdge edge) {
            Fonts.measure(graphics, getTickLabelFont());
            return ticks.stream()
                    .map(tick ->
                            new NumberTick(tick.at(), tick.label(), anchor, TextAnchor.CENTER, 0))
                    .toList();
        }
    }
}

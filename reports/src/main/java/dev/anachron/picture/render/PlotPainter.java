package dev.anachron.picture.render;

import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Palette;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Rectangle2D;
import java.util.List;
import java.util.stream.DoubleStream;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.annotations.XYPolygonAnnotation;
import org.jfree.chart.axis.AxisSpace;
import org.jfree.chart.axis.AxisState;
import org.jfree.chart.axis.NumberAxis;
import org.jfree.chart.axis.NumberTick;
import org.jfree.chart.plot.DatasetRenderingOrder;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.StandardXYBarPainter;
import org.jfree.chart.renderer.xy.XYBarRenderer;
import org.jfree.chart.renderer.xy.XYItemRenderer;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.chart.ui.Layer;
import org.jfree.chart.ui.RectangleEdge;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.chart.ui.TextAnchor;
import org.jfree.data.xy.XYDataset;
import org.jfree.data.xy.XYIntervalSeries;
import org.jfree.data.xy.XYIntervalSeriesCollection;
import org.jfree.data.xy.XYSeries;
import org.jfree.data.xy.XYSeriesCollection;

/**
 * Converts the plot of a drawing into a JFreeChart: axes, grid and marks. Its axes use design
 * units, since the layout has already converted all values.
 */
final class PlotPainter {
    static final Color TEXT = new Color(Palette.rgb(Role.MARK));
    private static final Color GRID = new Color(0, 0, 0, 0xFF - 0xE2);
    private static final Color LINE = new Color(0x77, 0x77, 0x77);

    private final Drawing drawing;
    private final Mark.Plot content;
    private final XYPlot plot = new XYPlot();

    private PlotPainter(Drawing drawing, Mark.Plot content) {
        this.content = content;
        this.drawing = drawing;
    }

    static void paint(Drawing drawing, Mark.Plot plot, Graphics2D graphics) {

        JFreeChart chart = new PlotPainter(drawing, plot).chart();
        chart.draw(graphics, new Rectangle2D.Double(0, 0, drawing.width(), drawing.height()));
    }

    private JFreeChart chart() {
        axes();

        int index = 0;
        for (Mark.Simple mark : content.marks()) {
            plot.setDataset(index, dataset(mark));
            plot.setRenderer(index, renderer(mark));
            index++;
        }
        plot.setDatasetRenderingOrder(DatasetRenderingOrder.FORWARD);
        JFreeChart chart = new JFreeChart(null, null, plot, false);
        chart.setBackgroundPaint(null);
        chart.setPadding(RectangleInsets.ZERO_INSETS);
        chart.setAntiAlias(true);
        chart.setTextAntiAlias(true);
        return chart;
    }

    /** Sets the axes so that the data area is exactly where the layout put the plot. */
    private void axes() {
        Box box = content.area();
        Axis x = new Axis(content.xTicks(), TextAnchor.TOP_CENTER);
        x.setRange(box.x(), box.right());
        x.setAxisLineVisible(!content.xTicks().isEmpty() || !content.yTicks().isEmpty());
        Axis y = new Axis(content.yTicks(), TextAnchor.CENTER_RIGHT);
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
        besides.setRight(drawing.width() - box.right());
        plot.setFixedRangeAxisSpace(besides);
        plot.setInsets(RectangleInsets.ZERO_INSETS);
        plot.setAxisOffset(RectangleInsets.ZERO_INSETS);
        // JDKs differ in how they draw its line, which is half a unit wide and has round corners.
        plot.setOutlineVisible(false);
        plot.setBackgroundPaint(null);
        plot.setDomainGridlinesVisible(false);
        plot.setRangeGridlinePaint(GRID);
        plot.setRangeGridlineStroke(new BasicStroke(1));
    }

    private static XYDataset dataset(Mark.Simple mark) {
        if (mark instanceof Mark.Boxes boxes) {
            XYIntervalSeries series = new XYIntervalSeries("", false, true);
            for (Box box : boxes.boxes()) {
                series.add(box.x(), box.x(), box.right(), box.y(), box.y(), box.bottom());
            }
            XYIntervalSeriesCollection intervals = new XYIntervalSeriesCollection();
            intervals.addSeries(series);
            return intervals;
        }
        XYSeries series = new XYSeries("", false, true);
        if (mark instanceof Mark.Lines lines) {
            for (Segment line : lines.lines()) {
                series.add(line.x(), line.y(), false);
                series.add(line.endX(), line.endY(), false);
                series.add(line.endX(), Double.NaN, false); // interrupts the line
            }
        } else {
            List<Position> places = mark instanceof Mark.Dots dots
                    ? dots.places()
                    : ((Mark.Polyline) mark).places();
            places.forEach(at -> series.add(at.x(), at.y(), false));
        }
        return new XYSeriesCollection(series);
    }

    private static XYItemRenderer renderer(Mark.Simple mark) {
        Style.Paint paint = MarkPainter.paintOf(mark.style());
        Color colour = MarkPainter.colour(paint);
        XYItemRenderer renderer = switch (mark) {
            case Mark.Boxes _ -> bars();
            case Mark.Dots dots -> dots(dots, paint.pen());
            case Mark.Lines _, Mark.Polyline _, Mark.Curve _ -> line(paint.pen());
        };
        if (mark instanceof Mark.Polyline area && area.closed()) {
            renderer.setSeriesVisible(0, false);
            double[] corners = area.places().stream()
                    .flatMapToDouble(at -> DoubleStream.of(at.x(), at.y()))
                    .toArray();
            renderer.addAnnotation(
                    new XYPolygonAnnotation(
                            corners, /* stroke= */ null, /* outlinePaint= */ null, colour),
                    Layer.BACKGROUND);
        }
        renderer.setSeriesPaint(0, colour);
        return renderer;
    }

    private static XYItemRenderer bars() {
        XYBarRenderer bars = new XYBarRenderer();
        bars.setUseYInterval(true);
        bars.setBarPainter(new StandardXYBarPainter());
        bars.setShadowVisible(false);
        bars.setDrawBarOutline(false);
        return bars;
    }

    private static XYItemRenderer line(Pen pen) {
        XYLineAndShapeRenderer line = new XYLineAndShapeRenderer(true, false);
        line.setDrawSeriesLineAsPath(true);
        line.setSeriesStroke(0, MarkPainter.stroke(pen));
        return line;
    }

    private static XYItemRenderer dots(Mark.Dots dots, Pen pen) {
        XYLineAndShapeRenderer renderer = new XYLineAndShapeRenderer(false, true);
        renderer.setSeriesShape(0, MarkPainter.dot(dots.shape(), dots.size()));
        renderer.setSeriesShapesFilled(0, pen.fills());
        renderer.setDrawOutlines(!pen.fills());
        renderer.setSeriesOutlineStroke(0, MarkPainter.stroke(pen));
        return renderer;
    }

    /** An axis with the ticks of the layout. */
    private static final class Axis extends NumberAxis {
        private final List<Mark.Plot.Tick> ticks;
        private final TextAnchor anchor;

        Axis(List<Mark.Plot.Tick> ticks, TextAnchor anchor) {
            this.ticks = ticks;
            this.anchor = anchor;
            setTickLabelFont(Fonts.of(Mark.Plot.TICK.size(), false));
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

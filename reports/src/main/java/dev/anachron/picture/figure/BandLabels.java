package dev.anachron.picture.figure;

import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.LabelRows;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.TextStyle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Places and draws the labels of bands and guides above the plot, in as many rows as they need
 * without overlaps. Each label is to the right of a thin line that rises from the start of its
 * band. Rows are filled from the right, the lowest first, so no such line crosses a label.
 */
final class BandLabels {
    private static final TextStyle LOOK = TextStyle.plain(13, false);
    private static final double ROW_HEIGHT = 19;
    private static final double GAP = 6;
    private static final int MOST_ROWS = 4;

    /** A label; {@code row} 0 is the lowest. */
    private record Label(String words, double lineX, double x, int row) {}

    private final List<Label> labels = new ArrayList<>();
    private final List<Double> bandEndXs = new ArrayList<>();
    private final LabelRows rows = new LabelRows(MOST_ROWS);
    private final FaultLanes lanes;
    private int unlabelledCount;

    private BandLabels(FaultLanes lanes) {
        this.lanes = lanes;
    }

    private boolean hasLanes() {
        return lanes.figure().guides().isEmpty() && lanes.areNeeded();
    }

    List<Figure.Band> shaded() {
        return hasLanes() ? lanes.shaded() : lanes.figure().bands();
    }

    static BandLabels of(Figure figure, double left, double width, double right) {
        BandLabels labels = new BandLabels(new FaultLanes(figure, width));
        if (labels.hasLanes()) {
            return labels;
        }
        record Wanted(double x, String words) {}
        List<Wanted> wanted = new ArrayList<>();
        for (Figure.Band band : figure.bands()) {
            wanted.add(new Wanted(left + figure.x().fraction(band.from()) * width, band.label()));
            labels.bandEndXs.add(left + figure.x().fraction(band.to()) * width);
        }
        for (Figure.Guide guide : figure.guides()) {
            wanted.add(new Wanted(left + figure.x().fraction(guide.at()) * width, guide.label()));
        }
        wanted.sort(Comparator.comparingDouble(Wanted::x).reversed());
        for (Wanted label : wanted) {
            labels.add(label.x, TextWidth.cut(label.words, LOOK, right - left), right);
        }
        return labels;
    }

    private void add(double lineX, String words, double right) {
        double width = LOOK.width(words);
        double x = Math.min(lineX + 5, right - width);
        int row = words.isEmpty() ? 0 : rows.take(x, x + width + GAP);
        unlabelledCount += row < 0 ? 1 : 0;
        labels.add(new Label(row < 0 ? "" : words, lineX, x, Math.max(0, row)));
    }

    /** The height of all rows. */
    double height() {
        if (labels.isEmpty()) {
            return 4 + lanes.height();
        }
        int usedRows = 1 + labels.stream().mapToInt(Label::row).max().orElse(0);
        return usedRows * ROW_HEIGHT + (unlabelledCount == 0 ? 0 : ROW_HEIGHT) + 4;
    }

    /** Adds the words above the plot, and the lines at both ends of bands and at guides. */
    void draw(Box plot, double right, Canvas canvas) {
        if (hasLanes()) {
            lanes.draw(plot, canvas);
            return;
        }
        List<Segment> markerLines = new ArrayList<>();
        for (Label label : labels) {
            canvas.text(LOOK, label.x, plot.y() - 7 - label.row * ROW_HEIGHT, label.words);
            // A label at the right edge begins before its line, which must not cross it.
            int above = label.x < label.lineX ? label.row : label.row + 1;
            double rise = label.words.isEmpty() ? 0 : Math.max(0, above * ROW_HEIGHT - 2);
            markerLines.add(new Segment(label.lineX, plot.y() - rise, label.lineX, plot.bottom()));
        }
        bandEndXs.forEach(end -> markerLines.add(new Segment(end, plot.y(), end, plot.bottom())));
        canvas.add(new Mark.Lines(new Style.Paint(Role.FAINT, Pen.DOTTED), markerLines));
        if (unlabelledCount > 0) {
            String more = "and " + unlabelledCount + " more without a label";
            canvas.text(LOOK, Anchor.END, right, plot.y() - 7 - MOST_ROWS * ROW_HEIGHT, more);
        }
    }
}

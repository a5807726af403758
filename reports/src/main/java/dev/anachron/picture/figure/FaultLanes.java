package dev.anachron.picture.figure;

import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.TextStyle;

import java.util.List;

/**
 * Draws a figure's faults as thin lanes above the plot: a lane for each label, with a bar for each
 * band that has this label.
 */
record FaultLanes(Figure figure, double width) {
    private static final TextStyle LOOK = TextStyle.plain(12, false);
    private static final double LINE_HEIGHT = 13;
    private static final double BAR_HEIGHT = 4;
    private static final double GAP = 4;

    /** More bands would shade the whole plot, and their labels would cross. */
    private static final int MAX_SHADED = 3;

    /** Whether bands are too many or too short for labels of their own. */
    boolean areNeeded() {
        return figure.bands().size() > MAX_SHADED
                || labels().size() < figure.bands().size()
                || figure.bands().stream()
                        .anyMatch(band -> band.to() > band.from()
                                && width
                                                * (figure.x().fraction(band.to())
                                                        - figure.x().fraction(band.from()))
                                        < 2 * BAR_HEIGHT);
    }

    List<Figure.Band> shaded() {
        return figure.bands().size() > MAX_SHADED && labels().size() > 1
                ? List.of()
                : figure.bands();
    }

    private List<String> labels() {
        return figure.bands().stream().map(Figure.Band::label).distinct().toList();
    }

    private List<String> lines(String label) {
        return TextWidth.wrapped(label, LOOK, width);
    }

    double height() {
        return labels().stream()
                .mapToDouble(label -> lines(label).size() * LINE_HEIGHT + BAR_HEIGHT + GAP)
                .sum();
    }

    void draw(Box plot, Canvas canvas) {
        PlotScale scale = new PlotScale(figure, plot);
        double y = plot.y() - height();
        for (String label : labels()) {
            List<Box> bands = figure.bands().stream()
                    .filter(band -> band.label().equals(label))
                    .map(band -> scale.band(band.from(), band.to()))
                    .toList();
            double widest = LOOK.widest(lines(label).stream());
            double x = Math.min(bands.getFirst().x(), plot.right() - widest);
            for (String line : lines(label)) {
                y += LINE_HEIGHT;
                canvas.text(LOOK, x, y - 3, line);
            }
            double top = y;
            canvas.line(
                    Role.GRID,
                    Pen.THIN,
                    Segment.level(plot.x(), plot.right(), top + BAR_HEIGHT / 2));
            canvas.add(new Mark.Boxes(
                    new Style.Paint(Role.PLAIN, Pen.FULL),
                    bands.stream()
                            .map(band ->
                                    new Box(band.x(), top, Math.max(1.5, band.width()), BAR_HEIGHT))
                            .toList()));
            y += BAR_HEIGHT + GAP;
        }
    }
}

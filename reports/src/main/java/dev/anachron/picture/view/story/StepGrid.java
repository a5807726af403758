package dev.anachron.picture.view.story;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.TextStyle;

import java.util.List;

/**
 * Draws the rows of a {@link StepDiagram}, each no higher than its texts need. A wall is the line
 * between columns that shows a partition.
 */
final class StepGrid {
    private static final TextStyle BAND = TextStyle.plain(14, false);
    private static final TextStyle LEGEND = TextStyle.muted(13);
    private static final double LOW_CELL = 26;
    private static final int LINES_AT_MOST = 4;

    private final List<StepRow> rows;
    private final VersionGrid grid;
    private final Canvas canvas;
    private final double width;

    StepGrid(List<StepRow> rows, List<NodeId> nodes, double width) {
        this.rows = rows;
        this.grid = new VersionGrid(rows.stream().map(StepRow::row).toList(), nodes, width);
        this.canvas = grid.canvas;
        this.width = width;
    }

    Drawing draw() {
        grid.names();
        double y = VersionGrid.HEAD;
        for (StepRow row : rows) {
            y += row.isBand() ? band(row.row(), y) : step(row, y);
        }
        boolean led = rows.stream().anyMatch(StepRow::led);
        boolean framed = rows.stream().anyMatch(row -> !row.row().quorum().isEmpty());
        String legend = "A box: the node's own value of the step's key at that time."
                + (framed ? " A frame: the nodes that had answered." : "")
                + (led ? " " + StepCells.LEADS + "acts as leader." : "");
        canvas.text(LEGEND, 0, y + VersionGrid.LINE, legend);
        return grid.drawing("diagram wide", width, y + VersionGrid.LINE + VersionGrid.FRAME);
    }

    /** Draws a fault or a note across all columns, and returns its height. */
    private double band(VersionRow row, double top) {
        List<String> lines = TextWidth.lines(
                row.caption(), BAND, width - VersionGrid.TIME_WIDTH - 4, LINES_AT_MOST);
        double height = VersionGrid.LINE * lines.size() + 4;
        Pen pen = row.role() == Role.FAULT ? Pen.PALE : Pen.FULL;
        canvas.box(row.role(), pen, new Box(0, top + 1, width, height - 2));
        canvas.text(VersionGrid.TIME, 0, top + 16, SimTime.moment(row.atNanos()));
        canvas.textLines(
                BAND, VersionGrid.TIME_WIDTH, top + 16 - VersionGrid.LINE, VersionGrid.LINE, lines);
        return height;
    }

    /** Draws a step with its cells and walls, and returns its height. */
    private double step(StepRow step, double top) {
        VersionRow row = step.row();
        double cell = row.cells().stream().allMatch(shown -> shown.note().text().isEmpty())
                ? LOW_CELL
                : VersionGrid.CELL;
        double height = Math.max(
                cell + 3 * VersionGrid.FRAME,
                VersionGrid.LINE * grid.lines(row, LINES_AT_MOST).size() + VersionGrid.FRAME);
        grid.wideRow(row, top + height / 2, LINES_AT_MOST, cell);
        for (int wall : step.walls()) {
            double x = grid.edge(wall);
            canvas.line(Role.FAULT, Pen.HEAVY, new Segment(x, top, x, top + height));
        }
        return height;
    }
}

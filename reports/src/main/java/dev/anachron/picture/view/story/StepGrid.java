package dev.anachron.picture.view.story;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.TextStyle;

import java.util.List;

/** Lays out the rows of a {@link StepDiagram}. Each is as low as its texts allow. */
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
        canvas.text(
                LEGEND,
                Anchor.START,
                0,
                y + VersionGrid.LINE,
                "A box: the node's own value of the step's key at that time."
                        + (framed ? " A frame: the nodes that had answered." : "")
                        + (led ? " " + StepCells.LEADS + "acts as leader." : ""));
        return grid.drawing("diagram wide", width, y + VersionGrid.LINE + VersionGrid.FRAME);
    }

    /** Returns its height. */
    private double band(VersionRow row, double top) {
        List<String> lines = TextWidth.lines(
                row.caption(), BAND, width - VersionGrid.TIME_WIDTH - 4, LINES_AT_MOST);
        double height = VersionGrid.LINE * lines.size() + 4;
        canvas.box(
                new Style.Paint(row.role(), row.role() == Role.FAULT ? Pen.PALE : Pen.FULL),
                new Box(0, top + 1, width, height - 2),
                "");
        canvas.text(VersionGrid.TIME, Anchor.START, 0, top + 16, SimTime.moment(row.atNanos()));
        for (int i = 0; i < lines.size(); i++) {
            canvas.text(
                    BAND,
                    Anchor.START,
                    VersionGrid.TIME_WIDTH,
                    top + 16 + VersionGrid.LINE * i,
                    lines.get(i));
        }
        return height;
    }

    /** Returns its height. */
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
            canvas.line(
                    new Style.Paint(Role.FAULT, Pen.HEAVY),
                    new Segment(grid.edge(wall), top, grid.edge(wall), top + height));
        }
        return height;
    }
}

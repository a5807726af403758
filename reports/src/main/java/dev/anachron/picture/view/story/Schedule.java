package dev.anachron.picture.view.story;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.TransactionClaim.Blocked;
import dev.anachron.explain.TransactionClaim.Forgotten;
import dev.anachron.explain.TransactionClaim.Named;
import dev.anachron.explain.TransactionClaim.OfTransaction;
import dev.anachron.explain.TransactionClaim.SkewedSnapshot;
import dev.anachron.explain.TransactionClaim.TransactionStepClaim;
import dev.anachron.explain.TransactionClaim.Undelivered;
import dev.anachron.explain.text.Narrator;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.spi.internal.TransactionStep.Applied;
import dev.anachron.spi.internal.TransactionStep.Committed;
import dev.anachron.spi.internal.TransactionStep.Prepared;
import dev.anachron.spi.internal.TransactionStep.Voted;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Draws the steps of transactions as a table, with time running down and a column for each
 * transaction. Faults and lost messages are bands across it. A transaction in two-phase commit has
 * a column per node.
 */
final class Schedule {
    private static final TextStyle HEAD = TextStyle.plain(16, true);
    private static final TextStyle TEXT = TextStyle.plain(14, true);
    private static final TextStyle NOTE = TextStyle.plain(14, false);
    private static final TextStyle TIME = TextStyle.muted(14);
    private static final double HEADING_HEIGHT = 32;
    private static final double MAX_HEIGHT = 346;
    private static final double CELL_AT_LEAST = 185;
    private static final double COLUMN_AT_MOST = 600;

    private final Canvas canvas;
    private final Narrator narrator;
    private final List<Claim> story;

    /** The transaction whose commit is shown node by node; null for none. */
    private final @Nullable Named distributed;

    private final List<String> columns;
    private final double left;
    private final double width;
    private final double gap;

    /** Whether columns overlap, since they would be too narrow otherwise. */
    private final boolean staggered;

    private final Map<TransactionStepClaim, Box> boxes = new LinkedHashMap<>();

    Schedule(Canvas canvas, Narrator narrator, List<Claim> story, double width) {
        this.canvas = canvas;
        this.narrator = narrator;
        this.story = story;
        this.distributed = new Claims(story)
                .all(TransactionStepClaim.class)
                .filter(stepClaim ->
                        stepClaim.entry().is(Voted.class) || stepClaim.entry().is(Applied.class))
                .map(TransactionStepClaim::who)
                .findFirst()
                .orElse(null);
        this.columns = story.stream()
                .filter(this::isCell)
                .map(OfTransaction.class::cast)
                .sorted(Comparator.comparingInt(this::rank))
                .map(this::column)
                .distinct()
                .toList();
        this.width = Math.min(width, COLUMN_AT_MOST * columns.size());
        this.left = width > StoryDiagram.NARROW
                ? TIME.width(SimTime.moment(story.getLast().atNanos())) + 14
                : 0;
        this.gap = columns.size() > 3 ? 28 : columns.size() > 2 ? 56 : 100;
        this.staggered = cellWidth() < CELL_AT_LEAST;
    }

    private boolean isCell(Claim claim) {
        return claim instanceof OfTransaction ofTransaction
                && (ofTransaction instanceof TransactionStepClaim
                        || !ofTransaction.who().equals(distributed));
    }

    /** First the coordinator, then its participants, then the other transactions. */
    private int rank(OfTransaction claim) {
        return !claim.who().equals(distributed)
                ? claim.who().number()
                : ((TransactionStepClaim) claim).entry().is(Prepared.class) ? -1 : 0;
    }

    private String column(OfTransaction claim) {
        return name(claim.who()) + nodeSuffix(claim);
    }

    private static String name(Named who) {
        return who.name() + " (" + who.operation().client().owner() + ")";
    }

    private String nodeSuffix(OfTransaction claim) {
        return claim.who().equals(distributed)
                ? " at " + ((TransactionStepClaim) claim).entry().node()
                : "";
    }

    private double cellWidth() {
        return (width - left + gap) / columns.size() - gap;
    }

    private Box box(int column, double y, double height) {
        double indent = Math.min(left > 0 ? 400 : 40, 80.0 * (columns.size() - 1));
        double staggeredX = left + column * indent / (columns.size() - 1);
        return staggered
                ? new Box(staggeredX, y, width - left - indent, height)
                : new Box(left + column * (cellWidth() + gap), y, cellWidth(), height);
    }

    /** Draws rows of at most this height, and returns the height of the schedule. */
    double draw(double rowAtMost) {
        List<List<Claim>> rows = rows();
        double step = left == 0 ? 25 : Math.max(19, Math.min(rowAtMost, MAX_HEIGHT / rows.size()));
        double height = Math.min(27, step - 2);
        double top = staggered ? 4 : HEADING_HEIGHT;
        List<Runnable> cells = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            Box row = new Box(left, top + i * step, width - left, height);
            String moment = moment(rows.get(i).getFirst());
            if (left > 0 && (i == 0 || !moment.equals(moment(rows.get(i - 1).getFirst())))) {
                canvas.text(TIME, 0, baseline(row), moment);
            }
            for (Claim claim : rows.get(i)) {
                if (!isCell(claim)) {
                    band(claim, row);
                    continue;
                }
                Box box = box(columnIndex(claim), row.y(), height);
                if (claim instanceof TransactionStepClaim stepClaim) {
                    boxes.put(stepClaim, box);
                }
                cells.add(() -> cell((OfTransaction) claim, box));
            }
        }
        if (!staggered) {
            drawHeadings();
            new ScheduleArrows(canvas, boxes).draw(story);
        }
        cells.forEach(Runnable::run); // above the arrows that pass their columns
        return top + rows.size() * step;
    }

    /** Steps of the same millisecond share a row if they then still read from left to right. */
    private List<List<Claim>> rows() {
        List<List<Claim>> rows = new ArrayList<>();
        Claim last = null;
        for (Claim claim : story) {
            if (isCell(claim)
                    || claim instanceof EventClaim.Fault
                    || claim instanceof EventClaim.Processes
                    || claim instanceof EventClaim.Clock
                    || claim instanceof Undelivered
                    || claim instanceof Forgotten) {
                if (staggered
                        || last == null
                        || !isCell(last)
                        || !isCell(claim)
                        || columnIndex(last) >= columnIndex(claim)
                        || !moment(last).equals(moment(claim))) {
                    rows.add(new ArrayList<>());
                }
                rows.getLast().add(claim);
                last = claim;
            }
        }
        return rows;
    }

    private int columnIndex(Claim cell) {
        return columns.indexOf(column((OfTransaction) cell));
    }

    private static String moment(Claim claim) {
        return SimTime.moment(claim.atNanos());
    }

    private static double baseline(Box box) {
        return box.y() + box.height() / 2 + 5;
    }

    private void drawHeadings() {
        for (int i = 0; i < columns.size(); i++) {
            Box head = box(i, 0, HEADING_HEIGHT - 6);
            canvas.cutText(HEAD, Anchor.START, head.x() + 6, 19, columns.get(i), head.width() - 12);
            canvas.line(Role.MARK, Pen.THIN, Segment.level(head.x(), head.right(), head.bottom()));
        }
    }

    private void band(Claim claim, Box row) {
        switch (claim) {
            case Undelivered lost ->
                loss(CellSentences.undelivered(lost), lost.message().to(), row);
            case Forgotten lost ->
                loss(CellSentences.forgotten(lost), lost.write().entry().node(), row);
            case EventClaim.Processes some ->
                band(fitting(claim, row), Role.FAULT, some.nodes(), row);
            default -> band(fitting(claim, row), Role.FAULT, List.of(), row);
        }
    }

    private void loss(String text, NodeId node, Box row) {
        band(text, Role.VIOLATION, List.of(node), row);
    }

    /** The sentence of a fault, or else its label, or else its kind. */
    private String fitting(Claim claim, Box row) {
        List<String> texts = new ArrayList<>(List.of(narrator.sentence(claim).text()));
        if (claim instanceof EventClaim.Fault fault) {
            String end = fault.event().began() ? "" : "over: ";
            texts.add(end + fault.event().description().label());
            texts.add(end + fault.event().description().type().noun());
        } else if (claim instanceof EventClaim.Clock wrong) {
            texts.add("wrong clock of " + wrong.clock().node());
        }
        return texts.stream()
                .filter(text -> TEXT.width(text) + 12 <= row.width())
                .findFirst()
                .orElse(texts.getFirst());
    }

    /** A fault or a loss spans all columns, unless it fits the column of its one node. */
    private void band(String text, Role role, List<NodeId> nodes, Box row) {
        int nodeColumn = distributed != null && nodes.size() == 1
                ? columns.indexOf(name(distributed) + " at " + nodes.getFirst())
                : -1;
        Box column = nodeColumn < 0 ? row : box(nodeColumn, row.y(), row.height());
        Box box = TEXT.width(text) + 12 <= column.width() ? column : row;
        canvas.box(new Style.Paint(role, Pen.PALE), box, text);
        canvas.box(role, Pen.OUTLINE, box);
        canvas.cutText(TEXT, Anchor.START, box.x() + 6, baseline(box), text, box.width() - 12);
    }

    private void cell(OfTransaction claim, Box box) {
        CellSentences.Cell cell = CellSentences.of(claim);
        String prefix = staggered ? claim.who().name() + nodeSuffix(claim) + ": " : "";
        String text = TextWidth.cut(prefix + cell.text(), TEXT, box.width() - 12);
        String note = cell.note();
        Role role = cell.role();
        for (Claim other : story) {
            switch (other) {
                case SkewedSnapshot skew
                when skew.commit().equals(claim) ->
                    note = CellSentences.stamped(
                            ((Committed) skew.commit().step()).time(), skew.commit());
                case Blocked blocked
                when blocked.first().equals(claim) ->
                    note = "blocked for "
                            + SimTime.length(
                                    blocked.untilNanos() - blocked.first().atNanos());
                case Forgotten lost
                when lost.step().equals(claim) -> {
                    note = lost.unflushed() ? "not flushed to the disk" : note;
                    role = Role.VIOLATION;
                }
                default -> {}
            }
        }
        canvas.add(new Mark.Titled(
                new Mark.Boxes(new Style.Paint(role, Pen.PALE), List.of(box)),
                narrator.sentence((Claim) claim).text(),
                claim.operation().id()));
        canvas.text(TEXT, box.x() + 6, baseline(box), text);
        if (!note.isEmpty() && TEXT.width(text) + NOTE.width(note) + 20 <= box.width()) {
            canvas.text(NOTE, Anchor.END, box.right() - 6, baseline(box), note);
        }
    }
}

package dev.anachron.picture.view.story;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.SerialOrder;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Overlaps;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.picture.view.PictureKind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Draws a small history as textbooks do: a lane per process, a labelled bar per operation, and a
 * number for its place in a serial order.
 */
public final class HistoryDiagram {
    private static final TextStyle NAME = TextStyle.plain(16, true);
    private static final TextStyle LABEL = TextStyle.plain(15, false);
    private static final TextStyle LEGEND = TextStyle.muted(14);
    private static final TextStyle NUMBER = TextStyle.of(13, true, Role.PAPER);
    private static final double LANE_HEIGHT = 58;
    private static final double GAP = 16;
    private static final double BAR_HEIGHT = 12;
    private static final double LONGEST_LABEL = 240;
    private static final double LONGEST_NAME = 120;

    private final List<Operation> operations;
    private final Function<Operation, String> words;
    private final @Nullable SerialOrder order;
    private final Set<Integer> proof;

    /** A client has further rows for operations that overlap. */
    private final List<Row> rows;

    private final Map<Integer, Integer> rowInLane;
    private final double left;

    /**
     * The distance of each moment from the first. Only their order counts, so each bar is as wide
     * as its label needs.
     */
    private final SortedMap<Long, Double> distances = new TreeMap<>();

    private record Row(NodeId client, int number) {}

    private HistoryDiagram(
            History history,
            Function<Operation, String> words,
            @Nullable SerialOrder order,
            Set<Integer> proof) {
        this.operations =
                history.operations().stream().filter(SerialOrder::isOfClient).toList();
        this.words = words;
        this.order = order;
        this.proof = proof;
        this.rowInLane = Overlaps.rows(operations, operations.size());
        this.rows = operations.stream()
                .map(this::row)
                .distinct()
                .sorted(Comparator.comparing(Row::client).thenComparingInt(Row::number))
                .toList();
        double names = NAME.widest(rows.stream().map(row -> row.client().name()));
        this.left = GAP + Math.min(LONGEST_NAME, names);
        double distance = -GAP;
        for (long moment : operations.stream()
                .flatMap(operation -> Stream.of(begin(operation), end(operation)))
                .distinct()
                .sorted()
                .toList()) {
            distance += GAP;
            for (Operation operation : operations) {
                if (end(operation) == moment) {
                    distance = Math.max(
                            distance,
                            distances.getOrDefault(begin(operation), 0.0)
                                    + LABEL.width(label(operation))
                                    + GAP);
                }
            }
            distances.put(moment, distance);
        }
    }

    /** @param proof the numbers of the operations that contradict each other */
    public static StoryDiagram of(
            History history,
            Function<Operation, String> words,
            @Nullable SerialOrder order,
            Set<Integer> proof) {
        HistoryDiagram diagram = new HistoryDiagram(history, words, order, proof);
        return StoryDiagram.of(
                PictureKind.HISTORY,
                width -> diagram.draw("diagram wide", width),
                diagram.draw("diagram narrow", StoryDiagram.NARROW));
    }

    /**
     * An operation's start as a sort key. Instant t begins at 2t and ends at 2t + 1, so operations
     * that meet in it overlap.
     */
    private static long begin(Operation operation) {
        return 2 * operation.invokedNanos();
    }

    private static long end(Operation operation) {
        return operation.latestEffectNanos() == SimTime.NEVER
                ? Long.MAX_VALUE
                : 2 * operation.returnedNanos() + 1;
    }

    private String text(Operation operation) {
        return operation.client().owner() + " " + words.apply(operation);
    }

    private String label(Operation operation) {
        return TextWidth.cut(words.apply(operation), LABEL, LONGEST_LABEL);
    }

    private Drawing draw(String classes, double minWidth) {
        double needed = distances.values().stream().reduce(1.0, Math::max);
        double width = Math.max(minWidth, left + needed + GAP);
        ToDoubleFunction<Long> x = moment ->
                left + distances.getOrDefault(moment, 0.0) * (width - left - GAP) / needed;
        Canvas canvas = new Canvas();
        for (Row row :
                rows.stream().filter(candidate -> candidate.number() == 0).toList()) {
            canvas.cutText(NAME, Anchor.START, 0, y(row) + 5, row.client().name(), left - GAP + 1);
            canvas.line(Role.FAINT, Pen.THIN, Segment.level(left, width, y(row)));
        }
        for (Operation operation : operations) {
            Role role = proof.contains(operation.id())
                    ? Role.VIOLATION
                    : !operation.ok()
                            ? Role.INDETERMINATE
                            : operation.isRead() ? Role.READ : Role.WRITE;
            double from = x.applyAsDouble(begin(operation));
            Box bar = new Box(
                    from,
                    y(row(operation)) - BAR_HEIGHT / 2,
                    x.applyAsDouble(end(operation)) - from,
                    BAR_HEIGHT);
            canvas.box(new Style.Paint(role, Pen.FAINT), bar, text(operation));
            canvas.box(role, Pen.THIN, bar);
            canvas.text(LABEL, from + 2, bar.y() - 9, label(operation));
        }
        if (order != null) {
            drawOrder(canvas, order, x);
        }
        List<String> legend = TextWidth.lines(legend(), LEGEND, width, 5);
        double bottom =
                canvas.textLines(LEGEND, 0, LANE_HEIGHT * rows.size(), VersionGrid.LINE, legend);
        String description = legend()
                + operations.stream()
                        .map(operation -> " " + text(operation) + ".")
                        .collect(Collectors.joining());
        return canvas.drawing(
                new Style.Classes(classes), width, bottom + BAR_HEIGHT, "", description);
    }

    /**
     * A linearization point lies after the calls of all earlier operations, and before the answers
     * to all later ones.
     */
    private void drawOrder(Canvas canvas, SerialOrder serial, ToDoubleFunction<Long> x) {
        List<Operation> all = serial.operations();
        for (int i = 0; i < all.size(); i++) {
            List<Operation> earlier = all.subList(serial.realTime() ? 0 : i, i + 1);
            List<Operation> later = all.subList(i, serial.realTime() ? all.size() : i + 1);
            double earliest = x.applyAsDouble(earlier.stream()
                    .map(HistoryDiagram::begin)
                    .max(Long::compare)
                    .orElseThrow());
            double latest = x.applyAsDouble(
                    later.stream().map(HistoryDiagram::end).min(Long::compare).orElseThrow());
            double share = serial.realTime() ? 0.15 + 0.7 * (i + 0.5) / all.size() : 0.5;
            double pointX = earliest + share * (latest - earliest);
            double pointY = y(row(all.get(i)));
            canvas.add(Mark.Dots.circle(new Style.Paint(Role.MARK, Pen.FULL), 21, pointX, pointY));
            canvas.text(NUMBER, Anchor.MIDDLE, pointX, pointY + 4.5, Integer.toString(i + 1));
        }
    }

    private String legend() {
        return "Each bar lasts from a call to its answer. Time runs to the right, but is not to scale."
                + (order == null
                        ? ""
                        : order.realTime()
                                ? " Each number marks a linearization point."
                                : " The numbers give an order that keeps the order of each process.")
                + (proof.isEmpty() ? "" : " The verdict names the orange operations.");
    }

    private Row row(Operation operation) {
        return new Row(operation.client().owner(), rowInLane.getOrDefault(operation.id(), 0));
    }

    private double y(Row row) {
        return LANE_HEIGHT * (rows.indexOf(row) + 1) - 22;
    }
}

package dev.anachron.picture.view.summary;

import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.Label;
import dev.anachron.picture.layout.TimeScale;
import dev.anachron.picture.layout.TimeSpan;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.view.summary.FilmRecords.DrawnOperation;
import dev.anachron.player.Film;
import dev.anachron.report.Grouping;
import dev.anachron.trace.FaultType;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Draws faults, answers and ticks along the time axis of the whole run. */
record Ruler(Canvas canvas, Film film, double left, double right) {
    /** The greatest distance of a name from its fault. */
    private static final double NAME_REACH = 320;

    /**
     * With more faults than this, a label must not stand above a fault of another type, which it
     * would seem to name.
     */
    private static final int FEW_FAULTS = 2;

    private static final String GAP = "\u00a0\u00a0";

    static final double FAULT_Y = 18;

    /** A little more than the thickness of a fault's stripes. */
    private static final int STRIPE_SPACING = 8;

    /** Marks closer than this are drawn as one. */
    private static final double MERGE_DISTANCE = 2;

    private static final int TICKS = 6;

    private TimeScale scale() {
        return new TimeScale(new TimeSpan(0, Math.max(1, film.endNanos())), left, right);
    }

    double x(long nanos) {
        return scale().x(nanos);
    }

    void drawFault(Film.Fault fault, double y) {
        double from = x(fault.atNanos());
        double to = Math.max(from + 4, x(fault.untilNanos()));
        drawStripes(canvas, Segment.level(from, to, y), fault.what());
    }

    /** Draws the black and yellow stripes that stand for a fault. */
    static void drawStripes(Canvas canvas, Segment line, String title) {
        canvas.add(new Mark.Lines(Styles.FAULT, List.of(line)), title);
        canvas.line(Styles.FAULT_STRIPES, line);
    }

    /**
     * Draws faults above everything else, with as many names as there is space for. The first
     * faults get that space first.
     */
    void drawFaults(List<Film.Fault> faults) {
        BitSet upperRowPixels = new BitSet();
        BitSet faultPixels = new BitSet();
        for (Film.Fault fault : faults) {
            // Stripes that touch would look like one fault, so the later one is set lower.
            boolean free =
                    upperRowPixels.get(from(fault), to(fault) + STRIPE_SPACING).isEmpty();
            if (free) {
                upperRowPixels.set(from(fault), to(fault) + STRIPE_SPACING);
            }
            faultPixels.set(from(fault), to(fault) + 1);
            drawFault(fault, free ? FAULT_Y : FAULT_Y + STRIPE_SPACING);
        }
        if (faults.size() <= FEW_FAULTS) {
            // Names that stand side by side would read as one.
            String gap = faults.size() > 1 ? GAP : "";
            faults.forEach(fault -> drawNames(
                    List.of(fault),
                    (x(fault.atNanos()) + x(fault.untilNanos())) / 2,
                    Label.Reach.sideways(NAME_REACH),
                    gap));
            return;
        }
        // Faults that overlap share a label, since it is above all of them.
        Map<Integer, List<Film.Fault>> byStart = Grouping.by(
                faults.stream(), fault -> faultPixels.previousClearBit(from(fault)) + 1);
        byStart.forEach((start, overlapping) -> {
            int end = faultPixels.nextClearBit(start);
            List<FaultType> types =
                    overlapping.stream().map(Film.Fault::type).distinct().toList();
            BitSet others = new BitSet();
            faults.stream()
                    .filter(fault -> !types.equals(List.of(fault.type())))
                    .forEach(fault -> others.set(from(fault), to(fault) + 1));
            double before = Math.max(0, others.previousSetBit(start - 1));
            double after = others.nextSetBit(end) < 0 ? right : others.nextSetBit(end);
            Box room = new Box(before, 0, after - before, FAULT_Y);
            drawNames(
                    overlapping,
                    (start + end) / 2.0,
                    new Label.Reach((end - start) / 2.0 + STRIPE_SPACING, 0, room),
                    GAP);
        });
    }

    private void drawNames(List<Film.Fault> faults, double x, Label.Reach reach, String gap) {
        FaultLabels labels = new FaultLabels(film);
        Function<Function<Film.Fault, String>, String> joined =
                name -> faults.stream().map(name).distinct().collect(Collectors.joining(", "));
        canvas.label(
                Styles.BOLD,
                Anchor.MIDDLE,
                x,
                10.5,
                reach,
                gap + joined.apply(labels::text) + gap,
                gap + joined.apply(labels::name),
                gap + joined.apply(fault -> fault.type().noun()),
                "");
    }

    private int from(Film.Fault fault) {
        return (int) x(fault.atNanos());
    }

    private int to(Film.Fault fault) {
        return Math.max(from(fault), (int) x(Math.min(fault.untilNanos(), film.endNanos())));
    }

    void drawLine(double y) {
        canvas.line(Styles.GRID, Segment.level(left, right, y));
    }

    /** Draws the ends of operations. */
    void drawMarks(Style style, List<DrawnOperation> calls, double y) {
        List<Segment> marks = new ArrayList<>();
        long[] ends =
                calls.stream().mapToLong(DrawnOperation::returnedNanos).sorted().toArray();
        for (long end : ends) {
            double x = x(end);
            boolean joins = !marks.isEmpty() && x - marks.getLast().endX() <= MERGE_DISTANCE;
            marks.add(Segment.level(joins ? marks.removeLast().x() : x, x + 1, y));
        }
        canvas.add(new Mark.Lines(style, marks));
    }

    void drawAxis(double y) {
        for (long at : scale().ticks(TICKS)) {
            Anchor anchor =
                    at == 0 ? Anchor.START : x(at) > right - 20 ? Anchor.END : Anchor.MIDDLE;
            canvas.optionalText(
                    Styles.MUTED, anchor, x(at), y, at == 0 ? "0" : scale().label(at, TICKS));
        }
    }
}

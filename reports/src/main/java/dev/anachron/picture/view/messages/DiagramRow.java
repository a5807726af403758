package dev.anachron.picture.view.messages;

import dev.anachron.base.SimTime;
import dev.anachron.observation.FaultReport;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.Canvas.Flaws;
import dev.anachron.picture.layout.Marks;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.view.ValueColours;
import dev.anachron.picture.view.messages.DiagramSheet.Half;
import dev.anachron.report.Judged;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lays out one space-time diagram, or two side by side with the same lane positions, colours and
 * footnotes, and finds the largest type that fits.
 */
public final class DiagramRow {
    public static final double GAP = 36;

    private static final int LARGEST_POINTS = 18;
    private static final int FAULTS_AT_MOST = 3;
    private static final double MIN_LANE_DISTANCE = 44;

    /** The room for texts above the first lane, and for texts and times below the last. */
    private static final double ABOVE = 26;

    private static final double BELOW = 40;

    private final List<Half> halves = new ArrayList<>();
    private final DiagramFoot foot;

    /**
     * A row of these diagrams.
     *
     * @param accused the variants whose wrong requests get the colour of a violation
     * @param numbered whether the row has footnotes and a legend
     */
    public DiagramRow(
            List<DiagramPicture> pictures,
            ValueColours colours,
            Predicate<Judged> accused,
            boolean numbered) {
        List<LaneOrder> orders = LaneOrder.of(pictures);
        boolean moreFaults = IntStream.range(0, pictures.size())
                .anyMatch(i -> faultRows(pictures.get(i), orders.get(i)).count() > FAULTS_AT_MOST);
        this.foot = new DiagramFoot(pictures, numbered, moreFaults);
        for (DiagramPicture picture : pictures) {
            LaneOrder lanes = orders.get(halves.size());
            halves.add(new Half(
                    picture,
                    lanes,
                    faultRows(picture, lanes).limit(FAULTS_AT_MOST).toList(),
                    foot.notes(halves.size()),
                    DiagramPicture.colours(pictures, colours),
                    accused.test(picture.judged())));
        }
    }

    private static Stream<FaultReport> faultRows(DiagramPicture picture, LaneOrder lanes) {
        return picture.faults.stream().filter(fault -> !fault.equals(lanes.cut()));
    }

    public DiagramFoot foot() {
        return foot;
    }

    private double above() {
        int faults = halves.stream().mapToInt(half -> half.faults().size()).reduce(0, Math::max);
        return ABOVE + secondRow(0) + DiagramSheet.FAULT_ROW * faults;
    }

    private double below() {
        return BELOW + secondRow(halves.getFirst().lanes().lastRow());
    }

    /** The room for a second row of texts, if the client in this row has several requests. */
    private double secondRow(double row) {
        boolean several = halves.stream()
                .anyMatch(half -> half.picture().diagram.requests().stream()
                                .filter(request ->
                                        half.lanes().row(request.client().owner()) == row)
                                .count()
                        > 1);
        return several ? 18 : 0;
    }

    /** The height that the row needs before its type grows. */
    public double leastHeight() {
        return above() + MIN_LANE_DISTANCE * halves.getFirst().lanes().lastRow() + below();
    }

    /**
     * The largest factor at which the lanes fit, no text gets shorter, and no more are crossed.
     *
     * @param points the points that one unit has on a slide, where type grows by whole points
     */
    public double scale(Box halfBox, double points) {
        boolean crowded =
                halves.stream().anyMatch(half -> half.picture().diagram.isCrowded());
        double perPoint = 1 / (DiagramGrid.SMALL.size() * points);
        List<Double> fitting = IntStream.rangeClosed(1, LARGEST_POINTS)
                .mapToObj(size -> size * perPoint)
                .filter(factor ->
                        !crowded && factor > 1 && leastHeight() * factor <= halfBox.height())
                .toList();
        List<Flaws> unscaledFlaws = fitting.isEmpty() ? List.of() : flaws(halfBox, 1);
        double best = 1;
        // A binary search that tries the largest factor first.
        for (int low = 0, high = fitting.size() - 1; low <= high; ) {
            int tried = best == 1 && high == fitting.size() - 1 ? high : (low + high) / 2;
            List<Flaws> grown = flaws(halfBox, fitting.get(tried));
            if (IntStream.range(0, unscaledFlaws.size())
                    .allMatch(i -> grown.get(i).isAsGood(unscaledFlaws.get(i)))) {
                best = fitting.get(tried);
                low = tried + 1;
            } else {
                high = tried - 1;
            }
        }
        return best;
    }

    private List<Flaws> flaws(Box halfBox, double scale) {
        return halves.stream()
                .map(half -> sheet(half, halfBox, scale, SimTime.NEVER).flaws())
                .toList();
    }

    private DiagramSheet sheet(Half half, Box halfBox, double scale, long untilNanos) {
        double height = halfBox.height() / scale;
        Box lanes = new Box(0, above(), halfBox.width() / scale, height - above() - below());
        return new DiagramSheet(half, lanes, height, untilNanos);
    }

    /**
     * Draws one of the diagrams up to a moment, enlarged by a factor so that it fills its box,
     * which is like the first one's.
     */
    public Drawing draw(int index, Box first, double scale, long untilNanos) {
        Drawing drawing = sheet(halves.get(index), first, scale, untilNanos).drawing();
        return Marks.placed(drawing, scale, index * (first.width() + GAP), first.y());
    }

    /** A single diagram, and whether its texts had room. */
    public record Alone(Drawing drawing, boolean whole) {}

    /** Draws a single diagram with its footnotes, at least this high. */
    public static Alone alone(
            DiagramPicture picture,
            ValueColours colours,
            String classes,
            double width,
            double height) {
        DiagramRow row = new DiagramRow(List.of(picture), colours, any -> true, true);
        double below = row.foot.write(new Canvas(), width, 0, List.of());
        double body = Math.max(row.leastHeight(), height - below);
        DiagramSheet sheet =
                row.sheet(row.halves.getFirst(), new Box(0, 0, width, body), 1, SimTime.NEVER);
        Canvas canvas = new Canvas();
        double bottom = row.foot.write(canvas, width, body, List.of());
        Drawing foot = canvas.drawing(
                new Style.Classes(classes), width, bottom, "", picture.description());
        return new Alone(foot.under(Marks.moved(sheet.drawing(), 0, 0)), sheet.isWhole());
    }

    public double widthOfEach(double width) {
        return (width + GAP) / halves.size() - GAP;
    }
}

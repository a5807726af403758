package dev.anachron.page;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.Marks;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Style.Paint;
import dev.anachron.picture.view.Slide;
import dev.anachron.picture.view.ValueColours;
import dev.anachron.picture.view.messages.DiagramPicture;
import dev.anachron.picture.view.messages.DiagramRow;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.scenario.SetupValue;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lays out a slide with one space-time diagram, or with two side by side. It also makes the steps
 * of a reveal: copies that stop at earlier moments, so that an audience can guess the rest.
 */
public final class DiagramSlide {
    private static final double WIDTH = 1000;
    private static final double SEVERAL_WIDTH = 1140;
    private static final Style.Classes CLASSES = new Style.Classes("diagram");

    /**
     * Settings that the set-up line omits unless they differ, since the arrows show whom a client
     * asks and how long a message took.
     */
    private static final List<String> DRAWN_SETTINGS =
            List.of("sees", "routing", "regions", "between");

    /**
     * Settings that the set-up line omits, since they could seem to contradict the R and W that the
     * requests really used.
     */
    private static final List<String> QUORUMS = List.of("read-quorum", "write-quorum");

    private final Report report;
    private final List<DiagramPicture> pictures;
    private final List<Judged> variants;
    private final Wishes wishes;
    private final List<HalfHeading> headings = new ArrayList<>();

    /**
     * What the author asks for.
     *
     * @param headings the texts above the halves; empty for none
     * @param steps for each step, the moment up to which each diagram is drawn
     */
    record Wishes(String title, List<String> headings, boolean bare, List<List<Long>> steps) {}

    DiagramSlide(Report report, List<MessageDiagram> diagrams, Wishes wishes) {
        this.report = report;
        this.pictures = diagrams.stream()
                .map(diagram -> new DiagramPicture(diagram, diagrams))
                .toList();
        this.variants = pictures.stream().map(DiagramPicture::judged).toList();
        this.wishes = wishes;
        for (int i = 0; i < 2 && variants.size() == 2; i++) {
            HalfHeading own = HalfHeading.of(report, variants.get(i), variants.get(1 - i));
            headings.add(wishes.bare ? own.withOutcome("") : own);
        }
    }

    /** The footnotes that a bare picture of these diagrams lacks, and what it leaves out. */
    public static List<String> footnotes(List<MessageDiagram> diagrams) {
        List<DiagramPicture> pictures =
                diagrams.stream().map(DiagramPicture::new).toList();
        DiagramRow row = new DiagramRow(pictures, ValueColours.NONE, _ -> true, false);
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < diagrams.size(); i++) {
            String where =
                    diagrams.size() > 1 ? " in ‘" + diagrams.get(i).judged().name() + "’" : "";
            row.foot()
                    .footnotes()
                    .get(i)
                    .forEach(text -> lines.add("Footnote" + where + ": " + text));
        }
        lines.add("Legend: " + row.foot().legend(List.of()));
        return lines;
    }

    /** The name of the slide's first variant. */
    String variant() {
        return variants.getFirst().name();
    }

    /** Whether the slide's halves differ in more than their verdicts. */
    boolean differs() {
        return !pictures.get(0).content().equals(pictures.get(1).content());
    }

    /** For each lane, the values that it shows in turn. */
    Stream<List<String>> values() {
        return pictures.stream().flatMap(picture -> picture.values().stream());
    }

    /** The whole slide, and then its steps. */
    List<Slide> slides(ValueColours colours) {
        // If one half failed, lesser errors of the other half are named, but not coloured.
        boolean contrasted = headings.stream().anyMatch(HalfHeading::wrong);
        DiagramRow row = new DiagramRow(
                pictures,
                colours,
                judged -> !contrasted || headings.get(variants.indexOf(judged)).wrong(),
                !wishes.bare);
        double width = pictures.size() == 1 ? WIDTH : SEVERAL_WIDTH;
        double halfWidth = row.widthOfEach(width);
        Slide empty = slide(true, Drawing.NONE);
        double room = Math.min(
                empty.room(width), slide(wishes.steps.isEmpty(), Drawing.NONE).room(width));
        double top = writeHeadings(new Canvas(), halfWidth, true);
        double footHeight = row.foot().write(new Canvas(), width, 0, List.of());
        Box body = new Box(0, top, halfWidth, Math.max(row.leastHeight(), room - top - footHeight));
        double scale = row.scale(body, empty.points(width));
        List<Slide> slides = new ArrayList<>();
        // Step -1 is the finished slide.
        for (int step = -1; step < wishes.steps.size(); step++) {
            boolean isFinal = step < 0;
            Canvas frame = new Canvas();
            writeHeadings(frame, halfWidth, isFinal);
            List<Long> moments = isFinal ? List.of() : wishes.steps.get(step);
            row.foot().write(frame, width, body.bottom(), moments);
            if (pictures.size() > 1) {
                frame.line(
                        new Paint(Role.FAINT, Pen.THIN),
                        new Segment(width / 2, 0, width / 2, body.bottom()));
            }
            // Title and question differ in height. Padding keeps the diagram in place on all steps.
            double spare = slide(isFinal, Drawing.NONE).room(width) - room;
            Drawing drawing = frame.drawing(
                    CLASSES,
                    width,
                    body.bottom() + footHeight + spare,
                    isFinal ? wishes.title : "",
                    isFinal ? description() : "A space-time diagram up to an open request.");
            for (int i = 0; i < pictures.size(); i++) {
                long untilNanos = isFinal ? SimTime.NEVER : moments.get(i);
                drawing = drawing.under(row.draw(i, body, scale, untilNanos));
            }
            slides.add(slide(isFinal, Marks.moved(drawing, 0, spare)));
        }
        return slides;
    }

    private String description() {
        return pictures.stream()
                .map(picture ->
                        (pictures.size() > 1 ? "In ‘" + picture.judged().name() + "’, " : "")
                                + picture.description())
                .collect(Collectors.joining(" "));
    }

    /**
     * The title or the name of a variant may be the answer, so a step has only the scenario's
     * question.
     */
    private Slide slide(boolean isFinal, Drawing drawing) {
        SetUpLine all = MessageSlides.setUp(report, variants);
        List<String> parties = pictures.stream()
                .flatMap(picture -> picture.diagram().lanes().stream())
                .map(NodeId::name)
                .toList();
        List<SetupValue> shown = all.values().stream()
                .filter(value ->
                        !DRAWN_SETTINGS.contains(value.key()) || all.differing().contains(value))
                .filter(value -> !QUORUMS.contains(value.key()))
                .filter(value -> value.party().isEmpty() || parties.contains(value.party()))
                .toList();
        String question = report.scenario().question();
        return wishes.bare
                ? Slide.bare(drawing)
                : new Slide(
                        isFinal
                                ? wishes.title
                                : question.isBlank() ? "What happens next?" : question,
                        new SetUpLine("", shown, all.differing()),
                        "",
                        drawing,
                        MessageSlides.source(report, isFinal ? variants : List.of()));
    }

    /**
     * Writes the headings of the halves, and returns their lower edge. A step of a reveal shows
     * only the settings.
     */
    private double writeHeadings(Canvas canvas, double halfWidth, boolean isFinal) {
        double bottom = 0;
        for (int i = 0; i < headings.size(); i++) {
            HalfHeading heading = wishes.headings.isEmpty()
                    ? headings.get(i)
                    : headings.get(i).written(wishes.headings.get(i), halfWidth);
            Box from = new Box(i * (halfWidth + DiagramRow.GAP), 0, halfWidth, 0);
            double y = heading.write(canvas, isFinal ? canvas : new Canvas(), from, false);
            bottom = Math.max(bottom, y + 6);
        }
        return bottom;
    }
}

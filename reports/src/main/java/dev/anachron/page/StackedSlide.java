package dev.anachron.page;

import dev.anachron.check.Measure;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.Marks;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.view.Slide;
import dev.anachron.picture.view.story.StoryDiagram;
import dev.anachron.picture.view.story.StoryPair;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.report.contrast.ComparedSubject;
import dev.anachron.report.contrast.Rivals;
import dev.anachron.report.measure.MeasureText;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Trait;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lays out a slide with the pictures of two variants, one above the other. */
record StackedSlide(StoryPair pair, List<HalfHeading> headings) {
    private static final double WIDEST = 1600;
    private static final double GAP = 14;
    private static final double LOWEST_ROW = 19;
    private static final double HIGHEST_ROW = 40;

    static Optional<Slide> of(Report report, Rivals rivals) {
        return StoryPair.of(rivals, report.summary()).map(pair -> {
            List<Judged> both = List.of(rivals.failure(), rivals.cure());
            SetUpLine setUp = MessageSlides.setUp(report, both);
            String source = MessageSlides.source(report, both);
            List<HalfHeading> headings = List.of(
                    heading(report, rivals.failure(), rivals.cure(), rivals.subject()),
                    heading(report, rivals.cure(), rivals.failure(), rivals.subject()));
            Slide frame = new Slide(report.title(), setUp, "", Drawing.NONE, source);
            Drawing drawing = new StackedSlide(pair, headings).fitting(frame);
            return new Slide(report.title(), setUp, "", drawing, source);
        });
    }

    /**
     * The heading of a half. It has the outcome on the variant's card, unless the pictures show
     * another measure, such as leader changes.
     */
    private static HalfHeading heading(
            Report report, Judged judged, Judged other, Subject subject) {
        HalfHeading card = HalfHeading.of(report, judged, other);
        return !(subject instanceof Measure measure)
                        || !measure.has(Trait.OF_WHOLE_RUN)
                        || subject.equals(ComparedSubject.of(report))
                ? card
                : card.withOutcome(MeasureText.of(judged, subject) + " "
                        + measure.words().after(Findings.number(judged, subject))
                        + ".");
    }

    /**
     * The drawing on the narrowest sheet that fits the frame, which gives the largest letters, with
     * rows as high as the room allows.
     */
    private Drawing fitting(Slide frame) {
        double width = StoryDiagram.SLIDE;
        while (width < WIDEST && draw(width, LOWEST_ROW).height() > frame.room(width)) {
            width += 50;
        }
        for (double rowHeight = HIGHEST_ROW; ; rowHeight -= 3) {
            Drawing drawing = draw(width, rowHeight);
            if (rowHeight <= LOWEST_ROW || drawing.height() <= frame.room(width)) {
                return drawing;
            }
        }
    }

    private Drawing draw(double width, double rowHeight) {
        Canvas canvas = new Canvas();
        Drawing body = Drawing.NONE;
        List<String> description = new ArrayList<>();
        List<Drawing> halves = pair.draw(width, rowHeight);
        double bottom = -GAP;
        for (int i = 0; i < halves.size(); i++) {
            if (i > 0) {
                canvas.line(
                        new Style.Paint(Role.FAINT, Pen.THIN),
                        Segment.level(0, width, bottom + GAP / 2));
            }
            HalfHeading heading = headings.get(i);
            Drawing half = halves.get(i);
            double top =
                    heading.write(canvas, canvas, new Box(0, bottom + GAP, width, 0), true) + 4;
            body = body.under(Marks.moved(half, 0, top));
            description.add(
                    heading.lead().words() + ": " + heading.outcome() + " " + half.description());
            bottom = top + half.height();
        }
        return canvas.drawing(
                        new Style.Classes("diagram"),
                        width,
                        bottom,
                        "",
                        String.join(" ", description))
                .under(body);
    }
}

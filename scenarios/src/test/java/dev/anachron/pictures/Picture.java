package dev.anachron.pictures;

import dev.anachron.page.MessageSlides;
import dev.anachron.page.PageView;
import dev.anachron.page.Slides;
import dev.anachron.page.VariantView;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.view.PictureKind;
import dev.anachron.picture.view.Slide;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.messages.Cause;
import dev.anachron.report.messages.Cure;
import dev.anachron.report.messages.DiagramChoice;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.report.messages.SlideContent;
import dev.anachron.report.summary.Pictured;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A slide or a first picture of a scenario.
 *
 * @param name such as {@code slide-1}, {@code slide-1-step-2}, {@code side-by-side} or
 *     {@code cure/messages}
 * @param diagrams its space-time diagrams from left to right; none for other kinds of picture
 * @param step whether it is a step of a reveal, which shows only the beginning of its diagrams
 */
record Picture(
        Report report, String name, Slide slide, List<MessageDiagram> diagrams, boolean step) {
    /** What lies between the slide's set-up and its source. */
    Drawing drawing() {
        return slide.picture();
    }

    static List<Picture> of(Report report) {
        PageView page = PageView.of(report);
        List<SlideContent> contents = SlideContent.of(report);
        List<Picture> all = new ArrayList<>();
        for (Slides.Named one : page.slides().all()) {
            boolean again = one.name().equals(MessageSlides.SIDE_BY_SIDE)
                    && page.slides().aimed().stream()
                            .anyMatch(own -> own.slide().equals(one.slide()));
            if (!again) {
                all.add(of(report, contents, one));
            }
        }
        for (int i = 0; i < report.variants().size(); i++) {
            Judged judged = report.variants().get(i);
            VariantView view = page.variants().get(i);
            all.add(new Picture(
                    report,
                    judged.variant().name() + "/why",
                    Slide.bare(view.glance().drawing()),
                    view.glance().kind() == PictureKind.MESSAGES
                            ? List.of(first(report, judged))
                            : List.of(),
                    false));
        }
        return all;
    }

    private static Picture of(Report report, List<SlideContent> contents, Slides.Named one) {
        for (SlideContent content : contents) {
            if (one.name().startsWith(content.file())) {
                boolean step = !content.diagrams().isEmpty() && !one.name().equals(content.file());
                return new Picture(report, one.name(), one.slide(), content.diagrams(), step);
            }
        }
        if (one.name().equals(MessageSlides.MESSAGES)) {
            Judged judged = report.variants().stream()
                    .filter(any -> any.variant().name().equals(one.variant()))
                    .findFirst()
                    .orElseThrow();
            List<MessageDiagram> own = List.of(MessageDiagram.of(judged, report.summary()));
            return new Picture(report, one.variant() + "/" + one.name(), one.slide(), own, false);
        }
        // Only the pair of space-time diagrams has a title of its own; a stacked one has none.
        List<MessageDiagram> pair = Cure.of(report)
                .filter(_ -> !one.slide().picture().title().isEmpty())
                .map(cure -> List.of(cure.failure(), cure.cure()))
                .orElse(List.of());
        return new Picture(report, one.name(), one.slide(), pair, false);
    }

    private static MessageDiagram first(Report report, Judged judged) {
        Pictured chosen = report.summary().variant(judged).picture();
        Pictured.OfMessages messages = (Pictured.OfMessages)
                (chosen instanceof Pictured.OfSteps steps ? steps.otherwise() : chosen);
        Cause cause = new Cause.OfRequest(DiagramChoice.request(judged, messages));
        return MessageDiagram.of(judged, List.of(cause), Map.of());
    }
}

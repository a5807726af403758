package dev.anachron.page;

import dev.anachron.picture.view.Slide;
import dev.anachron.picture.view.ValueColours;
import dev.anachron.report.content.Report;
import dev.anachron.report.messages.MessageDiagram;

import java.util.List;

/** Draws diagrams that a test has chosen. */
public final class AnySlide {
    private AnySlide() {}

    /**
     * A slide with one diagram, or with those of two variants side by side, and with colours of its
     * own.
     */
    public static Slide of(Report report, String title, List<MessageDiagram> diagrams) {
        DiagramSlide slide = new DiagramSlide(
                report, diagrams, new DiagramSlide.Wishes(title, List.of(), false, List.of()));
        return slide.slides(new ValueColours(List.of(), slide.values().toList()))
                .getFirst();
    }
}

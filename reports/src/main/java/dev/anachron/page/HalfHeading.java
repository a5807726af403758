package dev.anachron.page;

import dev.anachron.answer.VariantHeadline;
import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.report.text.Texts;

import java.util.List;
import java.util.stream.Stream;

/**
 * The heading above one of two variants that a slide shows side by side: a bold line, the outcome,
 * and the settings in grey. It also draws itself.
 *
 * @param lead the bold line: the author's words, else short settings, else the variant's name
 * @param settings the settings in which this half's variant differs from the other
 * @param wrong whether the variant had the error that the question is about, or did grave harm
 */
record HalfHeading(Part lead, String outcome, String settings, boolean wrong) {
    private static final TextStyle BOLD = TextStyle.plain(19, true);
    private static final TextStyle GREY = TextStyle.muted(16);
    private static final double LINE_HEIGHT = 23;
    private static final double GAP = 28;

    record Part(String words, TextStyle look) {}

    static HalfHeading of(Report report, Judged judged, Judged other) {
        VariantHeadline outcome = VariantHeadline.ofCard(judged, report);
        SetUpLine difference = SetUpLine.difference(judged, other);
        boolean plain =
                difference.isPlain() && SetUpLine.difference(other, judged).isPlain();
        return new HalfHeading(
                new Part(plain ? difference.text() : judged.name(), BOLD),
                Texts.sentence(outcome.text()),
                difference.text(),
                outcome.failed());
    }

    HalfHeading withOutcome(String text) {
        return new HalfHeading(lead, text, settings, wrong);
    }

    /**
     * This heading with an author's text. The sentences or clauses that fit into one line are bold,
     * and the rest replaces the outcome.
     */
    HalfHeading written(String text, double width) {
        int fits = TextWidth.fitting(text, BOLD, width);
        int end = Stream.of(". ", ": ", ", ")
                .map(mark -> text.lastIndexOf(mark, fits - 1) + 1)
                .filter(at -> at > 0 && fits < text.length())
                .findFirst()
                .orElse(fits);
        return new HalfHeading(
                new Part(text.substring(0, end), look(true)), text.substring(end), settings, wrong);
    }

    private TextStyle look(boolean bold) {
        return TextStyle.of(bold ? BOLD.size() : 18, bold, wrong ? Role.VIOLATION : Role.MARK);
    }

    /**
     * Writes the heading, and returns its lower edge.
     *
     * @param answers the canvas for all but the settings, since even a name may give the answer
     *     away
     * @param flows whether a part follows in the same line if it fits
     */
    double write(Canvas canvas, Canvas answers, Box from, boolean flows) {
        List<Part> parts = List.of(
                new Part(TextWidth.cut(lead.words, BOLD, from.width()), lead.look),
                new Part(VariantHeadline.unbroken(outcome), look(false)),
                new Part(lead.words.equals(settings) ? "" : settings, GREY));
        double y = from.y();
        double x = from.width();
        for (Part part : parts) {
            for (String line : TextWidth.lines(part.words, part.look, from.width(), 4)) {
                if (!flows || x + part.look.width(part.words) > from.width()) {
                    x = 0;
                    y += LINE_HEIGHT;
                }
                Canvas target = part.words.equals(settings) ? canvas : answers;
                target.text(
                        part.look, Anchor.START, from.x() + x, y - 5, line.replace('\u00a0', ' '));
                x += part.look.width(line) + GAP;
            }
        }
        return y;
    }
}

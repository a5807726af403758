package dev.anachron.page;

import dev.anachron.answer.VariantHeadline;
import dev.anachron.check.Measures;
import dev.anachron.check.SubjectNames;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.text.Texts;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.scenario.Expectation.Written;
import dev.anachron.subject.Subject;

import java.util.List;

/**
 * The texts on a variant's card in the page: its name, story, changes, expectations and headline
 * ({@code mark}).
 */
public record VariantRow(
        String anchor,
        String name,
        String story,
        List<String> changes,
        List<String> vacuous,
        List<Expected> expectations,
        VariantHeadline mark,
        boolean transactions) {
    /** The first sentences of a story may have this many characters. */
    private static final int OPENING = 95;

    /**
     * An expectation and its result.
     *
     * @param idle whether the expectation was met only because nothing tested it
     */
    public record Expected(
            boolean met, Badge badge, Written written, String measured, boolean idle) {

        /** The line in words: {@code aborted attempts: at least 1}. */
        public String words() {
            return SubjectNames.parse(written.subject()).label() + ": " + written.demandInWords();
        }

        /** The demand without its subject. */
        public String demand() {
            return written.demand();
        }
    }

    /** What is special about the variant: its story, or else its changes. */
    public String about() {
        if (!story.isEmpty()) {
            return story;
        }
        return changes.isEmpty() ? "The base set-up." : String.join("; ", changes);
    }

    /** The first sentences of the story. */
    public String brief() {
        return Texts.opening(story, OPENING);
    }

    static VariantRow of(Judged judged, String anchor, String story, VariantHeadline mark) {
        return new VariantRow(
                anchor,
                judged.name(),
                story,
                judged.variant().changes(),
                new Vacuity(judged).reasons(),
                judged.expectations().stream().map(met -> expected(judged, met)).toList(),
                mark,
                !Double.isNaN(Findings.number(judged, Measures.ABORTS)));
    }

    /** The expectations about one checker or measure. */
    static List<Expected> expected(Judged judged, Subject subject) {
        return judged.expectations().stream()
                .filter(met -> met.expectation().subject().equals(subject))
                .map(met -> expected(judged, met))
                .toList();
    }

    private static Expected expected(Judged judged, Judged.Met met) {
        boolean idle = new Vacuity(judged).idle(met);
        return new Expected(
                !met.refuted(),
                (met.met() && !idle) || met.refuted()
                        ? Badge.met(met.met())
                        : Badge.open(idle ? "untested" : "not with this seed"),
                met.expectation().written(),
                met.measured(),
                idle);
    }
}

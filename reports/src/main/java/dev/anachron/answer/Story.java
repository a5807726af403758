package dev.anachron.answer;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.story.Stories;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.report.summary.VariantSummary;
import dev.anachron.report.text.Texts;
import dev.anachron.report.violation.Focus;
import dev.anachron.subject.Trait;

import java.util.List;
import java.util.Optional;

/**
 * The explanation of a variant's result that the page and the terminal print: why a promise was
 * violated, or why it held.
 *
 * @param title empty if there is nothing to tell
 * @param heading the finding in one line
 * @param steps sentences in the order of events
 */
public record Story(String title, String heading, List<Evidence> steps) {
    static final Story NONE = new Story("", "", List.of());

    /** The story of the variant's finding; empty if it has none. */
    public static Optional<Story> ofFinding(Judged judged, RunSummary summary) {
        return summary.focus(judged)
                .map(focus -> new Story(
                        title(focus, judged, summary.variant(judged)),
                        focus.heading(judged),
                        new Stories(judged).stepsOrEvidence(focus.finding())));
    }

    private static String title(Focus focus, Judged judged, VariantSummary shown) {
        if (focus.finding().subject().has(Trait.OF_WAITS)) {
            return "What was waited for";
        }
        // The story of the stalest read is about a number, but it proves a violation. The story of
        // an expected number of aborts does not.
        boolean broke = shown.violated() && !judged.brokenPromises().isEmpty();
        return focus.isError(judged) || broke || shown.wrong()
                ? "Why it was violated"
                : "What happened";
    }

    /** The story of the variant's finding, or else why a promise held. */
    public static Story of(Judged judged, Report report) {
        VariantSummary shown = report.summary().variant(judged);
        return ofFinding(judged, report.summary())
                .orElseGet(() -> shown.wrong()
                        ? unpromised(judged, shown)
                        : new WhyItHeld(judged, report).story());
    }

    /** The explanation of an error that breaks no promise. */
    private static Story unpromised(Judged judged, VariantSummary shown) {
        String more = judged.brokenPromises().isEmpty()
                ? " Yet the store violated no promise: its clients rely on more than it promises."
                : "";
        return new Story(
                "Why it was violated",
                Texts.sentence(ResultSentences.clause(judged, shown.subject())) + more,
                List.of());
    }
}

package dev.anachron.answer;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.txn.Isolation;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.ShortAnswer;
import dev.anachron.explain.TransactionClaim;
import dev.anachron.explain.text.Narrator;
import dev.anachron.report.Judged;
import dev.anachron.report.story.RerunSentences;
import dev.anachron.report.story.Stories;
import dev.anachron.report.violation.Focus;

import java.util.List;
import java.util.stream.Stream;

/**
 * A story shortened to its main steps: the fault, the cause and the harm, followed by the result of
 * a rerun.
 *
 * @param heading the verdict; empty if the last step says the same
 * @param reruns the most telling result of a run without some faults; may be empty
 */
public record ShortStory(String heading, List<Evidence> steps, String reruns) {
    public static ShortStory of(Judged judged, Focus focus) {
        Claims all = new Claims(new Stories(judged).claims(focus.finding()));
        if (all.list().isEmpty()) {
            return new ShortStory(
                    focus.heading(judged),
                    new Stories(judged).stepsOrEvidence(focus.finding()),
                    "");
        }
        boolean endsWithVerdict = Stream.of(
                                Conclusion.Stale.class,
                                Conclusion.WentBack.class,
                                Conclusion.Lost.class,
                                OutageClaim.Outage.class)
                        .anyMatch(all::has)
                || (all.has(TransactionClaim.NoSerialOrder.class)
                        && Isolation.MAP.has(focus.finding().subject()));
        return new ShortStory(
                endsWithVerdict ? "" : focus.heading(judged),
                new Narrator(judged.dossier()).sentences(ShortAnswer.brief(all.list())),
                new RerunSentences(judged, focus.finding()).mostTelling());
    }
}

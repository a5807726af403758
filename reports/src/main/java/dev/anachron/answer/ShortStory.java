package dev.anachron.answer;

import dev.anachron.check.Verdict.Evidence;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.OutageClaim;
import dev.anachron.explain.Path;
import dev.anachron.explain.Step;
import dev.anachron.explain.text.Narrator;
import dev.anachron.report.Focus;
import dev.anachron.report.Judged;
import dev.anachron.report.RerunSentences;
import dev.anachron.trace.FaultType;

import java.util.List;
import java.util.stream.Stream;

/**
 * A story without what the table and the answer repeat.
 *
 * @param heading the verdict; empty if the last step says the same
 * @param reruns the results of runs without some faults; may be empty
 */
public record ShortStory(String heading, List<Evidence> steps, String reruns) {
    public static ShortStory of(Judged judged, Focus focus) {
        Claims all = new Claims(judged.claims(focus.finding()));
        if (all.list().isEmpty()) {
            return new ShortStory(focus.heading(judged), focus.steps(judged), "");
        }
        boolean concluded = Stream.of(
                        Conclusion.Stale.class,
                        Conclusion.WentBack.class,
                        Conclusion.Lost.class,
                        OutageClaim.Outage.class)
                .anyMatch(all::has);
        // That a leader behind a partition did not hear of its successor implies the lost messages.
        List<Claim> told = all.list().stream()
                .filter(one -> !one.isBesideStory()
                        && !(isLossInPartition(one) && all.has(Step.Unaware.class)))
                .toList();
        return new ShortStory(
                concluded ? "" : focus.heading(judged),
                new Narrator(judged.dossier()).sentences(told),
                new RerunSentences(judged, focus.finding()).all());
    }

    private static boolean isLossInPartition(Claim claim) {
        return claim instanceof Path.Messages messages
                && Stream.ofNullable(messages.fault())
                        .anyMatch(fault -> fault.description().type() == FaultType.PARTITION);
    }
}

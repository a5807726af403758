package dev.anachron.answer;

import dev.anachron.base.ControlCharacters;
import dev.anachron.base.Enumerations;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.explain.Claim;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.ReplicationClaim.ClockError;
import dev.anachron.explain.text.Cause;
import dev.anachron.explain.text.Narrator;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.story.RerunSentences;
import dev.anachron.report.story.Stories;
import dev.anachron.report.summary.Lead;
import dev.anachron.report.summary.VariantSummary;
import dev.anachron.report.violation.Proof;
import dev.anachron.report.violation.SimilarViolations;
import dev.anachron.report.violation.TwoHolders;
import dev.anachron.subject.Family;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Subject.Overall;
import dev.anachron.subject.Trait;

import java.util.List;
import java.util.Optional;

/**
 * Writes the sentence of an answer that names the cause of one variant's result, such as "The
 * decisive fault was …". {@code shown} is the summary that chose the variant's subject and story.
 */
record AnswerCauses(Judged judged, VariantSummary shown) {

    /**
     * The claims of the finding's story, without those clock errors that the reruns do not blame.
     */
    private Claims story(Finding finding, RerunSentences reruns) {
        List<Claim> claims = new Stories(judged).claims(finding);
        return new Claims(claims.stream()
                .filter(claim ->
                        !(claim instanceof ClockError clock) || reruns.mayBlameClock(clock.node()))
                .toList());
    }

    /**
     * The cause from the story, or else the decisive faults; empty if the story is not about the
     * variant's result.
     */
    String text() {
        Finding finding = shown.explained();
        if (shown.subject().is(Overall.OUTCOME)
                && shown.lead() != Lead.OUTAGE
                && TwoHolders.of(judged).isPresent()) {
            return ControlCharacters.escaped(TwoHolders.of(judged).orElseThrow().clause()) + ".";
        } else if (finding == null || !explainsResult(finding)) {
            return "";
        }
        RerunSentences reruns = new RerunSentences(judged, finding);
        Claims story = story(finding, reruns);
        Narrator narrator = new Narrator(judged.dossier());
        // A fault is not decisive for errors that also happen without it.
        List<String> decisiveFaults = shown.wrong()
                        && !reruns.oneFaultExplainsAll()
                        && !shown.subject().isIn(Family.STALENESS)
                ? List.of()
                : reruns.decisiveFaults();
        boolean hasFault = !decisiveFaults.isEmpty() && decisiveFaults.size() <= 2;
        // One rerun has other timing, so it cannot tell a fault's stale reads from ordinary lag.
        boolean stale = story.has(Conclusion.Stale.class);
        // A rule, such as the period of gossip, would seem to explain an age that the fault caused.
        boolean withRules =
                !(stale && hasFault && !narrator.causesNameFault(story, reruns::mayBlame));
        Optional<String> cause = new AnswerReasons(judged, story, narrator)
                .sentence()
                .or(() -> narrator.causes(story, reruns::mayBlame, withRules)
                        .findFirst()
                        .map(Cause::text));
        if (cause.isPresent()) {
            return ControlCharacters.escaped(whichReadPrefix(finding, reruns) + cause.get());
        }
        String opening = decisiveFaults.size() == 1
                ? "The decisive fault was "
                : "The decisive faults were ";
        return hasFault && !stale
                ? ControlCharacters.escaped(opening + Enumerations.all(decisiveFaults) + ".")
                : "";
    }

    /** If stale reads may have several causes, the sentence says which read it explains. */
    private String whichReadPrefix(Finding finding, RerunSentences reruns) {
        if (!shown.subject().isIn(Family.STALENESS)
                || Findings.number(judged, Measures.STALE_READS) < 2
                || judged.faults().isEmpty()
                || reruns.oneFaultExplainsAll()) {
            return "";
        }
        boolean oldest = new Proof(judged, finding)
                .wrong()
                .equals(SimilarViolations.oldestRead(judged.dossier()));
        return oldest ? "Cause of the stalest read: " : "Cause of one stale read: ";
    }

    private boolean explainsResult(Finding finding) {
        Subject subject = shown.subject();
        Subject storySubject = finding.subject();
        if (shown.wrong()) {
            return storySubject.toldBy().equals(subject.toldBy()) || judged.met();
        }
        return storySubject.equals(subject)
                || shown.lead() == Lead.OUTAGE
                || (shown.status() == Status.UNKNOWN
                        && storySubject.has(Trait.OF_WAITS)
                        && !subject.isIn(Family.STALENESS));
    }
}

package dev.anachron.report.summary;

import dev.anachron.base.Command;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.election.StagedElections;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.report.script.Steps;
import dev.anachron.report.story.Stories;
import dev.anachron.report.violation.Focus;
import dev.anachron.report.violation.SessionViolations;
import dev.anachron.scenario.Told;
import dev.anachron.subject.Family;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Subject.Overall;
import dev.anachron.subject.Trait;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a variant shows: which story, which picture and which leading sentence. Each branch
 * of {@link #independentRow} and {@link #fallbackRow} is a row of the table in ARCHITECTURE.md, and
 * the first match wins. If a picture proves a row wrong, change the row.
 *
 * @param subject what the question means in this run
 * @param status whether the run has the error that the subject names
 */
record TopicTable(Judged judged, Told told, Subject subject, Status status) {

    /**
     * A row names its story, its picture and its leading sentence separately.
     *
     * @param story the finding whose story is told; null for none
     * @param violated whether that finding is a violation, and not a cost or an outage
     */
    record Row(@Nullable Finding story, boolean violated, Pictured picture, Lead lead) {
        static Row of(@Nullable Finding story, Pictured picture, Lead lead) {
            return new Row(story, false, picture, lead);
        }

        static Row ofViolation(Finding violation, Pictured picture) {
            return new Row(violation, true, picture, Lead.SUBJECT);
        }
    }

    static TopicTable of(Judged judged, Subject asked, Told told) {
        Subject gravest = Subjects.in(judged, asked);
        // A causal violation contains a stale read. The promises of sessions have their own names.
        boolean causal = asked.is(Overall.OUTCOME)
                && gravest.is(Measures.STALE_READS)
                && Findings.named(judged, Promise.CAUSAL)
                        .filter(finding ->
                                Findings.isProven(finding) && missesCause(judged, finding))
                        .isPresent()
                && SessionViolations.of(judged).findAny().isEmpty();
        Subject subject = causal ? Promise.CAUSAL : gravest;
        return new TopicTable(judged, told, subject, Subjects.status(judged, subject));
    }

    /**
     * Causal consistency also breaks by the store's order of writes, or by the answers to changes.
     * Then no read shows it.
     */
    private static boolean missesCause(Judged judged, Finding causal) {
        return new Claims(new Stories(judged).claims(causal))
                .all(Conclusion.Stale.class)
                .anyMatch(stale -> stale.operation().isRead());
    }

    /**
     * The row that this variant's own run decides; empty if the choice depends on the main variant.
     */
    Optional<Row> independentRow() {
        MainFinding findings = new MainFinding(judged, subject, told);
        Optional<Finding> violation = findings.violation(status);
        Optional<Finding> cost = findings.askedCost();
        if (cost.isPresent()) {
            Pictured picture = asMessages(new Pictured.OfFinding(cost.get()));
            boolean grave =
                    violation.isPresent() && Harm.of(judged).stream().anyMatch(Harm::isGrave);
            return Optional.of(
                    grave
                            ? Row.ofViolation(violation.get(), picture)
                            : Row.of(cost.get(), picture, Lead.SUBJECT));
        } else if (violation.isPresent()) {
            boolean wholeRun =
                    findings.asksForCost() && subject.has(Trait.OF_WHOLE_RUN) && !showsElections();
            Pictured picture =
                    wholeRun ? new Pictured.OfRun() : new Pictured.OfFinding(violation.get());
            return Optional.of(Row.ofViolation(violation.get(), picture));
        } else if (showsElections()) {
            return Optional.of(Row.of(null, new Pictured.OfLogs(), Lead.ATTEMPTS));
        } else if (findings.asksForCost()) {
            return Optional.of(Row.of(null, asMessages(pictured(typical(), null)), Lead.SUBJECT));
        } else if (showsSteps()) {
            Finding incident = findings.incident().orElse(null);
            Pictured picture = new Pictured.OfSteps(pictured(null, incident));
            return Optional.of(Row.of(incident, picture, Lead.LAST_STEP));
        }
        return Optional.empty();
    }

    /**
     * The row of a variant that has no {@link #independentRow}.
     *
     * @param mainViolation the violation of the main variant, if that is another one
     */
    Row fallbackRow(@Nullable Focus mainViolation) {
        MainFinding findings = new MainFinding(judged, subject, told);
        if (mainViolation != null && status != Status.INVALID) {
            return Row.of(null, pictured(counterpart(mainViolation), null), Lead.SUBJECT);
        }
        if (LongestOutage.isLong(judged)
                && Findings.measured(judged, Measures.OUTAGE).isPresent()) {
            Finding outage = findings.outage().orElse(null);
            return Row.of(outage, pictured(null, outage), Lead.OUTAGE);
        }
        Finding incident = findings.incident().orElse(null);
        if (incident != null && incident.subject().is(Measures.OUTAGE)) {
            return Row.of(incident, asMessages(new Pictured.OfFinding(incident)), Lead.SUBJECT);
        }
        return Row.of(incident, asMessages(pictured(typical(), incident)), Lead.SUBJECT);
    }

    /** The request if there is one, or else the finding, or else the run. */
    private static Pictured pictured(@Nullable Operation request, @Nullable Finding finding) {
        if (request != null) {
            return new Pictured.OfRequest(request);
        }
        return finding != null ? new Pictured.OfFinding(finding) : new Pictured.OfRun();
    }

    /**
     * The picture of a single request becomes the diagram of its messages. A transaction keeps its
     * schedule.
     */
    private Pictured asMessages(Pictured picture) {
        Finding finding =
                picture instanceof Pictured.OfFinding ofFinding ? ofFinding.finding() : null;
        boolean outage = finding != null && finding.subject().is(Measures.OUTAGE);
        Optional<Operation> request = picture instanceof Pictured.OfRequest ofRequest
                ? Optional.of(ofRequest.request())
                : Optional.ofNullable(finding)
                        .filter(shown -> outage
                                ? !LongestOutage.isLong(judged)
                                : shown.subject().isIn(Family.LATENCY))
                        .flatMap(shown -> ShownRequests.waiting(judged, shown))
                        .filter(Operation::ok);
        return request.filter(operation -> !(operation.command() instanceof Command.Transaction)
                        && !subject.has(Trait.OF_WHOLE_RUN))
                .<Pictured>map(operation -> new Pictured.OfMessages(
                        operation, outage || ShownRequests.OF_END.contains(subject), picture))
                .orElse(picture);
    }

    /** Messages show how nodes came to agree, and a table of their values does not. */
    private boolean showsSteps() {
        return Steps.isDrawn(judged)
                && !subject.has(Trait.OF_ELECTIONS)
                && !subject.is(Promise.AGREEMENT, Promise.TERMINATION);
    }

    private boolean showsElections() {
        History history = judged.history();
        return StagedElections.areStaged(judged)
                && (StagedElections.hasGivenLogs(judged)
                        || history.operations().isEmpty()
                        || (history.reads().findAny().isEmpty()
                                && StagedElections.attempts(judged).size() > 1
                                && !subject.has(Trait.OF_ELECTIONS)));
    }

    /** If nothing is asked and nothing went wrong, the answer begins with "No read was stale". */
    private @Nullable Operation typical() {
        boolean fresh =
                subject.is(Overall.OUTCOME) && Findings.number(judged, Measures.STALE_READS) == 0;
        return ShownRequests.typical(judged, fresh ? Measures.STALE_READS : subject)
                .orElse(null);
    }

    private @Nullable Operation counterpart(@Nullable Focus broken) {
        Operation typical = typical();
        return typical == null
                ? null
                : ShownRequests.counterparts(judged, broken).stream()
                        .findFirst()
                        .orElse(typical);
    }
}

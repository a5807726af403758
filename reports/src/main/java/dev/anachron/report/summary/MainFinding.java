package dev.anachron.report.summary;

import dev.anachron.base.Interval;
import dev.anachron.base.Value;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.Violation;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.explain.Claims;
import dev.anachron.explain.Conclusion;
import dev.anachron.explain.EventClaim;
import dev.anachron.explain.Path;
import dev.anachron.history.Operation;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.report.story.Stories;
import dev.anachron.report.violation.Proof;
import dev.anachron.report.violation.SimilarViolations;
import dev.anachron.scenario.Told;
import dev.anachron.subject.Family;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Subject.Overall;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the candidates for a variant's story, from which {@link TopicTable} chooses: the cost that
 * the scenario asks about, the main violation, an outage, or a lesser incident such as an abort.
 *
 * @param subject the measure or promise that the scenario's question means in this run
 */
record MainFinding(Judged judged, Subject subject, Told told) {

    boolean asksForCost() {
        return !told.about().is(Subject.NONE)
                && told.answer().isEmpty()
                && Findings.measured(judged, subject).isPresent()
                && !subject.countsErrors();
    }

    /**
     * The cost that {@code about} names. Requests without an answer have no latency to explain, so
     * their outage is told.
     */
    Optional<Finding> askedCost() {
        if (!asksForCost()) {
            return Optional.empty();
        }
        boolean waited = subject.isIn(Family.LATENCY)
                || (subject.is(Measures.THROUGHPUT) && LongestOutage.isLong(judged));
        return new Stories(judged)
                .explainedNumber(subject)
                .or(() -> waited ? outage() : Optional.empty())
                .or(() -> subject.is(
                                Measures.THROUGHPUT, Measures.QUEUE_GROWTH, Measures.LONGEST_QUEUE)
                        ? limitingLatency()
                        : Optional.empty());
    }

    /** A latency explains a throughput or a queue only if requests failed or were skipped. */
    private Optional<Finding> limitingLatency() {
        return Stream.of(Measures.WRITE_P50, Measures.READ_P50)
                .filter(median -> ShownLatency.of(median, judged.dossier())
                        .map(ShownLatency::account)
                        .filter(account -> account.losses().isPresent()
                                || 10 * account.skipped() >= account.offered())
                        .isPresent())
                .flatMap(median -> new Stories(judged).explainedNumber(median).stream())
                .findFirst();
    }

    Optional<Finding> violation(Status status) {
        return firstViolation(status)
                .filter(finding ->
                        (status != Status.VALID || matters(finding)) && isTellable(finding))
                .map(this::preferringFault)
                .filter(finding -> !(isOrdinaryLag(finding) && LongestOutage.isLong(judged)));
    }

    /** The main violation, or counted errors that no checker judges. */
    private Optional<Finding> firstViolation(Status status) {
        Optional<Finding> first = ViolationRanking.of(judged, subject).stream()
                .findFirst()
                .map(finding -> judged.met() ? replacement(finding).orElse(finding) : finding);
        Optional<Finding> graveHarm = Harm.of(judged).stream()
                .findFirst()
                .filter(harm ->
                        harm.isGrave() && !Findings.is(judged, harm.promise(), Status.INVALID))
                .filter(harm -> status != Status.INVALID
                        && judged.met()
                        && first.filter(finding -> judged.expectsBroken(finding.subject()))
                                .isEmpty())
                .flatMap(harm -> new Stories(judged).explainedNumber(harm.subject()));
        if (graveHarm.isPresent()) {
            return graveHarm;
        }
        Set<Integer> errors = SimilarViolations.counted(judged.dossier(), subject);
        return errors.isEmpty()
                        || first.filter(finding -> explains(finding, errors)).isPresent()
                ? first
                : findingOfCount(errors.size());
    }

    /**
     * A replacement for a finding that cannot explain the subject. Surplus additions need a story
     * of a repeated request, and staleness is not explained by a read of concurrent values.
     */
    private Optional<Finding> replacement(Finding first) {
        if (subject.is(Measures.SURPLUS_ADDITIONS)) {
            return Stream.concat(Stream.of(first), ViolationRanking.of(judged, subject).stream())
                    .filter(this::isOfRepetition)
                    .findFirst()
                    .or(() -> new Stories(judged)
                            .explainedNumber(subject)
                            .filter(this::isOfRepetition));
        }
        return subject.isIn(Family.STALENESS)
                        && story(first)
                                .all(Conclusion.Unexplained.class)
                                .anyMatch(unexplained ->
                                        unexplained.operation().value() instanceof Value.Siblings)
                ? new Stories(judged).explainedNumber(Measures.STALENESS_MAX)
                : Optional.empty();
    }

    private boolean isOfRepetition(Finding finding) {
        return story(finding).has(Conclusion.DoneAgain.class);
    }

    /**
     * The verdict on linearizability proves the first stale read. This returns the stalest read
     * instead if a fault struck between the two, or if only the stalest read's story involves a
     * fault.
     */
    private Finding preferringFault(Finding first) {
        if (!first.subject().is(Promise.LINEARIZABLE)
                || !told.answer().isEmpty()
                || judged.faults().isEmpty()
                || !story(first).has(Conclusion.Stale.class)) {
            return first;
        }
        Interval firstToStalest = new Interval(
                new Proof(judged, first).wrong().map(Operation::returnedNanos).orElse(0L),
                SimilarViolations.oldestRead(judged.dossier())
                        .map(Operation::invokedNanos)
                        .orElse(0L));
        boolean laterFault = judged.faults().stream()
                .anyMatch(fault -> fault.hadEffect() && firstToStalest.contains(fault.atNanos()));
        return laterFault || !isOfFault(first)
                ? new Stories(judged)
                        .explainedNumber(Measures.STALENESS_MAX)
                        .filter(oldest -> laterFault || isOfFault(oldest))
                        .orElse(first)
                : first;
    }

    /**
     * Whether the finding is a stale read that nobody asked about, and that came before every
     * fault.
     */
    private boolean isOrdinaryLag(Finding finding) {
        return told.about().is(Subject.NONE)
                && told.answer().isEmpty()
                && judged.expectations().isEmpty()
                && story(finding).has(Conclusion.Stale.class)
                && Harm.of(judged).stream().noneMatch(Harm::isGrave)
                && SimilarViolations.staleReads(judged.dossier())
                        .allMatch(read -> judged.faults().stream()
                                .allMatch(fault -> read.returnedNanos() < fault.atNanos()));
    }

    private boolean isOfFault(Finding finding) {
        Claims story = story(finding);
        return story.all(Path.Messages.class).anyMatch(Path.Messages::byFault)
                || story.has(EventClaim.Processes.class)
                || story.has(EventClaim.Unaware.class);
    }

    /**
     * A violation that concerns one of the counted errors explains them better than their count
     * does.
     */
    private boolean explains(Finding violation, Set<Integer> errors) {
        return judged.findings().contains(violation)
                && (violation.subject().equals(subject.toldBy())
                        || (!subject.is(Measures.RETURNED_ITEMS)
                                && new Stories(judged).explains(violation)
                                && new Proof(judged, violation)
                                        .operations().stream()
                                                .anyMatch(operation ->
                                                        errors.contains(operation.id()))));
    }

    private Optional<Finding> findingOfCount(int errors) {
        return SimilarViolations.example(judged.dossier(), subject)
                .map(example -> Verdict.invalid(
                        errors + " "
                                + judged.measured(subject).measure().words().after(errors) + ".",
                        example))
                .map(verdict -> new Finding(
                        subject, subject.label(), verdict.with(new Violation.Exceeded(subject))));
    }

    /**
     * Whether a variant that avoids the question's error should still tell this violation: only if
     * it is expected, refutes an expectation, or comes with grave harm.
     */
    private boolean matters(Finding violation) {
        return judged.expectsBroken(violation.subject())
                || judged.isUnmet(violation)
                || Harm.of(judged).stream().anyMatch(Harm::isGrave);
    }

    /**
     * An expectation such as "latency above 0 ms" counts as an exceeded limit, but there may be
     * nothing to tell.
     */
    private boolean isTellable(Finding finding) {
        return judged.findings().contains(finding)
                || new Proof(judged, finding).wrong().isPresent()
                || new Stories(judged).hasStory(finding);
    }

    Optional<Finding> outage() {
        return new Stories(judged).explainedNumber(Measures.OUTAGE);
    }

    /**
     * A short outage, an abort or an expected number answers "What happens?", although it breaks
     * nothing.
     */
    Optional<Finding> incident() {
        if (!subject.is(Overall.OUTCOME)) {
            return told.answer().isEmpty() || subject.is(Measures.ABORTS)
                    ? new Stories(judged).explainedNumber(subject)
                    : Optional.empty();
        }
        return LongestOutage.of(judged).isPresent()
                ? outage()
                : new Stories(judged).explainedNumber(Measures.ABORTS);
    }

    private Claims story(Finding finding) {
        return new Claims(new Stories(judged).claims(finding));
    }
}

package dev.anachron.answer;

import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Judged.Measured;
import dev.anachron.report.content.Report;
import dev.anachron.report.contrast.Failure;
import dev.anachron.report.harm.NamedHarms;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.report.summary.VariantSummary;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Expectation.Relation;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Subject.Overall;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A kind of failure, such as stale reads or a broken promise, and whether one run had it. A page
 * that repeats a variant with other seeds counts these. The static methods list a run's failures
 * and choose those to count.
 *
 * @param subject what failed; the same for each seed
 * @param noun the promise or measure, in words
 * @param clause what is said of a variant that has the failure: {@code has stale reads}
 */
public record CountedFailure(Subject subject, String noun, String clause, State state) {
    private static final Subject OUTAGE = Overall.LONG_OUTAGE;

    /** Whether one run had the failure. */
    public enum State {
        FAILED,
        KEPT,
        UNTESTED,
        UNDECIDED
    }

    /**
     * The promise whose violation explains this failure. Failures with the same promise are not
     * listed twice.
     */
    public Subject promise() {
        return subject.toldBy();
    }

    /**
     * Each promise, each count of errors, a long outage, and the expected bound of a subject that
     * is a cost.
     */
    public static List<CountedFailure> all(Judged judged, Subject subject) {
        List<CountedFailure> all = new ArrayList<>();
        judged.findings().forEach(finding -> all.add(ofPromise(judged, finding)));
        judged.measures().stream()
                .filter(measure -> measure.measure().countsErrors())
                .forEach(measure -> all.add(ofErrors(judged, measure)));
        all.add(new CountedFailure(
                OUTAGE,
                Measures.AVAILABILITY.label(),
                "has a long outage",
                LongestOutage.isLong(judged) ? State.FAILED : stateIfAbsent(judged, true)));
        ofCost(judged, subject).ifPresent(all::add);
        return all;
    }

    /** The subjects of the failures that a variant's card shows, the main one first. */
    public static List<Subject> shown(Judged judged, RunSummary summary) {
        VariantSummary variant = summary.variant(judged);
        Optional<Subject> askedFailure = variant.wrong()
                ? Optional.of(failureIn(judged, variant.subject()))
                : Optional.empty();
        Optional<Subject> other = VariantWords.otherHarm(
                        NamedHarms.of(judged), variant.subject(), variant.status(), Prices.NONE)
                .filter(harm -> !harm.is(Measures.OUTAGE));
        return Stream.concat(askedFailure.stream(), other.stream()).distinct().toList();
    }

    /**
     * The subjects of the failures to count: the variant's own, and the one that the page is about.
     */
    public static List<Subject> asked(Judged judged, Report report, RunSummary summary) {
        Subject subject = summary.subject();
        List<Subject> countable =
                all(judged, subject).stream().map(CountedFailure::subject).toList();
        List<Subject> subjects = new ArrayList<>(shown(judged, summary));
        if (!summary.variant(judged).wrong()) {
            subjects.add(
                    countable.contains(subject)
                            ? subject
                            : Failure.of(report)
                                    .filter(failure -> failure.isCuredBy(judged))
                                    .map(failure -> failureIn(failure.judged(), failure.broken()))
                                    .orElse(subject));
        }
        subjects.retainAll(countable);
        if (subjects.isEmpty()) {
            if (LongestOutage.isLong(judged)) {
                subjects.add(OUTAGE);
            }
            subjects.add(summary.promise());
        }
        return subjects.stream().distinct().toList();
    }

    /**
     * The subject of a failure: its promise if that broke without any counted error, and otherwise
     * the subject itself.
     */
    private static Subject failureIn(Judged judged, Subject subject) {
        return ResultSentences.promise(judged, subject).map(Finding::subject).orElse(subject);
    }

    private static CountedFailure ofPromise(Judged judged, Finding finding) {
        State state = switch (finding.status()) {
            case INVALID -> State.FAILED;
            case UNKNOWN -> State.UNDECIDED;
            case VALID -> stateIfAbsent(judged, finding.verdict().tested());
        };
        return new CountedFailure(
                finding.subject(),
                finding.subject().key(),
                "violates " + finding.subject().key(),
                state);
    }

    private static CountedFailure ofErrors(Judged judged, Measured errors) {
        Measure measure = errors.measure();
        boolean tested = !Double.isNaN(errors.value())
                && !errors.result().failures().areAll()
                && measure.brokenByEach()
                        .flatMap(promise -> Findings.named(judged, promise))
                        .map(finding -> finding.status() != Status.VALID
                                || finding.verdict().tested())
                        .orElse(true);
        return new CountedFailure(
                measure,
                measure.label(),
                "has " + measure.label(),
                Math.abs(errors.value()) > 0 ? State.FAILED : stateIfAbsent(judged, tested));
    }

    /**
     * The failure for an expected bound on a cost: a value on the worse side of the bound, even if
     * the author expects that side.
     */
    private static Optional<CountedFailure> ofCost(Judged judged, Subject subject) {
        return judged.expectations().stream()
                .filter(met -> met.expectation().subject().equals(subject)
                        && met.expectation().demand().aboutNumber()
                        && !subject.countsErrors())
                .findFirst()
                .map(met -> ofBound(judged, met));
    }

    private static CountedFailure ofBound(Judged judged, Judged.Met expected) {
        Expectation expectation = expected.expectation();
        Subject measure = expectation.subject();
        String noun = measure.label();
        double value = Findings.compared(judged, measure);
        String clause = "meets ‘" + expectation.text() + "’";
        boolean failed = expected.met();
        if (expectation.demand() instanceof Expectation.Compares limit
                && limit.relation() != Relation.EQUAL) {
            boolean lessIsWorse = measure instanceof Measure known && known.moreIsBetter();
            boolean equalCountsAsLow =
                    limit.relation() == Relation.MORE || limit.relation() == Relation.AT_MOST;
            Relation worse = lessIsWorse
                    ? (equalCountsAsLow ? Relation.AT_MOST : Relation.LESS)
                    : (equalCountsAsLow ? Relation.MORE : Relation.AT_LEAST);
            clause = "has ‘" + noun + " " + worse.sign() + " "
                    + expectation.written().bound() + "’";
            failed = expected.met() == (worse == limit.relation());
        }
        State state = Double.isNaN(value) ? State.UNTESTED : failed ? State.FAILED : State.KEPT;
        return new CountedFailure(measure, noun, clause, state);
    }

    /**
     * The state of a failure that did not happen. A run whose faults are known to have had no
     * effect tests nothing.
     */
    private static State stateIfAbsent(Judged judged, boolean tested) {
        return tested
                        && (!new Vacuity(judged).undisturbed()
                                || new Vacuity(judged).reasons().isEmpty())
                ? State.KEPT
                : State.UNTESTED;
    }
}

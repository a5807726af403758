package dev.anachron.report.contrast;

import dev.anachron.base.Value;
import dev.anachron.check.Verdict.Status;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.content.SetUpLine;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.report.summary.Subjects;
import dev.anachron.report.summary.VariantSummary;
import dev.anachron.report.violation.Focus;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.scenario.SetupValue;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Subject.Overall;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A variant with a violation. Slides, cards and answers ask it whether another variant is a cure,
 * that is, really avoids the violation.
 *
 * @param broken the measure or promise that a cure must put right
 */
public record Failure(Judged judged, Subject broken, RunSummary summary) {
    /** The settings that keep one of several concurrent values, and drop the others. */
    private static final List<String> ONE_WINNER = List.of("last-write-wins", "last-arrival-wins");

    /** The first variant with a violation. The main variant comes first. */
    public static Optional<Failure> of(Report report) {
        return Stream.concat(Stream.of(report.main()), report.variants().stream())
                .flatMap(judged -> of(judged, report.summary()).stream())
                .findFirst();
    }

    private static Optional<Failure> of(Judged judged, RunSummary summary) {
        VariantSummary ofVariant = summary.variant(judged);
        if (!ofVariant.violated()) {
            return Optional.empty();
        }
        return summary.focus(judged)
                .filter(focus -> !onlyKeptSiblings(focus))
                .map(focus -> new Failure(
                        judged,
                        ofVariant.wrong()
                                ? ofVariant.subject()
                                : focus.finding().subject(),
                        summary));
    }

    /**
     * Whether the wrong read only returned concurrent values. No single register explains that, but
     * the store did what it was designed for.
     */
    private static boolean onlyKeptSiblings(Focus focus) {
        Operation wrong = focus.wrong();
        return focus.finding().subject().is(Promise.LINEARIZABLE)
                && wrong != null
                && hasSiblings(wrong)
                && focus.missed() == null;
    }

    /**
     * Whether the other variant avoids this failure. Adding a fault or dropping concurrent values
     * is no cure.
     */
    public boolean isCuredBy(Judged other) {
        return Subjects.status(other, broken) == Status.VALID
                && !breaksOwnPromise(other)
                && !onlyAddsFaults(other.variant())
                && !dropsSiblings(other);
    }

    /** If each variant is meant to break a promise of its own, one does not cure another. */
    private boolean breaksOwnPromise(Judged other) {
        return summary.subject().is(Overall.PROMISES) && summary.variant(other).wrong();
    }

    private boolean onlyAddsFaults(Variant other) {
        Variant failing = judged.variant();
        List<PlannedFault> otherFaults = other.setup().faults();
        return otherFaults.size() > failing.setup().faults().size()
                && failing.setup().faults().stream()
                        .allMatch(fault -> otherFaults.stream()
                                .anyMatch(planned -> planned.atNanos() == fault.atNanos()
                                        && planned.fault().equals(fault.fault())))
                && failing.setup().script().equals(other.setup().script())
                && other.values().stream()
                        .filter(otherValue -> otherValue.rank() != SetupValue.Rank.FAULT)
                        .allMatch(otherValue -> failing.values().stream()
                                .anyMatch(value -> SetUpLine.isSame(value, otherValue)));
    }

    private boolean dropsSiblings(Judged other) {
        return judged.history().reads().anyMatch(Failure::hasSiblings)
                && other.history().reads().noneMatch(Failure::hasSiblings)
                && other.variant().values().stream()
                        .anyMatch(value -> ONE_WINNER.contains(value.value()));
    }

    private static boolean hasSiblings(Operation read) {
        return read.value() instanceof Value.Siblings;
    }
}

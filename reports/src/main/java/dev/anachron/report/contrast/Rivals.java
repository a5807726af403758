package dev.anachron.report.contrast;

import dev.anachron.check.Measures;
import dev.anachron.fault.membership.Membership;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.subject.Family;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Subject.Overall;

import java.util.List;
import java.util.stream.Stream;

/**
 * Two variants for a pair of pictures: one that fails or does badly, and a cure that does better.
 * The static methods find such pairs in a report.
 *
 * @param subject the measure or promise in which the cure does better
 */
public record Rivals(Judged failure, Judged cure, Subject subject) {
    private static final List<Subject> MEASURES = List.of(
            Measures.AVAILABILITY, Measures.OUTAGE, Measures.ELECTIONS, Measures.LEADER_CHANGES);

    /** The first variant with a violation, and each that avoids it. */
    public static Stream<Rivals> ofViolation(Report report) {
        return Failure.of(report).stream()
                .flatMap(failure -> namedFirst(report)
                        .filter(failure::isCuredBy)
                        .map(cure -> new Rivals(failure.judged(), cure, failure.broken())));
    }

    /**
     * The main variant and another, if the question is about outages, elections or waiting
     * transactions, and one does clearly better.
     */
    public static Stream<Rivals> ofCost(Report report) {
        RunSummary summary = report.summary();
        Subject compared = ComparedSubject.of(report);
        boolean asksNothing = summary.subject().is(Overall.OUTCOME) && summary.nothingBroke();
        Subject measure =
                asksNothing && !MEASURES.contains(compared) ? Measures.LEADER_CHANGES : compared;
        Judged main = report.main();
        boolean drawable = (main.hasTransactions() && measure.isIn(Family.LATENCY))
                || MEASURES.contains(measure);
        return Stream.concat(
                        namedFirst(report).map(other -> new Rivals(main, other, measure)),
                        namedFirst(report).map(other -> new Rivals(other, main, measure)))
                .filter(pair -> drawable && pair.isBetter() && pair.isFair());
    }

    private static Stream<Judged> namedFirst(Report report) {
        Stream<Judged> named = report.scenario().told().answer().stream()
                .flatMap(sentence -> sentence.variants().stream())
                .flatMap(name ->
                        report.variants().stream().filter(run -> run.name().equals(name)));
        return Stream.concat(named, report.variants().stream());
    }

    /**
     * Whether the cure costs clearly less. An outage that has not ended may be longer than any
     * other, so it is no cure.
     */
    private boolean isBetter() {
        return cost(failure) > cost(cure)
                && cost(failure) >= Findings.CLEARLY_WORSE * cost(cure)
                && Double.isFinite(Findings.compared(cure, subject));
    }

    private double cost(Judged judged) {
        return Findings.costOfVariant(subject, Findings.number(judged, subject));
    }

    /** Whether the cure does no grave harm that the failure avoids. */
    private boolean isFair() {
        return Harm.of(failure)
                .containsAll(Harm.of(cure).stream().filter(Harm::isGrave).toList());
    }

    /**
     * Whether both variants face the same faults. A change of members does not count: it is a
     * decision, which a cure may omit.
     */
    public boolean haveSameFaults() {
        return faults(failure).equals(faults(cure));
    }

    private static List<List<Object>> faults(Judged judged) {
        return judged.setup().faults().stream()
                .filter(fault -> !(fault.fault() instanceof Membership))
                .map(fault -> List.<Object>of(
                        fault.atNanos(), fault.forNanos(), fault.everyNanos(), fault.fault()))
                .toList();
    }
}

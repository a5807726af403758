package dev.anachron.report.summary;

import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.harm.BrokenPromises;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.report.violation.TwoHolders;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.subject.Subject.Overall;
import dev.anachron.subject.Trait;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the measure or promise (the subject) that a scenario's question is about, and tells what
 * it means in one run and whether it went wrong.
 */
public final class Subjects {
    private Subjects() {}

    /**
     * The subject that the author names; otherwise the first number in the scenario's expectations;
     * otherwise the promise that should break; otherwise {@link Overall#OUTCOME}. It does not
     * depend on a run, so it stays the same when a reader changes a setting.
     */
    public static Subject of(Scenario scenario) {
        Subject about = scenario.told().about();
        return about.is(Subject.NONE)
                ? fromExpectations(
                        scenario.variants().stream().map(Variant::expectations).toList())
                : about;
    }

    /** The measure or promise that a subject means in one run. */
    static Subject in(Judged judged, Subject subject) {
        if (subject.is(Overall.OUTCOME)) {
            return Harm.of(judged).stream().map(Harm::subject).findFirst().orElse(subject);
        } else if (subject.is(Overall.PROMISES)) {
            return ViolationRanking.of(judged, subject).stream()
                    .filter(Findings.atStake(judged)::contains)
                    .map(Finding::subject)
                    .findFirst()
                    .orElse(subject);
        } else if (subject.has(Trait.OF_LOST_UPDATES)
                && Findings.number(judged, Measures.LOST_UPDATES) > 0) {
            return Measures.LOST_UPDATES;
        } else if (subject.is(Measures.CONVERGED_AFTER) && disagreedTooLong(judged)) {
            return Measures.DIVERGED_FOR;
        }
        // Only the story of a lost write names the mechanism.
        boolean lost = subject.is(Promise.NOTHING_LOST)
                && Findings.is(judged, Promise.DURABILITY, Status.INVALID)
                && Findings.number(judged, Measures.LOST_WRITES) > 0;
        return lost ? Measures.LOST_WRITES : subject;
    }

    /** The key {@code converge-within} bounds two measures, and this one may fail alone. */
    private static boolean disagreedTooLong(Judged judged) {
        return judged.expectations().stream()
                .anyMatch(met ->
                        met.refuted() && met.expectation().subject().is(Measures.DIVERGED_FOR));
    }

    /**
     * The promises that a run broke, beginning with the violation that matters most for this
     * subject.
     */
    public static List<Subject> brokenPromises(Judged judged, Subject subject) {
        List<Subject> violated = judged.brokenPromises();
        if (violated.isEmpty()) {
            return List.of();
        }
        List<Finding> ranked = ViolationRanking.ofPromises(judged, in(judged, subject));
        Stream<Subject> first = ranked.stream().limit(1).map(Finding::subject);
        return Stream.concat(first, BrokenPromises.named(violated).stream())
                .distinct()
                .toList();
    }

    /**
     * Whether the run has the error that the subject names; unknown for a cost, such as a latency.
     */
    public static Status status(Judged judged, Subject subject) {
        if (subject.is(Overall.OUTCOME)) {
            return TwoHolders.of(judged).isPresent() ? Status.INVALID : Status.UNKNOWN;
        } else if (subject.is(Overall.PROMISES)) {
            return Findings.allHold(Findings.atStake(judged)) ? Status.VALID : Status.UNKNOWN;
        } else if (!subject.countsErrors()) {
            return Findings.status(judged, subject).orElse(Status.UNKNOWN);
        }
        double count = Findings.number(judged, subject);
        if (count == 0) {
            return subject.brokenByEach()
                    .flatMap(promise -> Findings.status(judged, promise))
                    .orElse(Status.VALID);
        }
        return Double.isNaN(count) ? Status.UNKNOWN : Status.INVALID;
    }

    /**
     * The promise that the scenario is about: the first that a variant should break; otherwise the
     * first that should hold and is not a safety property; otherwise linearizability.
     */
    static Subject promise(List<Judged> variants) {
        return firstExpected(variants, Expectation.Violated.class)
                .or(() -> firstExpected(variants, Expectation.Holds.class))
                .orElse(Promise.LINEARIZABLE);
    }

    private static Optional<Subject> firstExpected(
            List<Judged> variants, Class<? extends Expectation.Demand> demand) {
        return variants.stream()
                .flatMap(judged -> judged.variant().expectations().stream())
                .filter(expectation -> demand.isInstance(expectation.demand()))
                .map(Expectation::subject)
                .filter(subject -> !subject.has(Trait.RAFT_SAFETY))
                .findFirst();
    }

    private static Subject fromExpectations(List<List<Expectation>> variants) {
        Optional<Subject> first = variants.stream()
                .limit(1)
                .flatMap(List::stream)
                .limit(1)
                .filter(expectation -> expectation.demand().aboutNumber())
                .map(Expectation::subject)
                .findFirst();
        if (first.isPresent()) {
            return first.get();
        }
        // The promise that the scenario as written should break, or else one that all others should
        // break.
        List<List<Subject>> broken = variants.stream()
                .map(Subjects::expectedViolations)
                .filter(names -> !names.isEmpty())
                .toList();
        if (broken.isEmpty()) {
            return subjectWithoutViolation(variants);
        }
        return broken.getFirst().stream()
                .filter(name -> !expectedViolations(variants.getFirst()).isEmpty()
                        || broken.stream().allMatch(names -> names.contains(name)))
                .findFirst()
                .map(promise ->
                        Measures.countOf(promise).<Subject>map(count -> count).orElse(promise))
                .orElse(Overall.PROMISES);
    }

    private static List<Subject> expectedViolations(List<Expectation> expected) {
        return expected.stream()
                .filter(expectation -> expectation.demand() instanceof Expectation.Violated)
                .map(Expectation::subject)
                .toList();
    }

    /** If no promise should break, numbers distinguish the variants. */
    private static Subject subjectWithoutViolation(List<List<Expectation>> variants) {
        return expectations(variants)
                .filter(expectation -> expectation.demand().aboutNumber())
                .findFirst()
                .or(() -> expectations(variants).findFirst())
                .map(Expectation::subject)
                .orElse(Overall.OUTCOME);
    }

    private static Stream<Expectation> expectations(List<List<Expectation>> variants) {
        return variants.stream().flatMap(List::stream);
    }
}

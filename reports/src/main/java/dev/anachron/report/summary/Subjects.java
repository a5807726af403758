package dev.anachron.report.summary;

import dev.anachron.check.Verdict.Status;
import dev.anachron.check.words.MeasureWords;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Known;
import dev.anachron.report.Subject;
import dev.anachron.report.harm.BrokenPromises;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.report.violation.TwoHolders;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses the measure or promise (the subject) that a scenario's question is about, and tells what it means in one run and whether it went wrong. */
public final class Subjects {
    private Subjects() {}

    /**
     * The subject that the author names; otherwise the first number in the scenario's expectations;
     * otherwise the promise that should break; otherwise {@link Known#OUTCOME}. It does not depend on a run, so it stays the same
     * when a reader changes a setting.
     */
    public static Subject of(Scenario scenario) {
        String about = scenario.told().about();
        return about.isEmpty()
                ? fromExpectations(
                        scenario.variants().stream().map(Variant::expectations).toList())
                : Subject.named(about);
    }

    /** The measure or promise that a subject means in one run. */
    static Subject in(Judged judged, Subject subject) {
        if (subject.is(Known.OUTCOME)) {
            return Harm.of(judged).stream().map(Harm::subject).findFirst().orElse(subject);
        } else if (subject.is(Known.PROMISES)) {
            return ViolationRanking.of(judged, subject).stream()
                    .filter(Findings.atStake(judged)::contains)
                    .map(Finding::subject)
                    .findFirst()
                    .orElse(subject);
        } else if (subject.isOfLostUpdates() && Findings.number(judged, Known.LOST_UPDATES) > 0) {
            return Known.LOST_UPDATES;
        } else if (subject.is(Known.CONVERGED_AFTER) && disagreedTooLong(judged)) {
            return Known.DIVERGED_FOR;
        }
        // Only the story of a lost write names the mechanism.
        boolean lost = subject.is(Known.NOTHING_LOST)
                && Findings.is(judged, Known.DURABILITY, Status.INVALID)
                && Findings.number(judged, Known.LOST_WRITES) > 0;
        return lost ? Known.LOST_WRITES : subject;
    }

    /** The key {@code converge-within} bounds two measures, and this one may fail alone. */
    private static boolean disagreedTooLong(Judged judged) {
        return judged.expectations().stream()
                .anyMatch(met ->
                        met.refuted() && Subject.of(met.expectation()).is(Known.DIVERGED_FOR));
    }

    /** The promises that a run broke, beginning with the violation that matters most for this subject. */
    public static List<String> brokenPromises(Judged judged, Subject subject) {
        List<String> violated = judged.brokenPromises();
        if (violated.isEmpty()) {
            return List.of();
        }
        List<Finding> ranked = ViolationRanking.ofPromises(judged, in(judged, subject));
        Stream<String> first = ranked.stream().limit(1).map(Finding::checker);
        return Stream.concat(first, BrokenPromises.named(violated).stream())
                .distinct()
                .toList();
    }

    /** Whether the run has the error that the subject names; unknown for a cost, such as a latency. */
    public static Status status(Judged judged, Subject subject) {
        if (subject.is(Known.OUTCOME)) {
            return TwoHolders.of(judged).isPresent() ? Status.INVALID : Status.UNKNOWN;
        } else if (subject.is(Known.PROMISES)) {
            return Findings.allHold(Findings.atStake(judged)) ? Status.VALID : Status.UNKNOWN;
        } else if (!subject.countsErrors()) {
            return Findings.status(judged, subject.key()).orElse(Status.UNKNOWN);
        }
        double count = Findings.number(judged, subject);
        if (count == 0) {
            return subject.brokenByEach()
                    .flatMap(promise -> Findings.status(judged, promise.key()))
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
                .orElse(Known.LINEARIZABLE);
    }

    private static Optional<Subject> firstExpected(
            List<Judged> variants, Class<? extends Expectation.Demand> demand) {
        return variants.stream()
                .flatMap(judged -> judged.variant().expectations().stream())
                .filter(expectation -> demand.isInstance(expectation.demand()))
                .map(Subject::of)
                .filter(subject -> !subject.isOfRaftSafety())
                .findFirst();
    }

    private static Subject fromExpectations(List<List<Expectation>> variants) {
        Optional<Subject> first = variants.stream()
                .limit(1)
                .flatMap(List::stream)
                .limit(1)
                .filter(expectation -> expectation.demand().aboutNumber())
                .map(Subject::of)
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
                .map(name ->
                        MeasureWords.countOf(name.key()).map(Subject::named).orElse(name))
                .orElse(Known.PROMISES);
    }

    private static List<Subject> expectedViolations(List<Expectation> expected) {
        return expected.stream()
                .filter(expectation -> expectation.demand() instanceof Expectation.Violated)
                .map(Subject::of)
                .toList();
    }

    /** If no promise should break, numbers distinguish the variants. */
    private static Subject subjectWithoutViolation(List<List<Expectation>> variants) {
        return expectations(variants)
                .filter(expectation -> expectation.demand().aboutNumber())
                .findFirst()
                .or(() -> expectations(variants).findFirst())
                .map(Subject::of)
                .orElse(Known.OUTCOME);
    }

    private static Stream<Expectation> expectations(List<List<Expectation>> variants) {
        return variants.stream().flatMap(List::stream);
    }
}

package dev.anachron.answer;

import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Failure;
import dev.anachron.report.Findings;
import dev.anachron.report.Harm;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.report.Subject;
import dev.anachron.report.Subjects;
import dev.anachron.report.VariantSummary;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the harm that a card names besides its result. Harm that a failure and its cure share is on both cards or on
 * neither, unless it is worse in the cure.
 */
final class CardHarms {
    private final Report report;
    private final Subject subject;
    private final Optional<Failure> failure;

    CardHarms(Report report) {
        this.report = report;
        this.subject = Subjects.compared(report);
        this.failure = Failure.of(report);
    }

    /** The variant with the subject that all cards of the report have. */
    VariantSummary shown(Judged judged) {
        VariantSummary own = report.summary().variant(judged);
        return subject.equals(report.summary().subject()) || subject.equals(own.subject())
                ? own
                : own.about(subject, judged);
    }

    /** The failure that this variant cures. */
    Optional<Judged> curedBy(Judged judged) {
        return failure.filter(one -> one.isCuredBy(judged)).map(Failure::judged);
    }

    List<Harm> of(Judged judged) {
        List<Harm> all = Harm.of(judged);
        Stream<Harm> shared = counterparts(judged)
                .flatMap(other ->
                        first(other).filter(harm -> !isWorse(harm, other, judged)).stream())
                .filter(harm -> all.contains(harm)
                        && !harm.subject().equals(shown(judged).subject()));
        List<Harm> named = Stream.concat(first(judged).stream(), shared).toList();
        // A promise and the count of its errors are one harm.
        return named.stream()
                .distinct()
                .filter(harm -> named.subList(0, named.indexOf(harm)).stream()
                        .noneMatch(earlier -> earlier.isAbout(harm.subject())))
                .toList();
    }

    private Stream<Judged> counterparts(Judged judged) {
        return failure.stream()
                .flatMap(one ->
                        one.judged().variant().name().equals(judged.variant().name())
                                ? report.variants().stream().filter(one::isCuredBy)
                                : curedBy(judged).stream());
    }

    /** Grave harm is never left out. */
    private Optional<Harm> first(Judged judged) {
        Optional<Judged> cured = curedBy(judged);
        VariantSummary own = report.summary().variant(judged);
        VariantSummary shown = shown(judged);
        Predicate<Harm> charged = harm -> harm.isGrave()
                || cured.map(other -> isWorse(harm, judged, other)).orElse(true);
        return Optional.of(new Harm(own.subject()))
                .filter(harm -> own.wrong() && !own.subject().equals(shown.subject()))
                .filter(charged)
                .or(() -> ResultSentences.otherHarm(judged, shown, charged));
    }

    static boolean isWorse(Harm harm, Judged own, Judged other) {
        Subject name = harm.subject();
        if (!name.countsErrors()) {
            return !Findings.is(other, name, Status.INVALID);
        }
        return !(Math.abs(Findings.number(own, name)) <= Math.abs(Findings.number(other, name)));
    }
}

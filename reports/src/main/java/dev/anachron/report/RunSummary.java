package dev.anachron.report;

import dev.anachron.scenario.Scenario;

import java.util.List;
import java.util.Optional;

/**
 * What a run shows. It is chosen once, after judging; terminal, page, pictures and searches only read it.
 *
 * @param subject the measure or promise that the question is about
 * @param promise the promise that a variant without a violation is said to keep
 * @param main the index of the variant that story, answer and first picture are about
 */
public record RunSummary(String subject, String promise, int main, List<VariantSummary> variants) {
    public static RunSummary of(Scenario scenario, List<Judged> runs) {
        String subject = Subjects.of(scenario);
        List<VariantSummary> variants = runs.parallelStream()
                .map(one -> VariantSummary.of(one, subject, scenario.told()))
                .toList();
        return new RunSummary(
                subject,
                Subjects.promise(runs),
                new MainVariant(runs, variants, scenario.told()).index(),
                variants);
    }

    /** The measure or promise that a scenario's question is about. */
    public static String subjectOf(Scenario scenario) {
        return Subjects.of(scenario);
    }

    public boolean nothingBroke() {
        return variants.stream()
                .allMatch(one -> !one.wrong() && one.violations().isEmpty());
    }

    public VariantSummary variant(Judged judged) {
        return variants.stream()
                .filter(one -> one.name().equals(judged.variant().name()))
                .findFirst()
                .orElseThrow();
    }

    /** The runs with their findings, for pictures and searches that get only one run. */
    public List<Judged> applyTo(List<Judged> runs) {
        return runs.stream()
                .map(one -> Optional.ofNullable(variant(one).finding())
                        .map(one::showing)
                        .orElse(one))
                .toList();
    }

    /** The decisive moment of a variant's story; empty if it tells none. */
    public Optional<Focus> focus(Judged judged) {
        return Optional.ofNullable(variant(judged).finding())
                .map(finding -> Focus.of(finding, judged));
    }
}

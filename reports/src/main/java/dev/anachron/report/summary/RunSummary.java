package dev.anachron.report.summary;

import dev.anachron.report.Judged;
import dev.anachron.report.summary.TopicTable.Row;
import dev.anachron.report.violation.Focus;
import dev.anachron.report.warning.Warning;
import dev.anachron.report.warning.Warnings;
import dev.anachron.scenario.Scenario;
import dev.anachron.subject.Subject;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a run shows. It is chosen once, after judging; terminal, page, pictures and searches only
 * read it.
 *
 * @param subject the measure or promise that the question is about
 * @param promise the promise that a variant without a violation is said to keep
 * @param main the index of the variant that story, answer and first picture are about
 * @param warnings the warnings of all variants and of the table
 */
public record RunSummary(
        Subject subject,
        Subject promise,
        int main,
        List<VariantSummary> variants,
        List<Warning> warnings) {

    /**
     * Chooses what each variant shows. A variant with something of its own to tell, such as a
     * violation, shows that. Any other variant is shown against the main variant's violation, if
     * there is one: for a stale read, it shows how the same read went in its own run.
     */
    public static RunSummary of(Scenario scenario, List<Judged> runs) {
        Subject subject = Subjects.of(scenario);
        List<TopicTable> topics = runs.parallelStream()
                .map(run -> TopicTable.of(run, subject, scenario.told()))
                .toList();
        List<Optional<Row>> independentRows =
                topics.parallelStream().map(TopicTable::independentRow).toList();
        int main = new MainVariant(topics, independentRows, scenario.told()).index();
        Focus mainViolation = independentRows
                .get(main)
                .filter(Row::violated)
                .map(Row::story)
                .map(finding -> Focus.of(finding, runs.get(main)))
                .orElse(null);

        // TeaVM, which compiles this for browsers, lacks IntStream.parallel().
        List<VariantSummary> variants =
                IntStream.range(0, runs.size()).boxed().toList().parallelStream()
                        .map(i -> VariantSummary.of(
                                topics.get(i),
                                independentRows
                                        .get(i)
                                        .orElseGet(() -> topics.get(i).fallbackRow(mainViolation))))
                        .toList();
        return new RunSummary(
                subject,
                Subjects.promise(runs),
                main,
                variants,
                Warnings.of(runs, runs.get(main), variants.get(main).finding()));
    }

    /** The warnings of one variant. */
    public Stream<Warning> warnings(Judged judged) {
        return warnings.stream().filter(warning -> warning.variant().equals(judged.name()));
    }

    /** The warnings of these kinds, each once. */
    public List<String> sentences(Warning.Kind... kinds) {
        Map<String, List<Warning>> byName = new LinkedHashMap<>();
        for (VariantSummary variant : variants) {
            byName.put(
                    variant.name(),
                    warnings.stream()
                            .filter(warning -> List.of(kinds).contains(warning.kind())
                                    && List.of("", variant.name()).contains(warning.variant()))
                            .toList());
        }
        return Warning.sentences(byName);
    }

    public boolean nothingBroke() {
        return variants.stream()
                .allMatch(variant -> !variant.wrong() && variant.violations().isEmpty());
    }

    public VariantSummary variant(Judged judged) {
        return variants.stream()
                .filter(variant -> variant.name().equals(judged.name()))
                .findFirst()
                .orElseThrow();
    }

    /** The runs with their findings, for pictures and searches that get only one run. */
    public List<Judged> applyTo(List<Judged> runs) {
        return runs.stream()
                .map(run -> Optional.ofNullable(variant(run).finding())
                        .map(run::showing)
                        .orElse(run))
                .toList();
    }

    /** The decisive moment of a variant's story; empty if it tells none. */
    public Optional<Focus> focus(Judged judged) {
        return Optional.ofNullable(variant(judged).finding())
                .map(finding -> Focus.of(finding, judged));
    }
}

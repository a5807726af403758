package dev.anachron.report.summary;

import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.scenario.Sentence;
import dev.anachron.scenario.Told;
import dev.anachron.subject.Family;
import dev.anachron.subject.Subject;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the main variant of a report, which story, answer and first picture are about. Usually it
 * is the first variant that has the error asked about, or else one that does clearly worse than the
 * scenario as written.
 */
record MainVariant(List<TopicTable> variants, List<Optional<TopicTable.Row>> rows, Told told) {

    /**
     * The index of the main variant. A variant that refutes an expectation comes first, if it has a
     * story to tell.
     */
    int index() {
        int usual = usualIndex();
        return IntStream.concat(IntStream.of(usual), IntStream.range(0, rows.size()))
                .filter(i -> rows.get(i).map(TopicTable.Row::story).isPresent()
                        && run(i).refuted()
                        && ViolationRanking.of(run(i)).stream().anyMatch(run(i)::isUnmet))
                .findFirst()
                .orElse(usual);
    }

    private Judged run(int index) {
        return variants.get(index).judged();
    }

    private boolean isWrong(int index) {
        return variants.get(index).status() == Status.INVALID;
    }

    /**
     * Chooses the scenario as written (index 0), unless only others go wrong or do clearly worse.
     * Those that the author's answer names come first.
     */
    private int usualIndex() {
        // A reader who changes a setting asks about the variants that the change reaches.
        List<Integer> all = IntStream.range(0, variants.size())
                .filter(i -> i == 0
                        || !told.unanswered().contains("")
                        || told.changed().contains(run(i).name()))
                .boxed()
                .toList();
        List<Integer> named = told.answer().stream()
                .map(Sentence::variants)
                .flatMap(Collection::stream)
                .flatMap(name -> all.stream().filter(i -> run(i).name().equals(name)))
                .toList();
        Stream<Integer> compared =
                told.answer().isEmpty() ? all.stream() : named.stream().limit(1);
        return Stream.of(all.stream().limit(1), named.stream(), all.stream())
                .flatMap(some -> some)
                .filter(this::isWrong)
                .findFirst()
                .map(first -> stalest(first, all))
                .or(() -> compared.max(Comparator.comparingDouble(this::cost))
                        .filter(i -> cost(i) > Findings.CLEARLY_WORSE * cost(0)))
                .orElse(0);
    }

    /**
     * Replaces the first wrong variant by one that breaks the same promises with far older reads.
     */
    private int stalest(int first, List<Integer> all) {
        if (!told.answer().isEmpty() || !variants.get(first).subject().isIn(Family.STALENESS)) {
            return first;
        }
        return all.stream()
                .filter(i -> isWrong(i)
                        && brokenPromises(i).equals(brokenPromises(first))
                        && maxStaleness(i) > Findings.CLEARLY_WORSE * maxStaleness(first))
                .max(Comparator.comparingDouble(this::maxStaleness))
                .orElse(first);
    }

    private List<Subject> brokenPromises(int index) {
        return run(index).brokenPromises();
    }

    private double maxStaleness(int index) {
        return Findings.number(run(index), Measures.STALENESS_MAX);
    }

    /** A greater cost is worse for clients. */
    private double cost(int index) {
        if (rows.get(index).filter(row -> row.lead() == Lead.ATTEMPTS).isPresent()) {
            return 0; // a staged election has no clients that could suffer
        }
        Judged judged = run(index);
        Subject subject = variants.get(index).subject();
        Subject measure =
                Findings.measured(judged, subject).isPresent() ? subject : Measures.AVAILABILITY;
        double value = Findings.compared(judged, measure);

        return Double.isNaN(value) ? 0 : Findings.costOfVariant(measure, value);
    }
}

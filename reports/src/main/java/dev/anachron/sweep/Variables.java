package dev.anachron.sweep;

import dev.anachron.subject.Subject;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a sweep varies, and what it measures.
 *
 * @param about the measure or promise of the answer; {@link Subject#NONE} if the scenario names
 *     none
 * @param also further ones with a chart
 * @param planned whether the scenario describes its own sweep
 * @param labels gives the words for a measure or promise
 */
public record Variables(
        String question,
        Subject about,
        List<Subject> also,
        boolean planned,
        List<Factor> factors,
        Function<Subject, String> labels) {
    public Quantity quantity(Subject subject) {
        return new Quantity(subject, labels.apply(subject));
    }

    /** In the order of a table's columns: the setting on the axis changes from row to row. */
    public List<Factor> axisLast() {
        return factors.stream()
                .sorted(Comparator.comparing(factor -> axis().equals(Optional.of(factor))))
                .toList();
    }

    /** The setting on the x axis: the first one with numbers. */
    public Optional<Factor> axis() {
        return factors.stream().filter(Factor::isNumeric).findFirst();
    }
}

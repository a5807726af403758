package dev.anachron.sweep;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What a sweep varies, and what it measures.
 *
 * @param about the measure or promise of the answer; empty if the scenario names none
 * @param also further ones with a chart
 * @param planned whether the scenario describes its own sweep
 * @param labels gives the words for a measure or promise
 */
public record Variables(
        String question,
        String about,
        List<String> also,
        boolean planned,
        List<Factor> factors,
        UnaryOperator<String> labels) {
    public Quantity quantity(String name) {
        return Quantity.of(name).labelled(labels.apply(name));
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

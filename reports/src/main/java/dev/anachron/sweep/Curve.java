package dev.anachron.sweep;

import dev.anachron.report.Grouping;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A quantity in every cell of a sweep. */
public record Curve(Variables variables, Quantity quantity, List<Estimate> estimates) {
    /**
     * The estimates that differ only in the setting on the axis, in its order, by the name of their
     * line.
     */
    public Map<String, List<Estimate>> lines() {

        Optional<Factor> axis = variables.axis();
        Map<String, List<Estimate>> lines = Grouping.by(
                estimates.stream(),
                estimate -> name(estimate.cell(), factor -> !axis.equals(Optional.of(factor))));
        axis.ifPresent(factor -> lines.values()
                .forEach(line -> line.sort(
                        Comparator.comparingDouble(estimate -> factor.number(estimate.cell())))));
        return lines;
    }

    private boolean hasVariants() {
        return estimates.size() > 1
                && !estimates
                        .get(0)
                        .cell()
                        .variant()
                        .equals(estimates.get(1).cell().variant());
    }

    /** What tells a cell from all others: {@code batched, read quorum = 3}. */
    public String name(Cell cell) {
        return estimates.size() == 1 ? cell.variant() : name(cell, factor -> true);
    }

    private String name(Cell cell, Predicate<Factor> named) {
        return Stream.concat(
                        hasVariants() ? Stream.of(cell.variant()) : Stream.empty(),
                        variables.factors().stream()
                                .filter(named)
                                .map(factor -> factor.at(factor.value(cell))))
                .collect(Collectors.joining(", "));
    }
}

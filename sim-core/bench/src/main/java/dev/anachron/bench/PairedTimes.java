package dev.anachron.bench;

import dev.anachron.cli.bench.Timing;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The times of commands, each with that of something else in the same round, and their table. */
final class PairedTimes {
    private static final MathContext THREE_DIGITS = new MathContext(3);

    private final String other;
    private final Map<String, List<Pair>> rows = new LinkedHashMap<>();

    private record Pair(double own, double other) {}

    /** No times yet; the name of what they are compared with heads the last column. */
    PairedTimes(String other) {
        this.other = other;
    }

    void add(String row, double ownSeconds, double otherSeconds) {
        rows.computeIfAbsent(row, fresh -> new ArrayList<>())
                .add(new Pair(ownSeconds, otherSeconds));
    }

    /**
     * Medians; in brackets how many times as long the other took, which falls if the command gets
     * slower.
     */
    String markdown() {
        StringBuilder table = new StringBuilder(
                "| `./anachron` | seconds | seconds of " + other + " |\n|---|---|---|\n");
        rows.forEach((row, pairs) -> table.append(String.format(
                Locale.ROOT,
                "| %s | %.2f | %.2f (%s) |\n",
                row,
                median(pairs, Pair::own),
                median(pairs, Pair::other),
                BigDecimal.valueOf(median(pairs, pair -> pair.other() / pair.own()))
                        .round(THREE_DIGITS)
                        .toPlainString())));
        return table.toString();
    }

    private static double median(List<Pair> pairs, ToDoubleFunction<Pair> value) {
        return Timing.median(pairs.stream().mapToDouble(value).toArray());
    }
}

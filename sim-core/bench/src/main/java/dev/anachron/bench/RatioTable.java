package dev.anachron.bench;

import dev.anachron.cli.bench.Timing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What the rounds measured, and how it is told: costs with their ratios, and our rates. */
final class RatioTable {
    private static final String COSTS_HEAD = """
            Nanoseconds of processor time per unit; in brackets how many times ours that is, which is
            the figure to quote.

            | | ours | plain Java | bare queue | SSJ, default list | SSJ, best list | etcd's raft |
            |---|---|---|---|---|---|---|
            """;
    private static final String RATES_HEAD = """
            Ours, for each second of processor time:

            | | commits | events | messages | runs |
            |---|---|---|---|---|
            """;

    private static final String ALLOCATIONS_HEAD = """
            Bytes allocated per unit.

            | | ours | plain Java | SSJ, default list |
            |---|---|---|---|
            """;
    private static final String DIGEST_HEAD = """

            What the digest adds to the processor time of the same run without it; in brackets how many
            times as long that run takes.

            | | digest | the run without it |
            |---|---|---|
            """;

    private final Map<String, Map<Contender, List<Double>>> costs = new LinkedHashMap<>();
    private final Map<String, List<Double>> etcd = new LinkedHashMap<>();
    private final Map<String, Map<String, List<Double>>> rates = new LinkedHashMap<>();
    private final Map<String, Map<Contender, List<Double>>> allocations = new LinkedHashMap<>();
    private final Map<String, List<Double>> digests = new LinkedHashMap<>();

    /** What a unit cost a contender in the next round: nanoseconds of processor time. */
    void cost(String row, Contender contender, double nanos) {
        costs.computeIfAbsent(row, fresh -> new EnumMap<>(Contender.class))
                .computeIfAbsent(contender, fresh -> new ArrayList<>())
                .add(nanos);
    }

    /** What a unit cost etcd's Raft library in the next round: nanoseconds of processor time. */
    void etcd(String row, double nanos) {
        etcd.computeIfAbsent(row, fresh -> new ArrayList<>()).add(nanos);
    }

    /** How much of something we did for each second of processor time in the next round. */
    void rate(String row, String what, double perCpuSecond) {
        rates.computeIfAbsent(row, fresh -> new TreeMap<>())
                .computeIfAbsent(what, fresh -> new ArrayList<>())
                .add(perCpuSecond);
    }

    /** How many bytes a contender allocated for a unit in the next round. */
    void allocated(String row, Contender contender, double bytes) {
        allocations
                .computeIfAbsent(row, fresh -> new EnumMap<>(Contender.class))
                .computeIfAbsent(contender, fresh -> new ArrayList<>())
                .add(bytes);
    }

    /** How much more a run with the digest cost in the next round, as a share. */
    void digest(String load, double share) {
        digests.computeIfAbsent(load, fresh -> new ArrayList<>()).add(share);
    }

    // As Markdown

    String costs() {
        StringBuilder text = new StringBuilder(COSTS_HEAD);
        costs.forEach((row, of) -> text.append("| %s | %s | %s | %s | %s | %s | %s |\n"
                .formatted(
                        row,
                        nanos(cost(row, Contender.OURS)),
                        cell(row, Contender.PLAIN),
                        cell(row, Contender.BARE),
                        cell(row, Contender.SSJ_SPLAY),
                        best(of).map(contender -> cell(row, contender) + " " + contender.listName())
                                .orElse(""),
                        cell(row, etcd.getOrDefault(row, List.of())))));
        return text.toString();
    }

    String rates() {
        StringBuilder text = new StringBuilder(RATES_HEAD);
        rates.forEach((row, of) -> text.append("| %s | %s |\n"
                .formatted(
                        row,
                        of.values().stream()
                                .map(rounds -> format("%,.0f", median(rounds)))
                                .collect(Collectors.joining(" | ")))));
        return text.toString();
    }

    /** Allocation, and what the digest costs. */
    String extras() {
        StringBuilder text = new StringBuilder(ALLOCATIONS_HEAD);
        allocations.forEach((row, of) -> text.append("| %s | %s | %s | %s |\n"
                .formatted(
                        row,
                        bytes(of, Contender.OURS),
                        bytes(of, Contender.PLAIN),
                        bytes(of, Contender.SSJ_SPLAY))));
        text.append(DIGEST_HEAD);
        digests.forEach((load, shares) -> text.append(String.format(
                Locale.ROOT,
                "| %s | %+.1f %% | (%.2f) |\n",
                load,
                100 * median(shares),
                1 / (1 + median(shares)))));
        return text.toString();
    }

    private String cell(String row, Contender contender) {
        return cell(row, cost(row, contender));
    }

    /** A peer's cost, and how many times ours that is; empty if it was not in every round. */
    private String cell(String row, List<Double> theirs) {
        List<Double> ours = cost(row, Contender.OURS);
        if (theirs.isEmpty() || ours.size() != theirs.size()) {
            return "";
        }
        double ratio = median(IntStream.range(0, ours.size())
                .mapToObj(round -> theirs.get(round) / ours.get(round))
                .toList());
        return nanos(theirs) + format(" (%.2f)", ratio);
    }

    private List<Double> cost(String row, Contender contender) {
        return costs.getOrDefault(row, Map.of()).getOrDefault(contender, List.of());
    }

    private static String bytes(Map<Contender, List<Double>> of, Contender contender) {
        return of.containsKey(contender)
                ? format("%.1f", median(of.getOrDefault(contender, List.of())))
                : "";
    }

    private static String nanos(List<Double> rounds) {
        double nanos = median(rounds);
        return format(nanos < 100 ? "%.1f" : "%,.0f", nanos);
    }

    /** The contenders that are worth another round: all but the slower lists of SSJ. */
    boolean isWorthARound(String row, Contender contender) {
        Map<Contender, List<Double>> of = costs.getOrDefault(row, Map.of());
        return !contender.isSsj()
                || contender == Contender.SSJ_SPLAY
                || of.isEmpty()
                || best(of).filter(contender::equals).isPresent();
    }

    /** The fastest list of SSJ among those that were in every round. */
    private static Optional<Contender> best(Map<Contender, List<Double>> of) {
        int rounds = of.getOrDefault(Contender.OURS, List.of()).size();
        return Arrays.stream(Contender.values())
                .filter(contender -> contender.isSsj()
                        && of.getOrDefault(contender, List.of()).size() == rounds)
                .min(Comparator.comparingDouble(
                        contender -> median(of.getOrDefault(contender, List.of()))));
    }

    private static double median(List<Double> rounds) {
        return rounds.isEmpty()
                ? Double.NaN
                : Timing.median(rounds.stream().mapToDouble(Double::doubleValue).toArray());
    }

    private static String format(String pattern, double value) {
        return String.format(Locale.ROOT, pattern, value);
    }
}

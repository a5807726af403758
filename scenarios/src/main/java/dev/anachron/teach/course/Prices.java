package dev.anachron.teach.course;

import dev.anachron.base.Digits;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.report.Sides;
import dev.anachron.report.Sides.Side;
import dev.anachron.scenario.Setup.Cluster;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The cost of consistency levels, as measured in a scenario whose variants are levels. */
final class Prices {
    private static final List<String> LEVELS = List.of("strong", "eventual");

    private Prices() {}

    /** The cost of each variant in words; empty if the variants are not levels. */
    static Map<String, String> of(Report report) {
        Map<String, String> prices = new LinkedHashMap<>();
        List<String> names = report.variants().stream()
                .map(judged -> judged.variant().name())
                .toList();
        if (names.containsAll(LEVELS)) {
            for (Judged judged : report.variants()) {
                prices.put(judged.variant().name(), where(judged) + price(judged));
            }
        }
        return prices;
    }

    /** The cluster, since the same level has another price in another one. */
    private static String where(Judged judged) {
        Cluster cluster = judged.variant().setup().cluster();
        int regions = cluster.regions().nodes().size();
        return cluster.nodes().size() + " nodes"
                + (regions > 1 ? " in " + regions + " regions" : "") + ": ";
    }

    /**
     * The availability for the clients on the worse side of a partition if there are clients on
     * both; otherwise the latency of a read.
     */
    private static String price(Judged judged) {
        Optional<Side> worse = Sides.of(judged)
                .filter(cut -> cut.sides().size() > 1)
                .flatMap(cut ->
                        cut.sides().stream().min(Comparator.comparingDouble(Side::available)));
        if (worse.isPresent()) {
            return "cut off from the majority, " + worse.get().answered() + " answered";
        }
        double stale = judged.measure("staleness.max");
        return "a read takes " + millis(judged.measure("latency.read.p50")) + ", and is "
                + (stale > 0 ? "up to " + millis(stale) + " out of date" : "never out of date");
    }

    /** A duration with few digits. */
    private static String millis(double millis) {
        return millis >= 1000
                ? Digits.plain(millis / 1000, 1) + " s"
                : Digits.plain(millis, millis < 10 ? 1 : 0) + " ms";
    }
}

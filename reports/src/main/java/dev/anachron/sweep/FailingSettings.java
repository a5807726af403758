package dev.anachron.sweep;

import dev.anachron.base.Enumerations;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Names the settings of a curve that failed, and keeps them from winning. */
public final class FailingSettings {
    private static final int NAMES_AT_MOST = 6;

    private FailingSettings() {}

    /**
     * Selects the estimates that a finding may compare. A failing one takes part only if it cannot win: its value is clearly worse than that of the
     * working ones, or all of them fail about as often.
     */
    static List<Estimate> comparable(List<Estimate> all) {
        List<Estimate> known = all.stream()
                .filter(one -> one.measured() > 0 && !one.result().atLeast())
                .toList();
        List<Estimate> working =
                known.stream().filter(one -> one.failure().isEmpty()).toList();
        double least = known.stream().mapToDouble(FailingSettings::share).min().orElse(0);
        return known.stream()
                .filter(one -> isExact(one)
                        || (working.isEmpty()
                                ? failsLeast(one, least)
                                : isWorseThanAll(one, working)))
                .toList();
    }

    /** Whether failures cannot have flattered its number. */
    private static boolean isExact(Estimate one) {
        return one.failure().isEmpty()
                || Double.isInfinite(one.mean())
                || (one.quantity().countsFailures() && one.quantity().moreIsBetter());
    }

    private static boolean failsLeast(Estimate one, double least) {
        return share(one) <= Math.min(0.5, 2 * least);
    }

    private static boolean isWorseThanAll(Estimate one, List<Estimate> others) {
        return others.stream().allMatch(other -> isWorse(one, other));
    }

    private static double share(Estimate one) {
        return one.result().failures().share();
    }

    private static boolean isWorse(Estimate one, Estimate other) {
        return one.quantity().moreIsBetter() ? one.isBelow(other, 1) : other.isBelow(one, 1);
    }

    /** Sentences, each after a space, on the failing settings and those without a value; empty if there are none. */
    public static String sentences(Curve curve) {
        return list(" Failing: ", curve, one -> one.failure().isPresent())
                + list(
                        " Nothing to measure: ",
                        curve,
                        one -> one.failure().isEmpty()
                                && one.measured() == 0
                                && curve.means().getCount() > 0);
    }

    private static String list(String start, Curve curve, Predicate<Estimate> which) {
        List<String> parts = new ArrayList<>();
        curve.lines().forEach((name, line) -> {
            List<Estimate> some = line.stream().filter(which).toList();
            if (!some.isEmpty()) {
                parts.add(names(curve, name, some) + reason(curve, some));
            }
        });
        int more = parts.size() - NAMES_AT_MOST;
        return parts.isEmpty()
                ? ""
                : start + String.join("; ", parts.stream().limit(NAMES_AT_MOST).toList())
                        + (more > 0 ? "; and " + more + " more" : "") + ".";
    }

    private static String names(Curve curve, String line, List<Estimate> some) {
        return curve.topic()
                .axis()
                .map(axis -> (line.isEmpty() ? "" : line + " at ")
                        + axis.at(Enumerations.first(
                                NAMES_AT_MOST,
                                some.stream().map(one -> axis.value(one.cell())).toList())))
                .orElseGet(() -> curve.name(some.get(0).cell()));
    }

    /** Why the worst of these settings failed. */
    private static String reason(Curve curve, List<Estimate> some) {
        Estimate worst = Collections.max(
                some,
                Comparator.comparingDouble(FailingSettings::share)
                        .thenComparingDouble(Estimate::mean));
        boolean alike = some.stream().allMatch(one -> one.failure().equals(worst.failure()));
        String where =
                alike ? "" : "at " + curve.topic().axis().orElseThrow().value(worst.cell()) + ": ";
        return worst.failure().map(why -> " (" + where + why + ")").orElse("");
    }
}

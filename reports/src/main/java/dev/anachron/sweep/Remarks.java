package dev.anachron.sweep;

import dev.anachron.base.Counts;
import dev.anachron.base.Digits;
import dev.anachron.base.Enumerations;
import dev.anachron.check.FailureCount;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.check.lattice.LevelMap;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.check.measure.Percentile;
import dev.anachron.check.txn.Isolation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What a reader must know beside the number of a cell: its promises, and what the number leaves out. */
public final class Remarks {
    private static final double NOTABLY_SKIPPED = 0.1;
    static final double NOTABLY_FAILED = 0.001;
    private static final List<LevelMap> MAPS = List.of(Lattice.MAP, Isolation.MAP);

    private Remarks() {}

    public static boolean implies(String strong, String weak) {
        return !strong.equals(weak)
                && MAPS.stream()
                        .anyMatch(map -> map.has(strong) && map.implied(strong).contains(weak));
    }

    /** Omits the promises that another promise implies, and lists the strongest first. */
    public static List<String> strongest(Collection<String> promises) {
        return promises.stream()
                .filter(one -> promises.stream().noneMatch(other -> implies(other, one)))
                .sorted(Comparator.comparingLong(one ->
                        -promises.stream().filter(other -> implies(one, other)).count()))
                .toList();
    }

    /** The strongest promises that broke, and the strongest models that held, with this many names of each. */
    public static String promises(Tally tally, int names) {
        List<String> parts = new ArrayList<>();
        add(
                "broke ",
                strongest(tally.violated().keySet()).stream()
                        .map(one -> one
                                + inRuns(tally.violated(one).count(), tally)
                                + weaker(one, tally))
                        .toList(),
                names + 1,
                parts);
        add(
                "undecided: ",
                strongest(tally.undecided().keySet().stream()
                        .filter(one -> !tally.violated().containsKey(one))
                        .toList()),
                names,
                parts);
        List<String> models = tally.held().stream()
                .filter(one -> MAPS.stream().anyMatch(map -> map.has(one)))
                .toList();
        // A store that answers nothing keeps every promise.
        if (tally.mean("requests.answered") != 0 || tally.mean("requests.offered") == 0) {
            add(
                    "kept ",
                    (models.isEmpty() ? tally.held() : strongest(models))
                            .stream().limit(names).toList(),
                    names,
                    parts);
        }
        return parts.isEmpty() ? "no promise tested" : String.join("; ", parts);
    }

    private static String weaker(String promise, Tally tally) {
        long count = tally.violated().keySet().stream()
                .filter(one -> implies(promise, one))
                .count();
        return count == 0 ? "" : " (and " + count + " weaker)";
    }

    private static void add(String verb, List<String> names, int most, List<String> parts) {
        if (!names.isEmpty()) {
            parts.add(verb + Enumerations.first(most, names));
        }
    }

    private static String inRuns(long count, Tally tally) {
        return count == tally.runs() ? "" : " in " + count + " of " + tally.runs() + " runs";
    }

    public static List<String> caveats(Estimate estimate) {
        Tally tally = estimate.tally();
        List<String> caveats = new ArrayList<>();
        if (tally.overloaded() > 0) {
            caveats.add("overloaded" + inRuns(tally.overloaded(), tally));
        }
        if (estimate.measured() > 0 && estimate.measured() < tally.runs()) {
            caveats.add("measured" + inRuns(estimate.measured(), tally));
        }
        if (tally.vacuous().count() > 0 && !estimate.result().failures().areAll()) {
            caveats.add("little was tested" + inRuns(tally.vacuous().count(), tally));
        }
        FailureCount failures = estimate.result().failures();
        estimate.failure()
                .or(() -> Optional.of(failures.text()).filter(text -> failures.failed() > 0))
                .ifPresent(caveats::add);
        if (estimate.quantity().latency().isPresent()
                || estimate.quantity().name().startsWith("throughput")) {
            if (skipped(tally) >= NOTABLY_SKIPPED) {
                caveats.add("clients skipped " + percent(skipped(tally)) + " of requests");
            }
        }
        if (estimate.failure().isEmpty() && tally.mean("availability") < Estimate.MOSTLY_SERVED) {
            caveats.add("available for " + percent(tally.mean("availability")) + " of the time");
        }
        if (estimate.quantity().hasDeadline() && !Double.isNaN(tally.mean("deadline"))) {
            caveats.add(
                    estimate.quantity().isOutage()
                            ? "longest wait " + (failures.failed() > 0 ? "at least " : "")
                                    + estimate.quantity().text(tally.mean("longest-wait"))
                            : estimate.quantity().text(100 * tally.mean("ok-fraction"))
                                    + " of requests succeeded");
            caveats.add("deadline " + Digits.brief(tally.mean("deadline")) + " ms");
        }
        fewSamples(estimate).ifPresent(caveats::add);
        return caveats;
    }

    /** What could flatter the latencies of a curve, as a clause; overload and failing settings are told by themselves. */
    public static Optional<String> reservation(Curve curve) {
        List<Tally> steady = curve.estimates().stream()
                .filter(one -> one.failure().isEmpty())
                .map(Estimate::tally)
                .filter(one -> one.overloaded() == 0)
                .toList();
        double failed = steady.stream()
                .mapToDouble(one -> one.failures(curve.quantity()).share())
                .max()
                .orElse(0);
        double skipped = steady.stream()
                .mapToDouble(Remarks::skipped)
                .filter(Double::isFinite)
                .max()
                .orElse(0);
        Optional<OperationLatency> latency = curve.quantity().latency();
        List<String> clauses = new ArrayList<>();
        if (latency.filter(one -> one.percentile() == null).isPresent()
                && failed >= NOTABLY_FAILED) {
            clauses.add("up to " + percent(failed) + " of requests failed and are left out");
        }
        if (latency.isPresent() && skipped >= NOTABLY_SKIPPED) {
            clauses.add("clients skipped up to " + percent(skipped) + " of requests");
        }
        if (curve.estimates().stream().anyMatch(one -> fewSamples(one).isPresent())) {
            clauses.add("some runs have too few operations for this percentile");
        }
        return clauses.isEmpty()
                ? Optional.empty()
                : Optional.of((steady.size() < curve.estimates().size()
                                ? "even in the other settings, "
                                : "")
                        + String.join(", and ", clauses));
    }

    private static double skipped(Tally tally) {
        return tally.mean("requests.skipped") / tally.mean("requests.offered");
    }

    private static String percent(double share) {
        return Digits.percent(100 * share, 0) + " %";
    }

    private static Optional<String> fewSamples(Estimate estimate) {
        Optional<OperationLatency> latency = estimate.quantity().latency();
        boolean reads = latency.map(OperationLatency::reads).orElse(true);
        return latency.flatMap(one -> Optional.ofNullable(one.percentile()))
                .or(() -> Optional.of(Percentile.P99)
                        .filter(one -> estimate.quantity().name().startsWith("staleness.p99")))
                .flatMap(percentile -> estimate.tally()
                        .latencies(reads)
                        .map(all -> all.count() / all.runs())
                        .filter(count -> count < percentile.fewestSamples())
                        .map(count -> "only " + Counts.grouped(count, Latencies.kind(reads))
                                + " per run, of " + Digits.grouped(percentile.fewestSamples())
                                + " needed"));
    }
}

package dev.anachron.run.replay;

import dev.anachron.report.Judged;
import dev.anachron.result.DamagedResultException;
import dev.anachron.result.StoredResult;
import dev.anachron.run.Judgement;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the numbers of a stored result that the same events no longer give, and says why. */
final class MeasureCorrections {
    /** Results store their numbers rounded. */
    private static final double ROUNDING = 1e-3;

    private MeasureCorrections() {}

    static List<Regression.Changed> of(
            StoredResult stored, StoredResult.Variant variant, Judged now)
            throws DamagedResultException {
        SortedMap<String, Regression.Changed> changed = new TreeMap<>();
        Map<String, String> expected = new TreeMap<>();
        now.expectations()
                .forEach(met -> expected.put(met.expectation().subject(), met.measured()));
        variant.numbers()
                .forEach((measure, then) -> changed.put(
                        measure,
                        new Regression.Changed(
                                measure,
                                then,
                                expected.getOrDefault(measure, then),
                                reason(measure))));
        stored.figures(variant).forEach((measure, then) -> {
            Judged.Measured measured = now.measured(measure);
            if (!(Math.abs(measured.value() - then) < ROUNDING)) {
                changed.put(
                        measure,
                        new Regression.Changed(
                                measure,
                                Judgement.number(then, measured.unit()),
                                Judgement.number(measured.value(), measured.unit()),
                                reason(measure)));
            }
        });
        return changed.values().stream()
                .filter(one -> !one.then().equals(one.now()))
                .toList();
    }

    private static String reason(String measure) {
        return switch (measure) {
            case "availability", "unavailable-for" ->
                "outages now follow one deadline, which 'measure.deadline' sets";
            case "stale-reads",
                    "staleness.max",
                    "staleness.p50",
                    "staleness.p99",
                    "staleness.versions.max" ->
                "reads are now also compared by their values; earlier releases trusted versions";
            case "lost-writes" ->
                "a write is now also lost if reads prove that, or if its leader lacks it; earlier releases trusted any copy";
            default -> "";
        };
    }
}

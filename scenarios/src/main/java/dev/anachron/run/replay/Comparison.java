package dev.anachron.run.replay;

import dev.anachron.load.Difference;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Source;
import dev.anachron.load.stored.StoredScenario;
import dev.anachron.result.DamagedResultException;
import dev.anachron.result.StoredResult;
import dev.anachron.result.TraceReader;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A comparison of two stored runs.
 *
 * @param first the first run
 * @param second the second run
 * @param settings the differences of their scenarios, one line each
 * @param parting the first difference of their traces; empty if the events are equal
 */
public record Comparison(
        Side first, Side second, List<String> settings, Optional<TraceDivergence> parting) {
    /** A variant of a result. */
    public record Side(StoredResult result, StoredResult.Variant variant) {}

    /** Two runs to compare. */
    public record Pair(Side first, Side second) {}

    /**
     * The runs to compare. For one result, these are its variants, each with the first one. For
     * several results, the variants of each are compared with those of the same name in the first
     * result; single variants are compared whatever their names are.
     *
     * @param results at least one
     * @throws DamagedResultException if there is nothing to compare
     */
    public static List<Pair> pairs(List<StoredResult> results) throws DamagedResultException {
        StoredResult base = results.getFirst();
        List<Pair> pairs = new ArrayList<>();
        if (results.size() == 1) {
            for (StoredResult.Variant variant :
                    base.variants().subList(1, base.variants().size())) {
                pairs.add(new Pair(firstSide(base), new Side(base, variant)));
            }
            if (pairs.isEmpty()) {
                throw new DamagedResultException(base.folder() + ": has only the variant '"
                        + base.variants().getFirst().name()
                        + "'; expected a second result to compare");
            }
            return pairs;
        }
        for (StoredResult other : results.subList(1, results.size())) {
            pairs.addAll(pairs(base, other));
        }
        return pairs;
    }

    private static List<Pair> pairs(StoredResult base, StoredResult other)
            throws DamagedResultException {
        if (base.variants().size() == 1 && other.variants().size() == 1) {
            return List.of(new Pair(firstSide(base), firstSide(other)));
        }
        List<Pair> pairs = new ArrayList<>();
        for (StoredResult.Variant baseVariant : base.variants()) {
            for (StoredResult.Variant same : other.variants()) {
                if (baseVariant.name().equals(same.name())) {
                    pairs.add(new Pair(new Side(base, baseVariant), new Side(other, same)));
                }
            }
        }
        if (pairs.isEmpty()) {
            throw new DamagedResultException(other.folder() + ": has no variant that "
                    + base.folder() + " has, too: "
                    + String.join(", ", names(other)) + "; expected one of "
                    + String.join(", ", names(base)));
        }
        return List.copyOf(pairs);
    }

    private static Side firstSide(StoredResult result) {
        return new Side(result, result.variants().getFirst());
    }

    private static List<String> names(StoredResult result) {
        return result.variants().stream().map(StoredResult.Variant::name).toList();
    }

    /** Compares two stored runs. The traces are read only up to their first difference. */
    public static Comparison of(Pair pair) throws DamagedResultException, InvalidScenarioException {
        List<String> settings = Difference.between(scenario(pair.first()), scenario(pair.second()));
        try (TraceReader firstTrace = trace(pair.first());
                TraceReader other = trace(pair.second())) {
            Optional<TraceDivergence> parting = TraceDivergence.of(firstTrace, other);
            Comparison comparison = new Comparison(pair.first(), pair.second(), settings, parting);
            if (parting.isPresent() && comparison.sameHash()) {
                throw new DamagedResultException(file(pair.second()) + ":"
                        + (parting.get().event() + 1) + ":1: differs from " + file(pair.first())
                        + ", but result.json has the same hash for both; one of the files was"
                        + " changed or cut");
            }
            return comparison;
        }
    }

    private static Source scenario(Side side) throws DamagedResultException {
        return StoredScenario.of(new Source(
                side.result().scenarioFile(side.variant()).toString(),
                side.result().scenarioText(side.variant())));
    }

    private static TraceReader trace(Side side) throws DamagedResultException {
        return TraceReader.open(side.result().traceFile(side.variant()));
    }

    private static String file(Side side) {
        return side.result().traceFile(side.variant()).toString();
    }

    /** Whether both runs are equal in every event and in every number of draws. */
    public boolean same() {
        return parting.isEmpty() && sameHash();
    }

    private boolean sameHash() {
        return first.variant().traceHash().equals(second.variant().traceHash());
    }
}

package dev.anachron.search.hunt;

import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.subject.Subject;

import java.io.Serializable;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How the user has narrowed or widened a hunt. An empty list leaves the choice to the hunt.
 *
 * @param faults the kinds of faults to use
 * @param nodes the sizes of the cluster to try
 * @param promises the only promises to judge, by the names of checkers, {@code liveness} or
 *     measures that the scenario limits
 * @param kept the parts of the scenario that stay as they are written
 * @param varied settings of the protocol that may change, each with its values; without values for
 *     all choices of a flag or a word
 * @param all whether the hunt goes on after its first finding
 */
public record Scope(
        List<RandomFaultKind> faults,
        List<Integer> nodes,
        List<String> promises,
        List<Part> kept,
        Map<String, List<String>> varied,
        boolean all)
        implements Serializable {

    /** A hunt that chooses everything itself. */
    public static final Scope OPEN = of(List.of());

    /** A part of a scenario that a hunt changes, unless it is kept. */
    public enum Part {
        NODES,
        LATENCY,
        /** All about clients, also their operations and retries. */
        LOAD,
        OPERATIONS,
        RETRIES,
        /** The settings that the protocol marks as free. */
        THRESHOLDS
    }

    public Scope {
        faults = List.copyOf(faults);
        nodes = List.copyOf(nodes);
        promises = List.copyOf(promises);
        kept = List.copyOf(kept);
        varied = Collections.unmodifiableSortedMap(new TreeMap<>(varied));
    }

    /** A hunt for these promises only. */
    public static Scope of(List<String> promises) {
        return new Scope(List.of(), List.of(), promises, List.of(), Map.of(), false);
    }

    boolean keeps(Part part) {
        return kept.contains(part);
    }

    boolean judges(Subject promise) {
        return promises.isEmpty() || names(promise);
    }

    /** Whether the user has named this promise, or this measure with a limit. */
    boolean names(Subject promise) {
        return promises.contains(promise.key());
    }
}

package dev.anachron.check.txn;

import dev.anachron.check.lattice.LevelMap;

import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Collects the anomalies of a history, but keeps only the first of each kind, since one is enough
 * to break an isolation level.
 */
final class Anomalies {
    private final Map<Phenomenon, Anomaly> found = new EnumMap<>(Phenomenon.class);
    private final Set<Phenomenon> doubtful = EnumSet.noneOf(Phenomenon.class);

    /** Whether an anomaly of this kind was found. */
    boolean has(Phenomenon kind) {
        return found.containsKey(kind);
    }

    void add(Phenomenon kind, Function<IntFunction<String>, String> text, Integer... transactions) {
        if (doubtful.remove(kind) || !has(kind)) {
            found.put(kind, new Anomaly(kind, List.of(transactions), text));
        }
    }

    /**
     * Adds an example that a value from before the history explains better. It counts only if there
     * is no other.
     */
    void addDoubtful(
            Phenomenon kind, Function<IntFunction<String>, String> text, Integer... transactions) {
        if (!has(kind)) {
            add(kind, text, transactions);
            doubtful.add(kind);
        }
    }

    /** Whether an anomaly breaks one of these levels, or a level that one of them implies. */
    boolean breakAny(LevelMap map) {
        return map.levels().stream()
                .anyMatch(level ->
                        found.keySet().stream().anyMatch(kind -> kind.violates(level.promise())));
    }

    /** The anomalies, in the order of {@link Phenomenon}. */
    Collection<Anomaly> all() {
        return found.values();
    }
}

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

/** The first anomaly of each kind: one is enough to break a level. */
final class Anomalies {
    private final Map<Phenomenon, Anomaly> found = new EnumMap<>(Phenomenon.class);
    private final Set<Phenomenon> doubtful = EnumSet.noneOf(Phenomenon.class);

    /** Whether an anomaly of this kind was found. */
    boolean has(Phenomenon what) {
        return found.containsKey(what);
    }

    void add(Phenomenon what, Function<IntFunction<String>, String> text, Integer... transactions) {
        if (doubtful.remove(what) || !has(what)) {
            found.put(what, new Anomaly(what, List.of(transactions), text));
        }
    }

    /** Adds an example that a value from before the history explains better. It counts only if there is no other. */
    void addDoubtful(
            Phenomenon what, Function<IntFunction<String>, String> text, Integer... transactions) {
        if (!has(what)) {
            add(what, text, transactions);
            doubtful.add(what);
        }
    }

    /** Whether an anomaly breaks one of these levels, or a level that one of them implies. */
    boolean breakAny(LevelMap map) {
        return map.levels().stream()
                .anyMatch(level ->
                        found.keySet().stream().anyMatch(what -> what.violates(level.name())));
    }

    /** The anomalies, in the order of {@link Phenomenon}. */
    Collection<Anomaly> all() {
        return found.values();
    }
}

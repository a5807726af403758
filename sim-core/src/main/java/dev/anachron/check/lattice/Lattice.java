package dev.anachron.check.lattice;

import dev.anachron.check.Verdict;
import dev.anachron.check.lattice.Level.Availability;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/**
 * The consistency models, the implications between them, and the conclusions for verdicts: no
 * verdict contradicts an implication. The implications are those of Viotti and Vukolić
 * ("Consistency in non-transactional distributed storage systems", 2016, figure 1), for the models
 * as they are defined here.
 */
public final class Lattice {

    static final List<Promise> SESSION_GUARANTEES = List.of(
            Promise.READ_YOUR_WRITES,
            Promise.MONOTONIC_READS,
            Promise.MONOTONIC_WRITES,
            Promise.WRITES_FOLLOW_READS);

    /** From the strongest to the weakest. */
    public static final List<Level> LEVELS = List.of(
            new Level(
                    Promise.LINEARIZABLE,
                    List.of(Promise.SEQUENTIAL, Promise.REGULAR, Promise.CONVERGENCE),
                    true,
                    Availability.UNAVAILABLE,
                    "Herlihy and Wing 1990"),
            new Level(
                    Promise.REGULAR,
                    List.of(Promise.SAFE),
                    true,
                    Availability.UNAVAILABLE,
                    "Lamport 1986"),
            new Level(Promise.SAFE, List.of(), true, Availability.UNAVAILABLE, "Lamport 1986"),
            new Level(
                    Promise.SEQUENTIAL,
                    List.of(Promise.CAUSAL, Promise.CAUSAL_CONVERGENCE, Promise.CONSISTENT_PREFIX),
                    false,
                    Availability.UNAVAILABLE,
                    "Lamport 1979"),
            new Level(
                    Promise.CAUSAL_CONVERGENCE,
                    SESSION_GUARANTEES,
                    false,
                    Availability.STICKY,
                    "Bouajjani, Enea, Guerraoui and Hamza 2017"),
            new Level(
                    Promise.CAUSAL,
                    List.of(Promise.PRAM, Promise.WRITES_FOLLOW_READS),
                    false,
                    Availability.STICKY,
                    "Ahamad and others 1995"),
            new Level(
                    Promise.PRAM,
                    List.of(
                            Promise.MONOTONIC_READS,
                            Promise.MONOTONIC_WRITES,
                            Promise.READ_YOUR_WRITES),
                    false,
                    Availability.STICKY,
                    "Lipton and Sandberg 1988"),
            new Level(
                    Promise.READ_YOUR_WRITES,
                    List.of(),
                    false,
                    Availability.STICKY,
                    "Terry and others 1994"),
            new Level(
                    Promise.MONOTONIC_READS,
                    List.of(),
                    false,
                    Availability.TOTAL,
                    "Terry and others 1994"),
            new Level(
                    Promise.MONOTONIC_WRITES,
                    List.of(),
                    false,
                    Availability.TOTAL,
                    "Terry and others 1994"),
            new Level(
                    Promise.WRITES_FOLLOW_READS,
                    List.of(),
                    false,
                    Availability.TOTAL,
                    "Terry and others 1994"),
            new Level(
                    Promise.CONSISTENT_PREFIX,
                    List.of(),
                    false,
                    Availability.UNAVAILABLE,
                    "Terry 2013"),
            new Level(Promise.CONVERGENCE, List.of(), true, Availability.TOTAL, "Vogels 2009"));

    /** The models on their map. */
    public static final LevelMap MAP = new LevelMap(LEVELS, List.of(Promise.LINEARIZABLE));

    private static final Map<Promise, Integer> PLACES = new LinkedHashMap<>();

    static {
        LEVELS.forEach(level -> PLACES.put(level.promise(), PLACES.size()));
    }

    private Lattice() {}

    /** Whether a promise is one of the models. */
    public static boolean has(Subject model) {
        return MAP.has(model);
    }

    /** All other models that a model implies. */
    public static SortedSet<Promise> implied(Subject model) {
        return MAP.implied(model);
    }

    /**
     * These models and all others whose verdicts can decide theirs. Linearizability needs no others
     * unless its search gives up.
     */
    public static List<Promise> related(List<? extends Subject> models) {
        return LEVELS.stream()
                .map(Level::promise)
                .filter(model -> models.stream()
                        .anyMatch(asked -> asked.equals(model) || canDecide(model, asked)))
                .toList();
    }

    /** A model's place in the list from the strongest to the weakest; 0 for any other checker. */
    static int place(Promise model) {
        return PLACES.getOrDefault(model, 0);
    }

    private static boolean canDecide(Promise model, Subject asked) {
        return has(asked)
                && !asked.equals(Promise.LINEARIZABLE)
                && (implied(model).contains(asked) || implied(asked).contains(model));
    }

    /** The strongest models that hold and were tested: no other such model implies them. */
    public static List<Promise> strongest(Map<Promise, Verdict> verdicts) {
        return MAP.strongest(verdicts, Verdict::tested);
    }
}

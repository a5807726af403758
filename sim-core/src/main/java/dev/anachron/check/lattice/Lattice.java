package dev.anachron.check.lattice;

import dev.anachron.check.Verdict;
import dev.anachron.check.lattice.Level.Availability;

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
    static final String LINEARIZABLE = "linearizable";
    static final String SEQUENTIAL = "sequential";

    static final List<String> SESSION_GUARANTEES = List.of(
            "read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads");

    /** From the strongest to the weakest. */
    public static final List<Level> LEVELS = List.of(
            new Level(
                    LINEARIZABLE,
                    List.of(SEQUENTIAL, "regular", "convergence"),
                    true,
                    Availability.UNAVAILABLE,
                    "Herlihy and Wing 1990"),
            new Level("regular", List.of("safe"), true, Availability.UNAVAILABLE, "Lamport 1986"),
            new Level("safe", List.of(), true, Availability.UNAVAILABLE, "Lamport 1986"),
            new Level(
                    SEQUENTIAL,
                    List.of("causal", "causal-convergence", "consistent-prefix"),
                    false,
                    Availability.UNAVAILABLE,
                    "Lamport 1979"),
            new Level(
                    "causal-convergence",
                    SESSION_GUARANTEES,
                    false,
                    Availability.STICKY,
                    "Bouajjani, Enea, Guerraoui and Hamza 2017"),
            new Level(
                    "causal",
                    List.of("pram", "writes-follow-reads"),
                    false,
                    Availability.STICKY,
                    "Ahamad and others 1995"),
            new Level(
                    "pram",
                    List.of("monotonic-reads", "monotonic-writes", "read-your-writes"),
                    false,
                    Availability.STICKY,
                    "Lipton and Sandberg 1988"),
            new Level(
                    "read-your-writes",
                    List.of(),
                    false,
                    Availability.STICKY,
                    "Terry and others 1994"),
            new Level(
                    "monotonic-reads",
                    List.of(),
                    false,
                    Availability.TOTAL,
                    "Terry and others 1994"),
            new Level(
                    "monotonic-writes",
                    List.of(),
                    false,
                    Availability.TOTAL,
                    "Terry and others 1994"),
            new Level(
                    "writes-follow-reads",
                    List.of(),
                    false,
                    Availability.TOTAL,
                    "Terry and others 1994"),
            new Level(
                    "consistent-prefix", List.of(), false, Availability.UNAVAILABLE, "Terry 2013"),
            new Level("convergence", List.of(), true, Availability.TOTAL, "Vogels 2009"));

    /** The models on their map. */
    public static final LevelMap MAP = new LevelMap(LEVELS, List.of(LINEARIZABLE));

    private static final Map<String, Integer> PLACES = new LinkedHashMap<>();

    static {
        LEVELS.forEach(level -> PLACES.put(level.name(), PLACES.size()));
    }

    private Lattice() {}

    /** Whether a model has this name. */
    public static boolean has(String name) {
        return MAP.has(name);
    }

    /** All other models that a model implies. */
    public static SortedSet<String> implied(String name) {
        return MAP.implied(name);
    }

    /**
     * The named models and all others whose verdicts can decide theirs. Linearizability needs no others
     * unless its search gives up.
     */
    public static List<String> related(List<String> names) {
        return LEVELS.stream()
                .map(Level::name)
                .filter(name -> names.stream()
                        .anyMatch(asked -> asked.equals(name) || canDecide(name, asked)))
                .toList();
    }

    /** A model's place in the list from the strongest to the weakest; 0 for any other checker. */
    static int place(String name) {
        return PLACES.getOrDefault(name, 0);
    }

    private static boolean canDecide(String name, String asked) {
        return has(asked)
                && !asked.equals(LINEARIZABLE)
                && (implied(name).contains(asked) || implied(asked).contains(name));
    }

    /** The strongest models that hold and were tested: no other such model implies them. */
    public static List<String> strongest(Map<String, Verdict> verdicts) {
        return MAP.strongest(verdicts, Verdict::tested);
    }
}

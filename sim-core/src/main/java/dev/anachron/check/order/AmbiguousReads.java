package dev.anachron.check.order;

import dev.anachron.check.SearchResult;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Judges histories in which some answers do not tell which change was seen, by searching for a
 * {@link Serialization}. If every serialization that a model demands is found, the model holds. If
 * one of them does not exist, the model is broken.
 *
 * <p>Causal models depend on which change each read saw. For them, this class tries a plausible
 * choice. A choice without a breach proves that the model holds; a choice with a breach proves
 * nothing.
 */
public final class AmbiguousReads {
    /** Steps of the search for one serialization, unless a checker has another budget. */
    public static final long STEPS = 200_000;

    /** Longer histories are not searched. */
    private static final int OPERATIONS = 20_000;

    /** The work for the views of all sessions together, of which there may be hundreds. */
    private static final long VIEWS_WORK = 300_000_000;

    /** The dependencies after a plausible choice of the change that each ambiguous read of a register saw. */
    private static final Dependencies.Derivation<Optional<Dependencies>> CHOICE =
            on -> Optional.ofNullable(byViews(on.whole()))
                    .map(seen -> Dependencies.choosing(on.history(), seen));

    private AmbiguousReads() {}

    /**
     * Tries to settle an open verdict.
     *
     * @param first the verdict on what is certain, whichever changes were seen
     * @param doubt what is not certain, as a sentence; null if {@code first} is final
     * @param goals the serializations that the model demands, if it does not depend on which change
     *     was seen
     */
    public static Verdict settle(
            Dependencies on,
            Verdict first,
            @Nullable String doubt,
            Function<Dependencies, List<Serialization>> goals) {
        return settle(on, first, doubt, goals, STEPS);
    }

    /** Tries to settle an open verdict with at most {@code steps} steps for each serialization. */
    public static Verdict settle(
            Dependencies on,
            Verdict first,
            @Nullable String doubt,
            Function<Dependencies, List<Serialization>> goals,
            long steps) {
        return settleBy(
                on, first, doubt, () -> new Serializations(steps).all(goals.apply(on.whole())));
    }

    /** Tries to settle an open verdict by a search, if the history allows one. */
    static Verdict settleBy(
            Dependencies on, Verdict first, @Nullable String doubt, Supplier<Verdict> search) {
        Verdict found = isWorthSearching(on, first, doubt) ? search.get() : first;
        return found.status() == Status.UNKNOWN ? first : found;
    }

    /**
     * Tries to settle an open verdict on a model that depends on which change each read saw.
     *
     * @param lasting whether a client must continue to see its own changes and everything that it
     *     saw before
     */
    public static Verdict choose(
            Dependencies on,
            Verdict first,
            Function<Dependencies, Verdict> decide,
            boolean lasting) {
        if (first.status() == Status.UNKNOWN
                && on.size() <= OPERATIONS
                && SeenSums.found(on.whole(), lasting)) {
            return Verdict.valid(
                    "For every read, there are changes with the sum that it returned.");
        }
        if (!isWorthSearching(on, first, on.knowledge().doubt())
                || on.knowledge().opaque()) {
            return first;
        }
        return on.shared(CHOICE)
                .filter(chosen -> Reads.thinAir(chosen) == null)
                .map(decide)
                .filter(verdict -> verdict.status() == Status.VALID)
                .orElse(first);
    }

    private static boolean isWorthSearching(
            Dependencies on, Verdict first, @Nullable String doubt) {
        return first.status() == Status.UNKNOWN
                && doubt != null
                && !on.knowledge().byStore()
                && on.knowledge().severalValues() < 0
                && on.size() <= OPERATIONS;
    }

    /**
     * Which change each operation saw, by their numbers in the history, according to one view of
     * each session. Null if some session has none.
     */
    private static @Nullable Map<Integer, Integer> byViews(Dependencies whole) {
        Map<Integer, Integer> seen = new LinkedHashMap<>();
        long workLeft = VIEWS_WORK;
        for (Serialization goal : Serialization.ofViews(whole)) {
            WorkBudget work = new WorkBudget(Math.min(Serializations.work(STEPS), workLeft));
            SerializationSearch search = new SerializationSearch(goal, false, work);
            if (search.run(STEPS) != SearchResult.FITS) {
                return null;
            }
            workLeft -= work.spent();
            addSources(goal, search.path(), seen);
        }
        return seen;
    }

    private static void addSources(Serialization goal, IntList path, Map<Integer, Integer> seen) {
        Dependencies whole = goal.order().dependencies();
        int[] last = new int[whole.objects()];
        Arrays.fill(last, Source.INITIAL);
        for (int at = 0; at < path.size(); at++) {
            int now = path.get(at);
            int from = last[whole.object(now)];
            if (goal.judges(now)) {
                seen.put(
                        whole.operation(now).id(),
                        from < 0 ? from : whole.operation(from).id());
            }
            if (whole.isChange(now)) {
                last[whole.object(now)] = now;
            }
        }
    }
}

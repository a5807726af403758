package dev.anachron.check.order.ambiguous;

import dev.anachron.check.IntList;
import dev.anachron.check.SearchResult;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.ambiguous.search.SerializationSearch;
import dev.anachron.check.order.ambiguous.search.WorkBudget;
import dev.anachron.check.order.ambiguous.shortcut.SeenSums;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.dependency.Source;
import dev.anachron.check.order.verdict.ConstrainingReads;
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
    private static final int MAX_OPERATIONS = 20_000;

    /** The work for the views of all sessions together, of which there may be hundreds. */
    private static final long VIEWS_WORK = 300_000_000;

    /**
     * The dependencies after a plausible choice of the change that each ambiguous read of a
     * register saw.
     */
    private static final Dependencies.Derivation<Optional<Dependencies>> CHOICE =
            deps -> Optional.ofNullable(byViews(deps.whole()))
                    .map(seen -> Dependencies.choosing(deps.history(), seen));

    private AmbiguousReads() {}

    /**
     * Tries to settle an open verdict.
     *
     * @param initial the verdict on what is certain, whichever changes were seen
     * @param doubt what is not certain, as a sentence; null if {@code initial} is final
     * @param goals the serializations that the model demands, if it does not depend on which change
     *     was seen
     */
    public static Verdict settle(
            Dependencies deps,
            Verdict initial,
            @Nullable String doubt,
            Function<Dependencies, List<Serialization>> goals) {
        return settle(deps, initial, doubt, goals, STEPS);
    }

    /** Tries to settle an open verdict with at most {@code steps} steps for each serialization. */
    public static Verdict settle(
            Dependencies deps,
            Verdict initial,
            @Nullable String doubt,
            Function<Dependencies, List<Serialization>> goals,
            long steps) {
        return settleBy(
                deps,
                initial,
                doubt,
                () -> new Serializations(steps).all(goals.apply(deps.whole())));
    }

    /**
     * Tries to settle an undecided verdict by a search, unless the history is too long or versions
     * are known.
     */
    static Verdict settleBy(
            Dependencies deps, Verdict initial, @Nullable String doubt, Supplier<Verdict> search) {
        Verdict found = isWorthSearching(deps, initial, doubt) ? search.get() : initial;
        return found.status() == Status.UNKNOWN ? initial : found;
    }

    /**
     * Tries to settle an open verdict on a model that depends on which change each read saw.
     *
     * @param lasting whether a client must continue to see its own changes and everything that it
     *     saw before
     */
    public static Verdict choose(
            Dependencies deps,
            Verdict initial,
            Function<Dependencies, Verdict> decide,
            boolean lasting) {
        if (initial.status() == Status.UNKNOWN
                && deps.size() <= MAX_OPERATIONS
                && SeenSums.found(deps.whole(), lasting)) {
            return Verdict.valid(
                    "For every read, there are changes with the sum that it returned.");
        }
        if (!isWorthSearching(deps, initial, deps.knowledge().doubt())
                || deps.knowledge().opaque()) {
            return initial;
        }
        return deps.shared(CHOICE)
                .filter(chosen -> ConstrainingReads.thinAir(chosen) == null)
                .map(decide)
                .filter(verdict -> verdict.status() == Status.VALID)
                .orElse(initial);
    }

    private static boolean isWorthSearching(
            Dependencies deps, Verdict initial, @Nullable String doubt) {
        return initial.status() == Status.UNKNOWN
                && doubt != null
                && !deps.knowledge().byStore()
                && deps.knowledge().severalValues() < 0
                && deps.size() <= MAX_OPERATIONS;
    }

    /**
     * Maps the id of each operation to that of the change it saw, in one serialization per session.
     * Null if a session has none.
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
            int operation = path.get(at);
            int from = last[whole.object(operation)];
            if (goal.judges(operation)) {
                seen.put(
                        whole.operation(operation).id(),
                        from < 0 ? from : whole.operation(from).id());
            }
            if (whole.isChange(operation)) {
                last[whole.object(operation)] = operation;
            }
        }
    }
}

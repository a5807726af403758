package dev.anachron.check.order.ambiguous;

import dev.anachron.check.SearchResult;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.ambiguous.search.SerializationSearch;
import dev.anachron.check.order.ambiguous.search.WorkBudget;
import dev.anachron.check.order.ambiguous.shortcut.GrowingCounter;
import dev.anachron.check.order.ambiguous.shortcut.PossibleSums;
import dev.anachron.check.order.ambiguous.shortcut.UniqueItems;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.verdict.Witness;

import java.util.List;

/**
 * Decides whether each {@link Serialization} exists, within one budget. It tries shortcuts for
 * counters and sets before a general search.
 */
final class Serializations {
    static final Verdict FOUND = Verdict.valid("Some order of the changes explains the answers.");
    static final Verdict OPEN = Verdict.unknown("Undecided: the search reached its limit.");

    /**
     * Longer histories of a counter are judged by their sums alone, because a search does not help
     * there.
     */
    private static final int MAX_COUNTER_SIZE = 100;

    /** The work of a search with few steps. It takes under a second, and at most 200 megabytes. */
    private static final long LEAST_WORK = 40_000_000;

    private static final long WORK_PER_STEP = 16;

    private final long steps;
    private long stepsLeft;
    private long workLeft;
    private final WorkBudget itemsBudget = new WorkBudget(UniqueItems.WORK);

    /**
     * All serializations together may take twice the budget of one. Most histories that need more
     * stay open anyway.
     */
    Serializations(long steps) {
        this.steps = steps;
        this.stepsLeft = 2 * steps;
        this.workLeft = 2 * work(steps);
    }

    /** The {@link WorkBudget} of one search with this many steps. */
    static long work(long steps) {
        return LEAST_WORK + WORK_PER_STEP * Math.min(steps, Integer.MAX_VALUE);
    }

    boolean exhausted() {
        return stepsLeft <= 0 || workLeft <= 0;
    }

    /** Valid if all of them exist. */
    Verdict all(List<Serialization> goals) {
        Verdict all = FOUND;
        for (Serialization goal : goals) {
            Verdict verdict = find(goal);
            if (verdict.status() == Status.INVALID) {
                return verdict;
            } else if (exhausted()) {
                return OPEN;
            }
            all = verdict.status() == Status.VALID ? all : OPEN;
        }
        return all;
    }

    /** Searches for a serialization; the verdict is valid if one exists. */
    Verdict find(Serialization goal) {
        GrowingCounter counter = GrowingCounter.of(goal);
        Verdict refuted = counter == null ? PossibleSums.exceeded(goal) : counter.refuted();
        if (refuted != null) {
            return refuted;
        }
        if (counter != null && counter.fits()) {
            return FOUND;
        } else if (counter != null && goal.order().dependencies().size() > MAX_COUNTER_SIZE) {
            return OPEN;
        }
        UniqueItems sets = counter == null && !itemsBudget.exhausted()
                ? UniqueItems.of(goal, itemsBudget)
                : null;
        refuted = sets == null ? null : sets.refuted();
        if (refuted != null) {
            return refuted;
        }
        return sets != null && sets.fits() ? FOUND : searched(goal);
    }

    private Verdict searched(Serialization goal) {
        Verdict verdict = searched(goal, false);
        return verdict.status() != Status.VALID && hasUnknownSwaps(goal)
                ? searched(goal, true)
                : verdict;
    }

    /**
     * Runs one search. If it lets compare-and-sets of unknown outcome succeed at will, an order
     * that it finds proves nothing.
     */
    private Verdict searched(Serialization goal, boolean unknownSwaps) {
        WorkBudget work = new WorkBudget(Math.min(work(steps), workLeft));
        SerializationSearch search = new SerializationSearch(goal, unknownSwaps, work);
        SearchResult outcome = search.run(Math.min(steps, stepsLeft));
        stepsLeft -= search.steps();
        workLeft -= work.spent();
        return switch (outcome) {
            case FITS -> unknownSwaps ? OPEN : FOUND;
            case NONE -> none(goal, search.steps());
            case OPEN -> OPEN;
        };
    }

    private static boolean hasUnknownSwaps(Serialization goal) {
        Dependencies deps = goal.order().dependencies();
        for (int i = 0; i < deps.size(); i++) {
            if (!deps.operation(i).ok() && deps.operation(i).command().conditional()) {
                return true;
            }
        }
        return false;
    }

    private static Verdict none(Serialization goal, long steps) {
        Dependencies deps = goal.order().dependencies();
        return Verdict.invalid(
                "No order of the changes explains the answers (" + steps + " steps tried).",
                Witness.evidence(deps, deps.select(goal::has)));
    }
}

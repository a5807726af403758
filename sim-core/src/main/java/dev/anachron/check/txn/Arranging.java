package dev.anachron.check.txn;

import dev.anachron.check.SearchResult;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/**
 * Puts the writes of a {@link VersionOrderProblem} into an order that an isolation level allows. If
 * two writes in one order would close a forbidden cycle, they must come in the other order. This is
 * repeated until nothing new follows, as in "PolySI" (Huang and others 2023). Then the remaining
 * pairs are tried by backtracking, starting with an order in which the transactions could have run.
 */
final class Arranging {

    private final VersionOrderProblem problem;
    private final Rules rules;
    private long budget;
    private List<BitSet> order;

    /** Prepares a search, which can run once. */
    Arranging(VersionOrderProblem problem, Isolation level, long budget) {
        this.problem = problem;
        this.rules = new Rules(problem, level);
        this.budget = budget;
        this.order = problem.sure();
    }

    VersionOrderProblem puzzle() {
        return problem;
    }

    /** By version, all later versions in the order that was found. */
    List<BitSet> order() {
        return order;
    }

    /** The steps of the budget that remain. */
    long left() {
        return budget;
    }

    SearchResult run() {
        return solve(order);
    }

    private SearchResult solve(List<BitSet> start) {
        List<BitSet> later = copy(start);
        if (!saturate(later)) {
            return SearchResult.NONE;
        }
        if (budget < 0) {
            return SearchResult.OPEN;
        }
        for (boolean byPlace : List.of(true, false)) {
            List<BitSet> completed = copy(later);
            complete(completed, byPlace);
            if (rules.follow(completed)) {
                order = completed;
                return SearchResult.FITS;
            }
            budget -= rules.steps();
            rules.follow(later);
        }
        int[] openPair = undecided(later);
        if (openPair.length == 0) {
            return SearchResult.NONE;
        }
        boolean doubt = false;
        for (int turn = 0; turn < 2; turn++) {
            List<BitSet> tried = copy(later);
            before(problem, tried, openPair[turn], openPair[1 - turn]);
            SearchResult outcome = solve(tried);
            if (outcome == SearchResult.FITS) {
                return outcome;
            }
            doubt |= outcome == SearchResult.OPEN;
        }
        return doubt ? SearchResult.OPEN : SearchResult.NONE;
    }

    private static List<BitSet> copy(List<BitSet> later) {
        List<BitSet> copy = new ArrayList<>(later.size());
        later.forEach(set -> copy.add((BitSet) set.clone()));
        return copy;
    }

    /** Adds all edges that follow. False if they contradict each other. */
    private boolean saturate(List<BitSet> later) {
        boolean changed = true;
        while (changed && budget >= 0) {
            changed = false;
            boolean follows = rules.follow(later);
            budget -= rules.steps();
            if (!follows) {
                return false;
            }
            for (List<Integer> key : problem.keys()) {
                for (int i = 0; i < key.size(); i++) {
                    for (int j = i + 1; j < key.size(); j++) {
                        int version = key.get(i);
                        int other = key.get(j);
                        if (!isOpen(later, version, other)) {
                            continue;
                        }
                        budget -= 20;
                        boolean notFirst = rules.forbids(version, other, later);
                        boolean notLast = rules.forbids(other, version, later);
                        if (notFirst || notLast) {
                            before(
                                    problem,
                                    later,
                                    notFirst ? other : version,
                                    notFirst ? version : other);
                            changed = true;
                        }
                        if (notFirst && notLast) {
                            return false;
                        }
                    }
                }
            }
        }
        return true;
    }

    /** Whether neither version is known to come before the other. */
    static boolean isOpen(List<BitSet> later, int version, int other) {
        return !later.get(version).get(other) && !later.get(other).get(version);
    }

    /** Puts a version before another one, with all that follows. */
    static void before(VersionOrderProblem problem, List<BitSet> later, int version, int other) {
        for (int earlier : problem.sameKey(version)) {
            if (earlier == version || later.get(earlier).get(version)) {
                later.get(earlier).set(other);
                later.get(earlier).or(later.get(other));
            }
        }
    }

    /**
     * Orders all undecided pairs: by their places in the problem, or else as their writers could
     * have run.
     */
    private void complete(List<BitSet> later, boolean byPlace) {
        for (List<Integer> key : problem.keys()) {
            List<Integer> sorted = new ArrayList<>(key);
            sorted.sort(Comparator.comparingInt(
                            (Integer version) -> byPlace ? 0 : -rules.rank(problem.writer(version)))
                    .thenComparingInt(problem::place));
            for (int i = 0; i < sorted.size(); i++) {
                for (int j = i + 1; j < sorted.size(); j++) {
                    int version = sorted.get(i);
                    int other = sorted.get(j);
                    if (isOpen(later, version, other)) {
                        before(problem, later, version, other);
                    }
                }
            }
        }
    }

    private int[] undecided(List<BitSet> later) {
        for (List<Integer> key : problem.keys()) {
            for (int version : key) {
                for (int other : key) {
                    if (version != other && isOpen(later, version, other)) {
                        return problem.place(version) < problem.place(other)
                                ? new int[] {version, other}
                                : new int[] {other, version};
                    }
                }
            }
        }
        return new int[0];
    }
}

package dev.anachron.search.shrink;

import dev.anachron.program.process.LimitClock;
import dev.anachron.scenario.Setup;
import dev.anachron.search.parallel.InOrder;
import dev.anachron.search.shrink.Shrink.Budget;
import dev.anachron.search.shrink.Shrink.Watcher;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Holds the smallest failing scenario of a shrink, and its budget. It tries candidates in parallel,
 * and adopts the first in their order that still breaks the promise. So the result does not depend
 * on the number of parallel runs.
 */
final class Trying {
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private final Shrink.Test test;
    private final Budget budget;
    private final Watcher watcher;
    private final long operationsAtFirst;
    private Candidate smallest;
    private long operations;

    /** The result so far, which differs from the smallest only during a {@link #detour}. */
    private Candidate result;

    private boolean onDetour;
    private int runs;

    private final long startNanos;

    Trying(Candidate first, Shrink.Test test, Budget budget, Watcher watcher) {
        this.smallest = first;
        this.result = first;
        this.operationsAtFirst = first.operations();
        this.operations = operationsAtFirst;
        this.test = test;
        this.budget = budget;
        this.watcher = watcher;
        this.startNanos = LimitClock.nanos();
    }

    Candidate smallest() {
        return smallest;
    }

    /** The set-up of the smallest candidate. */
    Setup setup() {
        return smallest.setup().orElseThrow();
    }

    /**
     * Runs shrinking steps that may add operations, as when a removed fault no longer keeps clients
     * waiting. Afterwards, the search continues from the last candidate with no more operations
     * than the original.
     */
    void detour(Runnable steps) {
        onDetour = true;
        steps.run();
        onDetour = false;
        smallest = result;
        operations = result.operations();
    }

    /** Adopts a candidate that has run, unless it passed or has more operations. */
    private boolean adopt(Candidate candidate, boolean fails) {
        if (!fails) {
            return false;
        }
        long count = candidate.operations();
        if (count > operations && !onDetour) {
            return false;
        }
        smallest = candidate;
        operations = count;
        result = count <= operationsAtFirst ? candidate : result;
        return true;
    }

    int runs() {
        return runs;
    }

    /** Whether the budget is used up. */
    boolean over() {
        return runs >= budget.runs() || LimitClock.nanos() - startNanos > budget.nanos();
    }

    /**
     * Makes the candidate the smallest one if it still breaks the promise without more operations.
     *
     * @return whether it was adopted
     */
    boolean adoptIfFailing(Candidate candidate) {
        return adoptFirstFailing(List.of(candidate));
    }

    /**
     * Tries the candidates as {@link #adoptIfFailing} does, until one is adopted.
     *
     * @return whether one was adopted
     */
    boolean adoptFirstFailing(List<Candidate> candidates) {
        return runUntil(candidates, this::adopt).isPresent();
    }

    /** Runs the candidates until one does not break the promise. The smallest one stays. */
    boolean anyPasses(List<Candidate> candidates) {
        return runUntil(candidates, (_, fails) -> !fails).isPresent();
    }

    /**
     * Runs the candidates until one is sought, or the budget is used up.
     *
     * @param sought gets each candidate in order, and whether it broke the promise
     * @return the index of the sought candidate
     */
    private OptionalInt runUntil(
            List<Candidate> candidates, BiPredicate<Candidate, Boolean> sought) {
        if (candidates.isEmpty() || over()) {
            return OptionalInt.empty();
        }
        List<Integer> found = new ArrayList<>();
        InOrder<Candidate, Boolean> inOrder = new InOrder<>(
                Math.min(budget.jobs(), candidates.size()),
                index -> candidates.get((int) index),
                work());
        try {
            inOrder.run(0, candidates.size(), (task, fails) -> {
                runs++;
                if (sought.test(candidates.get((int) task), fails)) {
                    found.add((int) task);
                }
                watcher.tried(runs, result::yaml);
                return found.isEmpty() && !over();
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return found.isEmpty() ? OptionalInt.empty() : OptionalInt.of(found.getFirst());
    }

    // Delta debugging

    /**
     * Removes as many items as possible: first halves, then quarters, and finally single ones,
     * until each remaining item is needed.
     *
     * @param candidate creates the scenario with the remaining items
     */
    <T> void removeUnneeded(List<T> all, Function<List<T>, Candidate> candidate) {
        if (all.isEmpty() || adoptIfFailing(candidate.apply(List.of()))) {
            return;
        }
        List<T> items = all;
        int size = all.size();
        int before;
        do {
            size = Math.max(1, size / 2);
            before = items.size();
            items = thinned(items, size, candidate);
        } while ((size > 1 || items.size() < before) && items.size() > 1 && !over());
    }

    /** Removes as many faults as possible. */
    void removeUnneededFaults() {
        Candidate whole = smallest;
        removeUnneeded(whole.faults(), whole::withFaults);
    }

    /** Goes through the list once, and removes each stretch of this size that is not needed. */
    private <T> List<T> thinned(List<T> all, int size, Function<List<T>, Candidate> candidate) {
        List<T> items = all;
        int from = 0;
        while (from < items.size()) {
            List<List<T>> fewer = new ArrayList<>();
            for (int i = from; i < items.size() && size < items.size(); i += size) {
                List<T> rest = new ArrayList<>(items.subList(0, i));
                rest.addAll(items.subList(Math.min(items.size(), i + size), items.size()));
                fewer.add(rest);
            }
            OptionalInt adopted = runUntil(fewer.stream().map(candidate).toList(), this::adopt);
            if (adopted.isEmpty()) {
                return items;
            }
            items = fewer.get(adopted.getAsInt());
            from += adopted.getAsInt() * size;
        }
        return items;
    }

    private InOrder.Work<Candidate, Boolean> work() {
        return new InOrder.Work<>() {
            @Override
            public Boolean result(Candidate candidate) {
                return candidate
                        .setup()
                        .filter(setup -> test.fails(setup, candidate.seed()))
                        .isPresent();
            }

            @Override
            public Boolean givenUp(Candidate candidate) {
                return false;
            }

            @Override
            public long patienceNanos() {
                return PATIENCE_NANOS;
            }
        };
    }
}

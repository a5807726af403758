package dev.anachron.run.queue;

import dev.anachron.base.SimTime;
import dev.anachron.check.SearchResult;
import dev.anachron.run.queue.Bags.Fit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of operations that explains the answers of unordered queues (bags). It
 * backtracks as Wing and Gong (1993) do, remembers dead ends, and tries the step with the earliest
 * answer first.
 */
final class BagSearch {
    private static final long LAST_CHOICE = Long.MAX_VALUE;

    private final List<BagStep> steps;
    private final boolean realTime;
    private final Bags bags;
    private final List<List<Integer>> successors = new ArrayList<>();
    private final int[] openPredecessors;
    private final int[] placeByAnswer;

    /** The steps that wait for no other one of their client, in the order of their calls. */
    private final NavigableSet<Integer> ready = new TreeSet<>();

    private final Deque<Choice> order = new ArrayDeque<>();
    private final Set<Long> deadEnds = new HashSet<>();
    private long work;
    private int longest = -1;
    private List<BagStep> stuck = List.of();

    /** @param rank the place of this choice among all choices in the same state */
    private record Choice(int step, long rank) {}

    BagSearch(List<BagStep> steps, boolean realTime) {
        this.steps = steps;
        this.realTime = realTime;
        this.bags = new Bags(steps);
        this.openPredecessors = new int[steps.size()];
        this.placeByAnswer = new int[steps.size()];
        Map<Integer, List<Integer>> nextById = new HashMap<>();
        for (BagStep step : steps) {
            successors.add(nextById.computeIfAbsent(step.id(), _ -> new ArrayList<>()));
        }
        for (int i = 0; i < steps.size(); i++) {
            for (int before : steps.get(i).after()) {
                nextById.computeIfAbsent(before, _ -> new ArrayList<>()).add(i);
                openPredecessors[i]++;
            }
            if (openPredecessors[i] == 0) {
                ready.add(i);
            }
        }
        List<Integer> byAnswer = IntStream.range(0, steps.size())
                .boxed()
                .sorted(Comparator.comparingLong(i -> steps.get(i).answered()))
                .toList();
        for (int place = 0; place < steps.size(); place++) {
            placeByAnswer[byAnswer.get(place)] = place;
        }
    }

    /** @param budget the number of dead ends after which it gives up */
    SearchResult run(long budget) {
        long triedRank = -1;
        while (order.size() < steps.size()) {
            if (deadEnds.size() > budget || work / 100 > budget + steps.size()) {
                return SearchResult.OPEN;
            }
            Choice choice = deadEnds.contains(bags.fingerprint()) ? null : nextChoice(triedRank);
            if (choice != null) {
                make(choice);
                triedRank = -1;
                continue;
            }
            deadEnds.add(bags.fingerprint());
            if (order.size() > longest) {
                longest = order.size();
                stuck = ready.isEmpty()
                        ? unmade()
                        : ready.stream().map(steps::get).toList();
            }
            if (order.isEmpty()) {
                return SearchResult.NONE;
            }
            triedRank = undo();
        }
        return SearchResult.FITS;
    }

    /** The steps that still wait for others. If no step is ready, they wait for each other. */
    private List<BagStep> unmade() {
        return IntStream.range(0, steps.size())
                .filter(step -> openPredecessors[step] > 0)
                .mapToObj(steps::get)
                .toList();
    }

    /** The steps that could not follow the longest order found. */
    List<BagStep> stuck() {
        return stuck;
    }

    /** The best choice after the one of this rank; null if there is none. */
    private @Nullable Choice nextChoice(long triedRank) {
        if (triedRank == LAST_CHOICE) {
            return null;
        }
        Choice best = null;
        long firstAnswer = SimTime.NEVER;
        for (int step : ready) {
            if (realTime && steps.get(step).called() > firstAnswer) {
                break;
            }
            work++;
            firstAnswer = Math.min(firstAnswer, steps.get(step).answered());
            Fit fit = bags.fit(step);
            if (fit == Fit.SAFE) {
                return new Choice(step, LAST_CHOICE);
            }
            long rank = placeByAnswer[step] + (fit == Fit.COSTLY ? (long) steps.size() : 0);
            if (fit != Fit.IMPOSSIBLE && rank > triedRank && (best == null || rank < best.rank)) {
                best = new Choice(step, rank);
            }
        }
        return best;
    }

    private void make(Choice choice) {
        order.push(choice);
        bags.make(choice.step);
        ready.remove(choice.step);
        for (int later : successors.get(choice.step)) {
            work++;
            if (--openPredecessors[later] == 0) {
                ready.add(later);
            }
        }
    }

    /** Takes the last choice back, and returns its rank. */
    private long undo() {
        Choice choice = order.pop();
        bags.undo();
        ready.add(choice.step);
        for (int later : successors.get(choice.step)) {
            openPredecessors[later]++;
            ready.remove(later);
        }
        return choice.rank;
    }
}

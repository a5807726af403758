package dev.anachron.check.txn;

import dev.anachron.check.txn.Isolation.Forbids;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds out, step by step, why no order of some writes is possible. If two writes in one order close a
 * forbidden cycle, they came in the other order. In the end some writes fit in neither.
 */
final class Deduction {
    /** A longer proof is too hard to follow. */
    private static final int STEPS = 4;
    /** With more transactions, pairs of writes are not examined. */
    private static final int TRANSACTIONS = 60;

    /** One version came before another, or else there would be a cycle. */
    record Order(int earlier, int later, Cycle otherwise) {}

    /** Two writes that fit in neither order, with a cycle for each, and the orders that follow before. */
    record Proof(List<Order> steps, int one, int other, Cycle before, Cycle after) {}

    private final VersionOrderProblem puzzle;
    private final Isolation level;
    private final Rules rules;
    /** The cycle that a level forbids among these edges; null if it has none. */
    private final Function<List<int[]>, @Nullable Cycle> forbidden;

    Deduction(
            VersionOrderProblem puzzle,
            Isolation level,
            Function<List<int[]>, @Nullable Cycle> forbidden) {
        this.puzzle = puzzle;
        this.level = level;
        this.rules = new Rules(puzzle, level);
        this.forbidden = forbidden;
    }

    /** The cycle that needs no knowledge of unknown orders; null if there is none. */
    @Nullable
    Cycle certain() {
        return closed(sure(List.of()));
    }

    /** The shortest proof that it finds; null if there is none that a reader could follow. */
    @Nullable
    Proof proof() {
        if (puzzle.size() > TRANSACTIONS) {
            return null;
        }
        Proof direct = search(false);
        return direct == null ? search(true) : direct;
    }

    /** Examines each pair of writes. If {@code learning}, orders that follow are used for the next pairs. */
    private @Nullable Proof search(boolean learning) {
        List<Order> known = new ArrayList<>();
        int before;
        do {
            before = known.size();
            for (int one = 0; one < puzzle.versions(); one++) {
                for (int other : puzzle.sameKey(one)) {
                    List<BitSet> later = sure(known);
                    if (one >= other
                            || later.get(one).get(other)
                            || later.get(other).get(one)) {
                        continue;
                    }
                    Cycle first = closed(known, one, other);
                    Cycle second = first == null && !learning ? null : closed(known, other, one);
                    if (first != null && second != null) {
                        return shortened(known, one, other);
                    }
                    if (learning && first != null) {
                        known.add(new Order(other, one, first));
                    } else if (learning && second != null) {
                        known.add(new Order(one, other, second));
                    }
                }
            }
        } while (known.size() > before);
        return null;
    }

    /** The proof with only those steps that it needs. */
    private @Nullable Proof shortened(List<Order> known, int one, int other) {
        BitSet needed = new BitSet();
        needed.or(needed(known, known.size(), one, other));
        needed.or(needed(known, known.size(), other, one));
        for (int i = known.size() - 1; i >= 0; i--) {
            if (needed.get(i)) {
                needed.or(needed(known, i, known.get(i).later(), known.get(i).earlier()));
            }
        }
        List<Order> steps = new ArrayList<>();
        for (int i = needed.nextSetBit(0); i >= 0; i = needed.nextSetBit(i + 1)) {
            Order step = known.get(i);
            Cycle otherwise = closed(steps, step.later(), step.earlier());
            if (otherwise == null) {
                return null;
            }
            steps.add(new Order(step.earlier(), step.later(), otherwise));
        }
        Cycle before = closed(steps, one, other);
        Cycle after = closed(steps, other, one);
        return before == null || after == null || steps.size() > STEPS
                ? null
                : new Proof(steps, one, other, before, after);
    }

    /** Which of the first steps a cycle needs that two versions in this order close. */
    private BitSet needed(List<Order> known, int first, int one, int other) {
        BitSet needed = new BitSet();
        needed.set(0, first);
        for (int i = first - 1; i >= 0; i--) {
            needed.clear(i);
            if (closed(needed.stream().mapToObj(known::get).toList(), one, other) == null) {
                needed.set(i);
            }
        }
        return needed;
    }

    /** The cycle that one version before another closes, if some orders are known. */
    private @Nullable Cycle closed(List<Order> known, int one, int other) {
        List<BitSet> later = sure(known);
        Arranging.before(puzzle, later, one, other);
        return closed(later);
    }

    private @Nullable Cycle closed(List<BitSet> later) {
        return rules.follow(later) ? null : forbidden.apply(rules.edges(later));
    }

    /** What is certain, also because a transaction that read a version wrote a later one. */
    private List<BitSet> sure(List<Order> known) {
        List<BitSet> sure = puzzle.sure();
        for (int one = 0; one < puzzle.versions(); one++) {
            for (int other : puzzle.sameKey(one)) {
                boolean updated = puzzle.readsOf(one).stream()
                        .anyMatch(read -> read.reader() == puzzle.writer(other));
                if (updated && one != other && level.forbids() != Forbids.WRITES) {
                    Arranging.before(puzzle, sure, one, other);
                }
            }
        }
        known.forEach(order -> Arranging.before(puzzle, sure, order.earlier(), order.later()));
        return sure;
    }
}

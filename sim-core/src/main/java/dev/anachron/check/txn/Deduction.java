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
    record Proof(List<Order> steps, int left, int right, Cycle before, Cycle after) {}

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

    /** The shortest proof that this search finds; null if there is none that a reader could follow. */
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
            for (int left = 0; left < puzzle.versions(); left++) {
                for (int right : puzzle.sameKey(left)) {
                    if (left >= right || !Arranging.isOpen(sure(known), left, right)) {
                        continue;
                    }
                    Cycle first = closed(known, left, right);
                    Cycle second = first == null && !learning ? null : closed(known, right, left);
                    if (first != null && second != null) {
                        return shortened(known, left, right);
                    }
                    if (learning && first != null) {
                        known.add(new Order(right, left, first));
                    } else if (learning && second != null) {
                        known.add(new Order(left, right, second));
                    }
                }
            }
        } while (known.size() > before);
        return null;
    }

    /** The proof with only those steps that it needs. */
    private @Nullable Proof shortened(List<Order> known, int left, int right) {
        BitSet needed = needed(known, known.size(), left, right);
        needed.or(needed(known, known.size(), right, left));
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
        Cycle before = closed(steps, left, right);
        Cycle after = closed(steps, right, left);
        return before == null || after == null || steps.size() > STEPS
                ? null
                : new Proof(steps, left, right, before, after);
    }

    /** Which of the first steps a cycle needs that two versions in this order close. */
    private BitSet needed(List<Order> known, int first, int left, int right) {
        BitSet needed = new BitSet();
        needed.set(0, first);
        for (int i = first - 1; i >= 0; i--) {
            needed.clear(i);
            if (closed(needed.stream().mapToObj(known::get).toList(), left, right) == null) {
                needed.set(i);
            }
        }
        return needed;
    }

    /** The cycle that one version before another closes, if some orders are known. */
    private @Nullable Cycle closed(List<Order> known, int left, int right) {
        List<BitSet> later = sure(known);
        Arranging.before(puzzle, later, left, right);
        return closed(later);
    }

    private @Nullable Cycle closed(List<BitSet> later) {
        return rules.follow(later) ? null : forbidden.apply(rules.edges(later));
    }

    /** What is certain, also because a transaction that read a version wrote a later one. */
    private List<BitSet> sure(List<Order> known) {
        List<BitSet> sure = puzzle.sure();
        for (int version = 0; version < puzzle.versions(); version++) {
            for (int other : puzzle.sameKey(version)) {
                boolean updated = puzzle.readsOf(version).stream()
                        .anyMatch(read -> read.reader() == puzzle.writer(other));
                if (updated && version != other && level.forbids() != Forbids.WRITES) {
                    Arranging.before(puzzle, sure, version, other);
                }
            }
        }
        known.forEach(order -> Arranging.before(puzzle, sure, order.earlier(), order.later()));
        return sure;
    }
}

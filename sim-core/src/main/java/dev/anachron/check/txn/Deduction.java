package dev.anachron.check.txn;

import dev.anachron.check.txn.Isolation.Forbids;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds out, step by step, why no order of some writes is possible. If two writes in one order
 * close a forbidden cycle, they came in the other order. In the end some writes fit in neither.
 */
final class Deduction {
    /** A longer proof is too hard to follow. */
    private static final int MAX_PROOF_STEPS = 4;
    /** With more transactions, pairs of writes are not examined. */
    private static final int MAX_TRANSACTIONS = 60;

    /** One version came before another, or else there would be a cycle. */
    record Order(int earlier, int later, DependencyCycle otherwise) {}

    /**
     * Two writes that fit in neither order, with a cycle for each, and the orders that follow
     * before.
     */
    record Proof(
            List<Order> steps,
            int left,
            int right,
            DependencyCycle before,
            DependencyCycle after) {}

    private final VersionOrderProblem problem;
    private final Isolation level;
    private final Rules rules;
    /** The cycle that a level forbids among these edges; null if it has none. */
    private final Function<List<int[]>, @Nullable DependencyCycle> forbidden;

    Deduction(
            VersionOrderProblem problem,
            Isolation level,
            Function<List<int[]>, @Nullable DependencyCycle> forbidden) {
        this.problem = problem;
        this.level = level;
        this.rules = new Rules(problem, level);
        this.forbidden = forbidden;
    }

    /** The cycle that needs no knowledge of unknown orders; null if there is none. */
    @Nullable
    DependencyCycle certain() {
        return cycleOf(certainOrder(List.of()));
    }

    /**
     * The shortest proof that this search finds; null if there is none that a reader could follow.
     */
    @Nullable
    Proof proof() {
        if (problem.size() > MAX_TRANSACTIONS) {
            return null;
        }
        Proof direct = search(false);
        return direct == null ? search(true) : direct;
    }

    /**
     * Examines each pair of writes. If {@code learning}, orders that follow are used for the next
     * pairs.
     */
    private @Nullable Proof search(boolean learning) {
        List<Order> known = new ArrayList<>();
        int before;
        do {
            before = known.size();
            for (int left = 0; left < problem.versions(); left++) {
                for (int right : problem.sameKey(left)) {
                    if (left >= right || !Arranging.isOpen(certainOrder(known), left, right)) {
                        continue;
                    }
                    DependencyCycle first = cycleOf(known, left, right);
                    DependencyCycle second =
                            first == null && !learning ? null : cycleOf(known, right, left);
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
            DependencyCycle otherwise = cycleOf(steps, step.later(), step.earlier());
            if (otherwise == null) {
                return null;
            }
            steps.add(new Order(step.earlier(), step.later(), otherwise));
        }
        DependencyCycle before = cycleOf(steps, left, right);
        DependencyCycle after = cycleOf(steps, right, left);
        return before == null || after == null || steps.size() > MAX_PROOF_STEPS
                ? null
                : new Proof(steps, left, right, before, after);
    }

    /**
     * Which of the {@code first} known orders are needed for the cycle that putting {@code left}
     * before {@code right} closes.
     */
    private BitSet needed(List<Order> known, int first, int left, int right) {
        BitSet needed = new BitSet();
        needed.set(0, first);
        for (int i = first - 1; i >= 0; i--) {
            needed.clear(i);
            if (cycleOf(needed.stream().mapToObj(known::get).toList(), left, right) == null) {
                needed.set(i);
            }
        }
        return needed;
    }

    /** The cycle that one version before another closes, if some orders are known. */
    private @Nullable DependencyCycle cycleOf(List<Order> known, int left, int right) {
        List<BitSet> later = certainOrder(known);
        Arranging.before(problem, later, left, right);
        return cycleOf(later);
    }

    private @Nullable DependencyCycle cycleOf(List<BitSet> later) {
        return rules.follow(later) ? null : forbidden.apply(rules.edges(later));
    }

    /**
     * By version, those that certainly come later: by the problem, by the known orders, or since
     * their writer had read it.
     */
    private List<BitSet> certainOrder(List<Order> known) {
        List<BitSet> sure = problem.sure();
        for (int version = 0; version < problem.versions(); version++) {
            for (int other : problem.sameKey(version)) {
                boolean updated = problem.readsOf(version).stream()
                        .anyMatch(read -> read.reader() == problem.writer(other));
                if (updated && version != other && level.forbids() != Forbids.WRITES) {
                    Arranging.before(problem, sure, version, other);
                }
            }
        }
        known.forEach(order -> Arranging.before(problem, sure, order.earlier(), order.later()));
        return sure;
    }
}

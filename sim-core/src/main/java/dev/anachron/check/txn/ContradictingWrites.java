package dev.anachron.check.txn;

import dev.anachron.check.SearchResult;
import dev.anachron.check.Verdict;
import dev.anachron.check.txn.Deduction.Proof;
import dev.anachron.check.txn.Isolation.Forbids;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Explains why an isolation level allows no order of some writes. It first shrinks the set of
 * transactions as far as possible, and then words the simplest proof for the rest.
 *
 * @param on the history
 * @param story words the verdict
 * @param puzzles makes the problem of ordering the writes of the given transactions
 */
record ContradictingWrites(
        Transactions on,
        ValueWriters writers,
        ReadSources reads,
        AnomalyText story,
        Isolation level,
        Function<int[], VersionOrderProblem> puzzles) {
    /** The most steps for one try with fewer transactions, and for all tries together. */
    private static final long STEPS_PER_TRY = 2_000_000;

    private static final long ALL_STEPS = 40_000_000;

    /** The verdict on some transactions that no order fits. */
    Verdict explained(int[] all) {
        int[] few = fewest(all);
        VersionOrderProblem problem = puzzles.apply(few);
        Deduction deduction = new Deduction(problem, level, edges -> forbidden(problem, edges));
        DependencyCycle cycle = deduction.certain();
        if (cycle != null) {
            return story.of(cycle, needed(few));
        }
        Verdict mixture = level.forbids().compareTo(Forbids.FRACTURED) < 0 ? null : mixture(few);
        if (mixture != null) {
            return mixture;
        }
        Proof proof = deduction.proof();
        return proof == null ? story.of(few) : story.of(problem, proof, needed(few));
    }

    /**
     * The given transactions, without those that only supply a value to another of them and read
     * from none of them.
     */
    private List<Integer> needed(int[] some) {
        BitSet all = new BitSet();
        BitSet sources = new BitSet();
        IntStream.of(some).forEach(all::set);
        IntStream.of(some).flatMap(this::sources).forEach(sources::set);
        return IntStream.of(some)
                .filter(transaction ->
                        !sources.get(transaction) || sources(transaction).anyMatch(all::get))
                .boxed()
                .toList();
    }

    private IntStream sources(int reader) {
        return on.operationsOf(reader)
                .map(reads::source)
                .filter(source -> source != ReadSources.NONE);
    }

    /**
     * The story of a transaction that read from two others, each of which also wrote what was read
     * from the other one. Then their order does not matter. Null if these are not three such
     * transactions.
     */
    private @Nullable Verdict mixture(int[] some) {
        for (int i = 0; i < some.length && some.length == 3; i++) {
            int reader = some[i];
            int writer = some[i == 0 ? 1 : 0];
            int otherWriter = some[i == 2 ? 1 : 2];
            int ofOne = readInstead(reader, writer, otherWriter);
            int ofOther = readInstead(reader, otherWriter, writer);
            if (ofOne != ValueWriters.NONE
                    && ofOther != ValueWriters.NONE
                    && on.key(ofOne) != on.key(ofOther)) {
                return story.ofMixture(writer, otherWriter, reader, ofOne, ofOther);
            }
        }
        return null;
    }

    /** A read from a transaction of what the other one also wrote. */
    private int readInstead(int reader, int from, int other) {
        return on.operationsOf(reader)
                .filter(i -> reads.source(i) == from && writes(other, on.key(i)))
                .findFirst()
                .orElse(ValueWriters.NONE);
    }

    private boolean writes(int transaction, int key) {
        return on.operationsOf(transaction).anyMatch(i -> on.key(i) == key && on.writes(i));
    }

    /**
     * The cycle that the level forbids among edges of the form {from, to, label}; null if there is
     * none.
     */
    private @Nullable DependencyCycle forbidden(VersionOrderProblem problem, List<int[]> some) {
        List<int[]> edges = some.stream()
                .filter(edge -> edge[0] != edge[1] && Edge.of(edge[2]) != Edge.TIME)
                .map(edge -> new int[] {
                    problem.transaction(edge[0]), problem.transaction(edge[1]), edge[2]
                })
                .toList();
        Graph graph = new Graph(
                on,
                writers.committed(),
                sink -> edges.forEach(edge -> sink.edge(edge[0], edge[1], edge[2])));
        return new Ordering(on, reads, graph).forbidden(level, Ordering.BUDGET);
    }

    /** Leaves out transactions as long as no order fits the others. */
    private int[] fewest(int[] all) {
        int[] remaining = all;
        long steps = ALL_STEPS;
        for (int part = (all.length + 1) / 2; part > 0; part = part == 1 ? 0 : (part + 1) / 2) {
            for (int from = 0; from < remaining.length; ) {
                int begin = from;
                int end = from + part;
                int[] some = remaining;
                int[] fewer = IntStream.range(0, some.length)
                        .filter(i -> i < begin || i >= end)
                        .map(i -> some[i])
                        .toArray();
                Arranging without =
                        new Arranging(puzzles.apply(fewer), level, Math.min(steps, STEPS_PER_TRY));
                boolean stillImpossible = without.run() == SearchResult.NONE;
                steps -= Math.min(steps, STEPS_PER_TRY) - without.left();
                if (steps <= 0) {
                    return stillImpossible ? fewer : remaining;
                }
                if (stillImpossible) {
                    remaining = fewer;
                } else {
                    from = end;
                }
            }
        }
        return remaining;
    }
}

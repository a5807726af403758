package dev.anachron.check.txn;

import dev.anachron.check.txn.Isolation.Forbids;
import dev.anachron.check.txn.VersionOrderProblem.Read;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Tells {@link Arranging} and {@link Deduction} which orders of writes an isolation level forbids,
 * given the order known so far. That order is passed as {@code later}: by version, the versions
 * after it. An edge is an array {from, to, label}.
 */
final class Rules {
    private final VersionOrderProblem problem;
    private final Isolation level;
    private final CycleAutomaton automaton;
    /**
     * The transactions that each one read from, directly or through others, for levels that
     * consider nothing else.
     */
    private final Reach chains;

    private final int[][] firstSeen;
    private Reach reach;

    Rules(VersionOrderProblem problem, Isolation level) {
        this.problem = problem;
        this.level = level;
        this.automaton = level.forbids() == Forbids.ONE_MISSED
                ? CycleAutomaton.withOneMissed(level.time())
                : CycleAutomaton.of(level.forbids(), level.time());
        this.chains = new Reach(
                problem.size(),
                CycleAutomaton.of(Forbids.WRITES_AND_READS, level.time()),
                level.forbids() == Forbids.CHAINS ? problem.fixed() : List.of());
        this.reach = chains;
        this.firstSeen = dependsOnSeenWriters() ? firstSeen() : new int[0][0];
    }

    long steps() {
        return reach.steps();
    }

    int rank(int transaction) {
        return reach.rank(transaction);
    }

    /** Adopts the order that is known now; false if the level already forbids it. */
    boolean follow(List<BitSet> later) {
        reach = new Reach(problem.size(), automaton, edges(later));
        if (reach.cyclic() || chains.cyclic()) {
            return false;
        }
        if (level.forbids() == Forbids.ONE_MISSED) {
            for (int i = 0; i < problem.size(); i++) {
                if (reach.leads(i, 0, i, 1)) {
                    return false;
                }
            }
        }
        return !dependsOnSeenWriters() || nothingMissed(later);
    }

    /** Whether the level forbids a missed write only if the transaction had seen its writer. */
    private boolean dependsOnSeenWriters() {
        return switch (level.forbids()) {
            case VANISHING, FRACTURED, CHAINS, LOST_UPDATES -> true;
            default -> false;
        };
    }

    private boolean nothingMissed(List<BitSet> later) {
        for (int version = 0; version < problem.versions(); version++) {
            for (Read read : problem.firstReads(problem.key(version))) {
                if (mustNotMiss(read, version)) {
                    return false;
                }
            }
            BitSet after = later.get(version);
            for (int other = after.nextSetBit(0); other >= 0; other = after.nextSetBit(other + 1)) {
                if (anyReadMisses(version, other) || losesUpdate(version, other, later)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean anyReadMisses(int version, int next) {
        for (Read read : problem.readsOf(version)) {
            if (mustNotMiss(read, next)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a read must not miss a version, since its transaction saw the writer. */
    private boolean mustNotMiss(Read read, int version) {
        int writer = problem.writer(version);
        if (writer == read.reader()) {
            return false;
        }
        return switch (level.forbids()) {
            case CHAINS -> chains.leads(writer, 0, read.reader(), 0);
            case FRACTURED -> sees(read.reader(), writer, Integer.MAX_VALUE);
            case VANISHING -> !read.byCondition() && sees(read.reader(), writer, read.operation());
            default -> false;
        };
    }

    private boolean sees(int reader, int writer, int before) {
        return firstSeen[reader][writer] < before;
    }

    /**
     * By reader and writer, the operation that first saw the writer; -1 if the writer came before
     * by time or session.
     */
    private int[][] firstSeen() {
        int[][] seen = new int[problem.size()][problem.size()];
        for (int[] row : seen) {
            Arrays.fill(row, Integer.MAX_VALUE);
        }
        for (int[] edge : problem.fixed()) {
            if (Edge.of(edge[2]) != Edge.WR && automaton.next(0, edge[2]) != CycleAutomaton.NO) {
                seen[edge[1]][edge[0]] = -1;
            }
        }
        for (int version = 0; version < problem.versions(); version++) {
            int writer = problem.writer(version);
            for (Read read : problem.readsOf(version)) {
                seen[read.reader()][writer] =
                        Math.min(seen[read.reader()][writer], read.operation());
            }
        }
        return seen;
    }

    /**
     * Whether putting {@code left} before {@code right} places a version between the one that a
     * transaction read and the one that it wrote.
     */
    private boolean losesUpdate(int left, int right, List<BitSet> later) {
        if (level.forbids() != Forbids.LOST_UPDATES) {
            return false;
        }
        for (Read read : problem.firstReads(problem.key(left))) {
            if (overwrites(read, right, left)) {
                return true;
            }
        }
        for (int version : problem.sameKey(left)) {
            boolean between = version != left && later.get(version).get(left);
            for (Read read : between ? problem.readsOf(version) : List.<Read>of()) {
                if (overwrites(read, right, left)) {
                    return true;
                }
            }
            boolean before = version != right && later.get(right).get(version);
            for (Read read : before ? problem.readsOf(left) : List.<Read>of()) {
                if (overwrites(read, version, right)) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Whether the read's own transaction wrote a version, and another one wrote a version between
     * this one and the one that was read.
     */
    private boolean overwrites(Read read, int version, int between) {
        return !read.byCondition()
                && read.reader() == problem.writer(version)
                && read.reader() != problem.writer(between);
    }

    /** Whether one version may not come before another one of the same key. */
    boolean forbids(int left, int right, List<BitSet> later) {
        int from = problem.writer(right);
        int to = problem.writer(left);
        if (closes(to, from, Edge.WW.label(problem.key(left)))) {
            return true;
        }
        if (level.forbids() == Forbids.ONE_MISSED && reach.leads(from, 0, to, 1)) {
            return true;
        }
        if (dependsOnSeenWriters()) {
            return anyReadMisses(left, right) || losesUpdate(left, right, later);
        }
        for (Read read : problem.readsOf(left)) {
            if (read.reader() != from && closes(read, from)) {
                return true;
            }
        }
        return false;
    }

    private boolean closes(Read read, int writer) {
        if (level.forbids() == Forbids.ONE_MISSED) {
            return reach.leads(writer, 0, read.reader(), 0);
        }
        return closes(read.reader(), writer, label(read, 0));
    }

    /** Whether a new edge would close a forbidden cycle. */
    private boolean closes(int start, int end, int label) {
        for (int state = 0; state < automaton.states(); state++) {
            int after = automaton.next(state, label);
            if (after != CycleAutomaton.NO && reach.leads(end, after, start, state)) {
                return true;
            }
        }
        return false;
    }

    private static int label(Read read, int key) {
        return (read.byCondition() ? Edge.CONDITION : Edge.RW).label(key);
    }

    /** All edges that follow from an order of versions. */
    List<int[]> edges(List<BitSet> later) {
        List<int[]> edges = new ArrayList<>(problem.fixed());
        for (int version = 0; version < problem.versions(); version++) {
            int key = problem.key(version);
            for (Read read : problem.firstReads(key)) {
                edges.add(new int[] {read.reader(), problem.writer(version), label(read, key)});
            }
            BitSet after = later.get(version);
            for (int other = after.nextSetBit(0); other >= 0; other = after.nextSetBit(other + 1)) {
                int writer = problem.writer(other);
                edges.add(new int[] {problem.writer(version), writer, Edge.WW.label(key)});
                for (Read read : problem.readsOf(version)) {
                    edges.add(new int[] {read.reader(), writer, label(read, key)});
                }
            }
        }
        return edges;
    }
}

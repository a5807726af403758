package dev.anachron.check.txn;

import dev.anachron.check.txn.Isolation.Forbids;
import dev.anachron.check.txn.VersionOrderProblem.Read;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/** Decides which orders of writes a level forbids, given the order that is known so far. */
final class Rules {
    private final VersionOrderProblem puzzle;
    private final Isolation level;
    private final CycleAutomaton walk;
    /**
     * The transactions that each one read from, directly or through others, for levels that
     * consider nothing else.
     */
    private final Reach chains;

    private final int[][] firstSeen;
    private Reach reach;

    Rules(VersionOrderProblem puzzle, Isolation level) {
        this.puzzle = puzzle;
        this.level = level;
        this.walk = level.forbids() == Forbids.ONE_MISSED
                ? CycleAutomaton.withOneMissed(level.time())
                : CycleAutomaton.of(level.forbids(), level.time());
        this.chains = new Reach(
                puzzle.size(),
                CycleAutomaton.of(Forbids.WRITES_AND_READS, level.time()),
                level.forbids() == Forbids.CHAINS ? puzzle.fixed() : List.of());
        this.reach = chains;
        this.firstSeen = looksAtOthers() ? firstSeen() : new int[0][0];
    }

    long steps() {
        return reach.steps();
    }

    int rank(int transaction) {
        return reach.rank(transaction);
    }

    /** Uses the order that is known now; false if it is forbidden already. */
    boolean follow(List<BitSet> later) {
        reach = new Reach(puzzle.size(), walk, edges(later));
        if (reach.cyclic() || chains.cyclic()) {
            return false;
        }
        if (level.forbids() == Forbids.ONE_MISSED) {
            for (int i = 0; i < puzzle.size(); i++) {
                if (reach.leads(i, 0, i, 1)) {
                    return false;
                }
            }
        }
        return !looksAtOthers() || nothingMissed(later);
    }

    /** Whether the level forbids a missed write only if the transaction had seen its writer. */
    private boolean looksAtOthers() {
        return switch (level.forbids()) {
            case VANISHING, FRACTURED, CHAINS, LOST_UPDATES -> true;
            default -> false;
        };
    }

    private boolean nothingMissed(List<BitSet> later) {
        for (int version = 0; version < puzzle.versions(); version++) {
            for (Read read : puzzle.firstReads(puzzle.key(version))) {
                if (misses(read, version)) {
                    return false;
                }
            }
            BitSet after = later.get(version);
            for (int other = after.nextSetBit(0); other >= 0; other = after.nextSetBit(other + 1)) {
                if (missed(version, other) || updated(version, other, later)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean missed(int version, int next) {
        for (Read read : puzzle.readsOf(version)) {
            if (misses(read, next)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a read must not miss a version, since its transaction saw the writer. */
    private boolean misses(Read read, int version) {
        int writer = puzzle.writer(version);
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
     * by time.
     */
    private int[][] firstSeen() {
        int[][] seen = new int[puzzle.size()][puzzle.size()];
        for (int[] row : seen) {
            Arrays.fill(row, Integer.MAX_VALUE);
        }
        for (int[] edge : puzzle.fixed()) {
            if (Edge.of(edge[2]) != Edge.WR && walk.next(0, edge[2]) != CycleAutomaton.NO) {
                seen[edge[1]][edge[0]] = -1;
            }
        }
        for (int version = 0; version < puzzle.versions(); version++) {
            int writer = puzzle.writer(version);
            for (Read read : puzzle.readsOf(version)) {
                seen[read.reader()][writer] =
                        Math.min(seen[read.reader()][writer], read.operation());
            }
        }
        return seen;
    }

    /**
     * Whether a version comes between the one that a transaction read and the one that it wrote
     * over it.
     */
    private boolean updated(int left, int right, List<BitSet> later) {
        if (level.forbids() != Forbids.LOST_UPDATES) {
            return false;
        }
        for (Read read : puzzle.firstReads(puzzle.key(left))) {
            if (overwrites(read, right, left)) {
                return true;
            }
        }
        for (int version : puzzle.sameKey(left)) {
            boolean between = version != left && later.get(version).get(left);
            for (Read read : between ? puzzle.readsOf(version) : List.<Read>of()) {
                if (overwrites(read, right, left)) {
                    return true;
                }
            }
            boolean before = version != right && later.get(right).get(version);
            for (Read read : before ? puzzle.readsOf(left) : List.<Read>of()) {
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
                && read.reader() == puzzle.writer(version)
                && read.reader() != puzzle.writer(between);
    }

    /** Whether one version may not come before another one of the same key. */
    boolean forbids(int left, int right, List<BitSet> later) {
        int from = puzzle.writer(right);
        int to = puzzle.writer(left);
        if (closes(to, from, Edge.WW.label(puzzle.key(left)))) {
            return true;
        }
        if (level.forbids() == Forbids.ONE_MISSED && reach.leads(from, 0, to, 1)) {
            return true;
        }
        if (looksAtOthers()) {
            return missed(left, right) || updated(left, right, later);
        }
        for (Read read : puzzle.readsOf(left)) {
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
        for (int state = 0; state < walk.states(); state++) {
            int after = walk.next(state, label);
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
        List<int[]> edges = new ArrayList<>(puzzle.fixed());
        for (int version = 0; version < puzzle.versions(); version++) {
            int key = puzzle.key(version);
            for (Read read : puzzle.firstReads(key)) {
                edges.add(new int[] {read.reader(), puzzle.writer(version), label(read, key)});
            }
            BitSet after = later.get(version);
            for (int other = after.nextSetBit(0); other >= 0; other = after.nextSetBit(other + 1)) {
                int writer = puzzle.writer(other);
                edges.add(new int[] {puzzle.writer(version), writer, Edge.WW.label(key)});
                for (Read read : puzzle.readsOf(version)) {
                    edges.add(new int[] {read.reader(), writer, label(read, key)});
                }
            }
        }
        return edges;
    }
}

package dev.anachron.check.txn;

import dev.anachron.check.SearchResult;
import dev.anachron.check.Verdict;
import dev.anachron.check.lattice.LevelMap;
import dev.anachron.check.txn.Isolation.Forbids;
import dev.anachron.check.txn.Isolation.Time;
import dev.anachron.subject.Promise;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order of writes that satisfies a level, if reads do not show this order. That
 * concerns registers, and elements that were appended to lists and never read.
 *
 * <p>First the writes are put into the order in which they were first seen. If this gives a
 * forbidden cycle, its transactions are examined alone ({@link Arranging}). If no order fits them,
 * no order fits the whole history. Otherwise their order is adopted.
 */
final class OrderSearch {
    // Levels that need no search. Their orders of writes are good starting points.
    private static final Promise CAUSAL = Promise.STRONG_SESSION_TRANSACTIONAL_CAUSAL;
    private static final Promise ATOMIC = Promise.STRONG_SESSION_READ_ATOMIC;

    /** Up to this many transactions are examined at once, in the hope that others do not matter. */
    static final int FEW = 60;

    private static final int MAX_ROUNDS = 30;
    /** In this many rounds, each cycle is examined by itself. */
    private static final int SEPARATE_ROUNDS = 4;

    private final Transactions txns;
    private final ValueWriters writers;
    private final ReadSources reads;
    private final VersionChain known;
    private final AnomalyText story;
    /** The levels that are wanted. */
    private final LevelMap map;

    private final long budget;
    /** By name, the levels that were decided without a search. */
    private final Map<Promise, CommitOrder> decided = new TreeMap<>();

    /**
     * Whether the search without stale readers was tried, and whether it or the store supplied an
     * order worth keeping.
     */
    private boolean triedWithoutStale;

    private boolean hasGoodOrder;

    private @Nullable VersionChain arranged;
    private @Nullable Ordering ordering;

    OrderSearch(
            Transactions txns,
            ValueWriters writers,
            ReadSources reads,
            VersionChain known,
            AnomalyText story,
            LevelMap map,
            long budget) {
        this.txns = txns;
        this.writers = writers;
        this.reads = reads;
        this.known = known;
        this.story = story;
        this.map = map;
        this.budget = budget;
    }

    /** Begins with the order that the store claims, which is better than any guess. */
    void beginWith(VersionChain hinted, Ordering itsOrdering) {
        arranged = hinted;
        ordering = itsOrdering;
        triedWithoutStale = true;
        hasGoodOrder = true;
    }

    /** The history with the best order so far. */
    Ordering ordering() {
        if (ordering == null) {
            ordering = ordering(arranged());
        }
        return ordering;
    }

    /** The best order of writes so far. */
    VersionChain arranged() {
        if (arranged == null) {
            VersionChain first = known.arranged(FirstSeen.chain(txns, writers, reads, known));
            arranged = first;
            ordering = ordering(first);
            if (ordering.tangles().any()) {
                // Without times, the order of the file may be that of time, or mean nothing.
                int[] better = txns.timed()
                        ? SerialRun.chain(txns, writers, known, reads, budget)
                        : commitOrder(first.chain());
                if (better.length > 0) {
                    arrange(better);
                }
            }
        }
        return Objects.requireNonNull(arranged);
    }

    private void arrange(int[] chain) {
        arranged = known.arranged(chain);
        ordering = null;
    }

    /**
     * If nothing tells when transactions ran: an order that explains what each of them had seen.
     */
    private int[] commitOrder(int[] otherwise) {
        for (Promise level : map.has(CAUSAL) ? List.of(CAUSAL, ATOMIC) : List.of(ATOMIC)) {
            CommitOrder order = decided(level);
            if (order.holds()) {
                return order.chain();
            }
        }
        return otherwise;
    }

    private CommitOrder decided(Promise level) {
        return decided.computeIfAbsent(
                level, _ -> new CommitOrder(txns, writers, known, reads, Isolation.of(level)));
    }

    /** Whether any transaction read, missed or overwrote something of another one. */
    boolean related() {
        return decided.values().stream().anyMatch(order -> order.graph().dataEdges() > 0)
                || ordering().graph().dataEdges() > 0;
    }

    private Ordering ordering(VersionChain versions) {
        return new Precedence(txns, writers, versions, reads).ordering();
    }

    /** The verdict on a level; null if it holds. */
    @Nullable
    Verdict judge(Isolation level) {
        if (decides(level)) {
            return decide(level);
        }
        if (level.forbids() == Forbids.CHAINS
                && level.time() == Time.NONE
                && !writers.severalVersions()
                && decide(Isolation.of(CAUSAL)) == null) {
            return null;
        }
        VersionChain before = arranged();
        Ordering order = ordering();
        Verdict verdict = find(level);
        if (verdict != null) {
            // What was tried in vain for this level is no good start for the next one.
            arranged = before;
            ordering = order;
            if (level.time() == Time.REAL && !triedWithoutStale) {
                triedWithoutStale = true;
                int[] chain =
                        new StaleReaders(txns, known, this::searchStrict).chainWithout(verdict);
                if (chain.length > 0) {
                    arrange(chain);
                    hasGoodOrder = true;
                }
            }
        }
        return verdict;
    }

    /** Searches again, in a history without some readers. */
    private StaleReaders.Strict searchStrict(Transactions fewer) {
        Anomalies none = new Anomalies();
        ValueWriters itsWriters = new ValueWriters(fewer);
        VersionChain versions = VersionChain.of(fewer, itsWriters, none);
        ReadSources itsReads = new ReadSources(fewer, itsWriters, versions, none);
        // No reader sees the words of this verdict, so its transactions need no numbers.
        AnomalyText unnumbered = new AnomalyText(fewer, itsWriters, _ -> 0);
        OrderSearch search =
                new OrderSearch(fewer, itsWriters, itsReads, versions, unnumbered, map, budget);
        Verdict violation = search.find(Isolation.of(Promise.STRICT_SERIALIZABLE));
        return new StaleReaders.Strict(violation, search.arranged());
    }

    /** Whether a level needs no search. */
    boolean decides(Isolation level) {
        return CommitOrder.decides(level) && !writers.severalVersions();
    }

    private @Nullable Verdict decide(Isolation level) {
        CommitOrder order = decided(level.promise());
        if (order.holds()) {
            if (!hasGoodOrder) {
                arrange(order.chain());
            }
            return null;
        }
        return impossible(level, order.contradiction());
    }

    private @Nullable Verdict find(Isolation level) {
        long budgetLeft = budget;
        BitSet touched = new BitSet();
        boolean together = false;
        for (int round = 0; round < MAX_ROUNDS; round++) {
            DependencyCycle cycle = ordering().forbidden(level, budgetLeft);
            if (cycle == null) {
                return ordering().exhausted() ? tooLong() : null;
            }
            Neighbours near = new Neighbours(txns, writers, reads, arranged(), ordering());
            together |= near.areAtMost(round < MAX_ROUNDS / 2 ? FEW : Neighbours.MOST);
            int[] few = near.few(level, cycle);
            if (few.length <= FEW
                    && new Arranging(problem(few, new BitSet(), new BitSet()), level, budgetLeft)
                                    .run()
                            == SearchResult.NONE) {
                return impossible(level, few);
            }
            int[] chain = arranged().chain().clone();
            boolean moved = false;
            BitSet rearranged = new BitSet();
            for (int[] group : near.groups(level, cycle, together)) {
                int[] some = withRepaired(
                        touched, group, round < SEPARATE_ROUNDS ? 0 : Neighbours.MOST / 4);
                BitSet around = near.around(some);
                if (IntStream.of(some).anyMatch(rearranged::get) || around.intersects(rearranged)) {
                    continue; // it was found with others in their old places
                }
                Arranging repair = new Arranging(problem(some, around, around), level, budgetLeft);
                BitSet fixed = around;
                if (around.isEmpty() || repair.run() != SearchResult.FITS) {
                    fixed = new BitSet();
                    repair = new Arranging(problem(some, around, fixed), level, budgetLeft);
                    SearchResult outcome = repair.run();
                    if (outcome == SearchResult.NONE) {
                        IntStream.of(some).forEach(around::set);
                        return impossible(level, around.stream().toArray());
                    }
                    if (outcome == SearchResult.OPEN) {
                        return tooLong();
                    }
                    rearranged.or(around);
                    IntStream.of(some).forEach(rearranged::set);
                }
                budgetLeft = repair.left();
                moved |= adopt(repair, chain, fixed);
            }
            if (!moved && (together || !near.areAtMost(Neighbours.MOST))) {
                break;
            }
            together |= !moved;
            arrange(chain);
        }
        return Verdict.unknown(
                "The history does not show in which order the writes came. No order was found that"
                        + " fits, and none that is certain contradicts this level.");
    }

    /**
     * Adds nearby transactions that were repaired before. They belong to the same problem, and one
     * repair could undo the other.
     */
    private static int[] withRepaired(BitSet touched, int[] group, int near) {
        BitSet all = new BitSet();
        int end = group[group.length - 1] + near;
        int next = touched.nextSetBit(Math.max(0, group[0] - near));
        while (near > 0 && next >= 0 && next < end) {
            all.set(next);
            next = touched.nextSetBit(next + 1);
        }
        for (int transaction : group) {
            all.set(transaction);
            touched.set(transaction);
        }
        return all.cardinality() <= Neighbours.MOST ? all.stream().toArray() : group;
    }

    /** A graph of the history, for its times. */
    private Graph graph() {
        return ordering == null && !decided.isEmpty()
                ? decided.values().iterator().next().graph()
                : ordering().graph();
    }

    private VersionOrderProblem problem(int[] some, BitSet around, BitSet fixed) {
        BitSet all = (BitSet) around.clone();
        for (int transaction : some) {
            all.set(transaction);
        }
        return new VersionOrderProblem(
                txns,
                arranged == null ? known : arranged,
                known::loose,
                reads,
                graph(),
                all.stream().toArray(),
                fixed);
    }

    private Verdict tooLong() {
        return Verdict.unknown(
                "The history does not show in which order the writes came, and a search for one that"
                        + " fits took more than " + budget + " steps; --budget gives it more.");
    }

    /**
     * Puts the versions into the order that was found, within the places that they had together.
     * Returns whether any moved.
     */
    private static boolean adopt(Arranging found, int[] chain, BitSet fixed) {
        VersionOrderProblem problem = found.puzzle();
        List<BitSet> later = found.order();
        boolean moved = false;
        for (List<Integer> key : problem.keys()) {
            List<Integer> sorted = new ArrayList<>(key);
            sorted.removeIf(version -> fixed.get(problem.transaction(problem.writer(version))));
            int[] free = sorted.stream().mapToInt(problem::place).sorted().toArray();
            sorted.sort(Comparator.comparingInt(version -> -later.get(version).cardinality()));
            for (int i = 0; i < free.length; i++) {
                int write = problem.write(sorted.get(i));
                moved |= chain[free[i]] != write;
                chain[free[i]] = write;
            }
        }
        return moved;
    }

    /** The verdict if no order fits some transactions. */
    private Verdict impossible(Isolation level, int[] some) {
        return new ContradictingWrites(
                        txns,
                        writers,
                        reads,
                        story,
                        level,
                        few -> problem(few, new BitSet(), new BitSet()))
                .explained(some);
    }
}

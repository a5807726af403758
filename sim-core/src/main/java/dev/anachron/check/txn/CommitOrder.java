package dev.anachron.check.txn;

import dev.anachron.check.IntList;
import dev.anachron.check.txn.Isolation.Forbids;
import dev.anachron.check.txn.Isolation.Time;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Computes the order in which transactions must have committed, so that none missed a write of a
 * transaction that it had seen (Biswas and Enea, "On the complexity of checking transactional
 * consistency", 2019). If it has no cycle, all writes can follow it; so it decides levels up to
 * causality without a search.
 */
final class CommitOrder {
    private final Transactions txns;
    private final ValueWriters writers;
    private final VersionChain versions;
    private final ReadSources reads;
    private final Isolation level;
    /**
     * The required edges, by index: {@code from} must commit before {@code to}, since
     * {@code reader} saw both and read {@code key} from {@code to}.
     */
    private final IntList from = new IntList();

    private final IntList to = new IntList();
    private final IntList key = new IntList();
    private final IntList reader = new IntList();
    /**
     * A transaction and a reader that had seen it, and still read the initial value of a key that
     * it wrote.
     */
    private int @Nullable [] missedInitial;

    private final Graph graph;
    private final Components components;

    CommitOrder(
            Transactions txns,
            ValueWriters writers,
            VersionChain versions,
            ReadSources reads,
            Isolation level) {
        this.txns = txns;
        this.writers = writers;
        this.versions = versions;
        this.reads = reads;
        this.level = level;
        switch (level.forbids()) {
            case CHAINS -> new SeenThroughOthers(txns, writers, reads).into(this::requireBefore);
            case FRACTURED, VANISHING ->
                new SeenDirectly(txns, writers, reads, level).into(this::requireBefore);
            default -> {} // these levels consider no reads that missed a write
        }
        this.graph = new Graph(txns, writers.committed(), this::edges);
        this.components =
                Components.of(graph, CycleAutomaton.of(level.forbids(), level.time()), null);
    }

    /** Whether this decides a level. Others need a search, as causality without sessions does. */
    static boolean decides(Isolation level) {
        return switch (level.forbids()) {
            case WRITES, WRITES_AND_READS -> true;
            case VANISHING, FRACTURED -> level.time() != Time.REAL;
            case CHAINS -> level.time() == Time.SESSION;
            default -> false;
        };
    }

    /**
     * Records that a transaction which the reader had seen must precede the one whose write it
     * read.
     */
    private void requireBefore(int seen, int readerOfSeen, int read) {
        int saw = reads.saw(read);
        if (saw == ReadSources.INITIAL) {
            missedInitial = missedInitial == null ? new int[] {seen, readerOfSeen} : missedInitial;
        } else if (saw != ReadSources.NONE && writers.owner(saw) != seen) {
            from.add(seen);
            to.add(writers.owner(saw));
            key.add(txns.key(read));
            reader.add(readerOfSeen);
        }
    }

    private void edges(Graph.Sink sink) {
        Precedence known = new Precedence(txns, writers, versions, reads);
        known.seen(sink);
        known.sessions(sink);
        for (int keyIndex = 0; keyIndex < versions.keys(); keyIndex++) {
            int loose = versions.loose(keyIndex);
            for (int place = versions.begin(keyIndex) + 1;
                    place < versions.end(keyIndex);
                    place++) {
                int before = Math.min(place, loose) - 1;
                int earlier = before < versions.begin(keyIndex) ? -1 : versions.owner(before);
                if (earlier >= 0 && earlier != versions.owner(place)) {
                    sink.edge(earlier, versions.owner(place), Edge.WW.label(keyIndex));
                }
            }
        }
        for (int i = 0; i < from.size(); i++) {
            sink.edge(from.get(i), to.get(i), Edge.WW.label(key.get(i)));
        }
    }

    Graph graph() {
        return graph;
    }

    /** Whether the level holds. */
    boolean holds() {
        return missedInitial == null && !components.any();
    }

    /** All versions in an order that the level allows, if it holds. */
    int[] chain() {
        int[] chain = versions.chain().clone();
        for (int keyIndex = 0; keyIndex < versions.keys(); keyIndex++) {
            int begin = versions.loose(keyIndex);
            int end = versions.end(keyIndex);
            if (end - begin > 1) {
                long[] sorted = new long[end - begin];
                for (int i = begin; i < end; i++) {
                    // Sorts by the component in the upper half; the lower half carries the write.
                    sorted[i - begin] = (long) components.at(versions.owner(i)) << 32 | chain[i];
                }
                Arrays.sort(sorted);
                for (int i = begin; i < end; i++) {
                    chain[i] = (int) sorted[i - begin];
                }
            }
        }
        return chain;
    }

    /** Some transactions that no order fits, if the level does not hold. */
    int[] contradiction() {
        BitSet all = new BitSet();
        if (missedInitial != null) {
            add(missedInitial[0], missedInitial[1], all);
        } else {
            for (DependencyCycle.Step step : Cycles.shortest(graph, components).steps()) {
                all.set(step.from());
                all.set(step.to());
                if (step.why() == Edge.WW) {
                    explain(step, all);
                }
            }
        }
        return all.stream().toArray();
    }

    private void explain(DependencyCycle.Step step, BitSet all) {
        for (int i = 0; i < from.size(); i++) {
            if (from.get(i) == step.from() && to.get(i) == step.to() && key.get(i) == step.key()) {
                add(step.from(), reader.get(i), all);
                return;
            }
        }
    }

    /** Adds a transaction, one that had seen it, and those between them. */
    private void add(int seen, int readerOfSeen, BitSet all) {
        int[] before = new int[txns.size()];
        Arrays.fill(before, -1);
        IntList queue = new IntList();
        queue.add(seen);
        before[seen] = seen;
        CycleAutomaton walk = CycleAutomaton.of(Forbids.WRITES_AND_READS, level.time());
        for (int at = 0; before[readerOfSeen] < 0 && at < queue.size(); at++) {
            int reached = queue.get(at);
            for (int edge = 0; edge < graph.edges(reached); edge++) {
                int next = graph.to(reached, edge);
                int label = graph.label(reached, edge);
                if (Edge.of(label) != Edge.WW
                        && walk.next(0, label) != CycleAutomaton.NO
                        && before[next] < 0) {
                    before[next] = reached;
                    queue.add(next);
                }
            }
        }
        all.set(seen);
        for (int onPath = readerOfSeen;
                before[onPath] >= 0 && onPath != seen;
                onPath = before[onPath]) {
            all.set(onPath);
        }
    }
}

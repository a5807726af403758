package dev.anachron.check.txn;

import dev.anachron.check.IntList;
import dev.anachron.check.order.dependency.ClientOrder;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Reports to {@link CommitOrder} each read of a key whose transaction had seen another writer of
 * that key, directly or through others. Each transaction has a vector clock: how many transactions
 * of each session it has seen. A clock lives until the last transaction that reads from its owner.
 */
final class SeenThroughOthers {
    private static final int NONE = -1;

    private final Transactions txns;
    private final ValueWriters writers;
    private final ReadSources reads;
    private final SessionRows sessions;
    /** The committed transactions, and then the junctions in the order of open clients. */
    private final IntList nodes = new IntList();

    /** By node, those directly before it in the order of its open client. */
    private final Map<Integer, IntList> clientPredecessors = new LinkedHashMap<>();

    private int junctions;

    /** By transaction, its clock while others need it. */
    private final int[][] clocks;
    /** By transaction, the number of transactions that still need its clock. */
    private final int[] usesLeft;

    private final Deque<int[]> spareClocks = new ArrayDeque<>();
    /** By key, the place at which its writers begin, which are sorted by session. */
    private final int[] begin;

    private final int[] writer;

    /** By index of {@link #writer}, the place of that transaction in its session. */
    private final int[] place;

    /** By index of {@link #writer}, the {@linkplain SessionRows row} of that transaction. */
    private final int[] row;

    /** By index of {@link #writer}, the next index with another key or row. */
    private final int[] rowEnd;

    SeenThroughOthers(Transactions txns, ValueWriters writers, ReadSources reads) {
        this.txns = txns;
        this.writers = writers;
        this.reads = reads;
        this.sessions = new SessionRows(txns, writers);
        linkConnections();
        this.clocks = new int[txns.size() + junctions][];
        this.usesLeft = new int[clocks.length];
        int[] last = new int[txns.keys().size()];
        Arrays.fill(last, NONE);
        int[] next = new int[txns.keys().size() + 1];
        for (int transaction : sessions.order()) {
            for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
                if (txns.writes(i) && last[txns.key(i)] != transaction) {
                    last[txns.key(i)] = transaction;
                    next[txns.key(i) + 1]++;
                }
            }
        }
        for (int i = 0; i < last.length; i++) {
            next[i + 1] += next[i];
        }
        this.begin = next.clone();
        this.writer = new int[next[last.length]];
        Arrays.fill(last, NONE);
        for (int transaction : sessions.order()) {
            for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
                if (txns.writes(i) && last[txns.key(i)] != transaction) {
                    last[txns.key(i)] = transaction;
                    writer[next[txns.key(i)]++] = transaction;
                }
            }
        }
        this.place = new int[writer.length];
        this.row = new int[writer.length];
        this.rowEnd = new int[writer.length];
        for (int key = 0; key < last.length; key++) {
            copyPlaces(begin[key], begin[key + 1]);
        }
    }

    private void linkConnections() {
        Arrays.stream(sessions.order()).forEach(nodes::add);
        ClientOrder.Graph graph = new ClientOrder.Graph() {
            @Override
            public int junction() {
                nodes.add(txns.size() + junctions++);
                return nodes.last();
            }

            @Override
            public void add(int before, int after) {
                clientPredecessors.computeIfAbsent(after, _ -> new IntList()).add(before);
            }
        };
        txns.clientOrder().linkOpen(graph, writers::committed);
    }

    /**
     * Copies the rows and places of a key's writers, so that each read finds them together in
     * memory.
     */
    private void copyPlaces(int from, int end) {
        for (int at = end - 1; at >= from; at--) {
            place[at] = sessions.place(writer[at]);
            row[at] = sessions.row(writer[at]);
            rowEnd[at] = at + 1 < end && row[at + 1] == row[at] ? rowEnd[at + 1] : at + 1;
        }
    }

    /** Visits each transaction after all that it saw. Those on a cycle of reads are left out. */
    void into(ReadSources.Sink sink) {
        int[] all = nodes.toArray();
        int[] waitingFor = new int[clocks.length];
        int[] first = new int[clocks.length + 1];
        for (int transaction : all) {
            forEachEarlier(transaction, earlier -> {
                usesLeft[earlier]++;
                waitingFor[transaction]++;
            });
        }
        for (int i = 0; i < clocks.length; i++) {
            first[i + 1] = first[i] + usesLeft[i];
        }
        int[] later = new int[first[clocks.length]];
        int[] next = first.clone();
        for (int transaction : all) {
            forEachEarlier(transaction, earlier -> later[next[earlier]++] = transaction);
        }
        IntList ready = new IntList();
        for (int transaction : all) {
            if (waitingFor[transaction] == 0) {
                ready.add(transaction);
            }
        }
        for (int at = 0; at < ready.size(); at++) {
            int transaction = ready.get(at);
            visit(transaction, sink);
            for (int i = first[transaction]; i < first[transaction + 1]; i++) {
                if (--waitingFor[later[i]] == 0) {
                    ready.add(later[i]);
                }
            }
        }
    }

    /**
     * Passes on a node's direct predecessors: in its session, in its client's order, and once per
     * read the writer that it read from.
     */
    private void forEachEarlier(int transaction, IntConsumer sink) {
        IntList earlier = clientPredecessors.isEmpty() ? null : clientPredecessors.get(transaction);
        for (int at = 0; earlier != null && at < earlier.size(); at++) {
            sink.accept(earlier.get(at));
        }
        if (transaction >= txns.size()) {
            return;
        }
        if (sessions.before(transaction) != NONE) {
            sink.accept(sessions.before(transaction));
        }
        for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
            if (reads.saw(i) >= 0) {
                sink.accept(reads.source(i));
            }
        }
    }

    private void visit(int transaction, ReadSources.Sink sink) {
        int[] clock = spareClocks.isEmpty() ? new int[sessions.rows()] : spareClocks.pop();
        Arrays.fill(clock, 0);
        forEachEarlier(transaction, earlier -> {
            int[] other = clocks[earlier];
            for (int i = 0; i < clock.length; i++) {
                clock[i] = Math.max(clock[i], other[i]);
            }
            if (earlier < txns.size()) {
                int itsRow = sessions.row(earlier);
                clock[itsRow] = Math.max(clock[itsRow], sessions.place(earlier) + 1);
            }
        });
        if (transaction < txns.size() && txns.ok(transaction)) {
            for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
                if (reads.saw(i) != ReadSources.NONE) {
                    compare(i, transaction, clock, sink);
                }
            }
        }
        clocks[transaction] = clock;
        release(transaction);
        forEachEarlier(transaction, earlier -> {
            usesLeft[earlier]--;
            release(earlier);
        });
    }

    private void release(int transaction) {
        int[] clock = clocks[transaction];
        if (usesLeft[transaction] == 0 && clock != null) {
            spareClocks.push(clock);
            clocks[transaction] = null;
        }
    }

    /** Of the writers of a key that were seen, the last one of each session is enough. */
    private void compare(int read, int reader, int[] clock, ReadSources.Sink sink) {
        int end = begin[txns.key(read) + 1];
        int source = reads.source(read);
        int[] known = source == ReadSources.NONE ? null : clocks[source];
        for (int at = begin[txns.key(read)]; at < end; at = rowEnd[at]) {
            // The writer of the value that was read follows all writers that it had seen.
            int before = known == null ? 0 : known[row[at]];
            int count = clock[row[at]];
            if (count > Math.max(before, place[at])) {
                int found = Arrays.binarySearch(place, at, rowEnd[at], count - 1);
                int last = found >= 0 ? found : -found - 2;
                if (place[last] >= before && writer[last] != source) {
                    sink.read(writer[last], reader, read);
                }
            }
        }
    }
}

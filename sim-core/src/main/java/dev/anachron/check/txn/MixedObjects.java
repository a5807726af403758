package dev.anachron.check.txn;

import dev.anachron.check.txn.Transactions.Kind;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * Lets {@link IsolationJudge} handle objects that some transactions write as a whole and others
 * append to. A write empties the list, so no read shows all versions. They are judged as registers,
 * and an order that fits must also give each list.
 */
final class MixedObjects {
    private static final int NONE = ValueWriters.NONE;
    /** The version before a write that is in no order, since it never took effect. */
    private static final int ABORTED = -2;

    private final Transactions txns;
    private final int[] reads;

    MixedObjects(Transactions txns) {
        this.txns = txns;
        BitSet written = new BitSet();
        BitSet appended = new BitSet();
        for (int i = 0; i < txns.operations(); i++) {
            if (txns.writes(i)) {
                (txns.kind(i) == Kind.WRITE ? written : appended).set(txns.key(i));
            }
        }
        written.and(appended);
        this.reads = IntStream.range(0, written.isEmpty() ? 0 : txns.operations())
                .filter(i -> txns.kind(i) == Kind.READ_LIST && written.get(txns.key(i)))
                .toArray();
    }

    /** Whether a list of such an object was read. */
    boolean any() {
        return reads.length > 0;
    }

    /** The history in which these reads return the last item, or one that nothing appended. */
    Transactions asRegisters() {
        if (!any()) {
            return txns;
        }
        ValueWriters writers = new ValueWriters(txns);
        return txns.asRegisters(reads, read -> {
            int item = Transactions.NOTHING;
            for (int i = 0; i < txns.length(read); i++) {
                item = txns.item(read, i);
                if (writers.of(txns.key(read), item) == NONE) {
                    break;
                }
            }
            return item;
        });
    }

    /**
     * Whether each list has exactly the items that were appended since the last write, in this
     * order.
     */
    boolean explainedBy(VersionChain order, ValueWriters writers) {
        int[] previous = new int[txns.operations()];
        Arrays.fill(previous, ABORTED);
        for (int key = 0; key < order.keys(); key++) {
            for (int place = order.begin(key); place < order.end(key); place++) {
                previous[order.writer(place)] =
                        place == order.begin(key) ? NONE : order.writer(place - 1);
            }
        }
        return Arrays.stream(reads).allMatch(read -> explained(read, previous, writers));
    }

    private boolean explained(int read, int[] previous, ValueWriters writers) {
        int last = NONE;
        for (int i = 0; i < txns.length(read); i++) {
            int append = writers.of(txns.key(read), txns.item(read, i));
            if (append == NONE) {
                return false;
            }
            int before = previous[append];
            boolean first = before < 0 || txns.kind(before) == Kind.WRITE;
            if (before != ABORTED && (i == 0 ? !first : before != last)) {
                return false;
            }
            last = append;
        }
        return true;
    }
}

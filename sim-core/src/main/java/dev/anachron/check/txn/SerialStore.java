package dev.anachron.check.txn;

import dev.anachron.check.IntList;

import java.util.Arrays;
import java.util.BitSet;

/**
 * A store that runs the committed transactions of a history one at a time, and can undo them, for
 * the search of {@link SerialRun}. A transaction can run if the store holds the versions that it
 * read, and if it overwrites no version that another transaction has yet to read.
 */
final class SerialStore {
    static final int NONE = -1;

    private final Transactions txns;
    private final ValueWriters writers;
    private final VersionChain versions;
    private final ReadSources reads;
    private final Span span;

    /** The transactions that have not run, in the order of their calls. */
    private final Remaining pending;
    /** By key, the writes that have not run, by the latest moment at which they can. */
    private final Remaining pendingWrites;

    private final BitSet done = new BitSet();
    /** By key, the write of the current version; {@link ReadSources#INITIAL} at first. */
    private final int[] current;
    /** The writes whose versions were replaced, for {@link #undo}. */
    private final IntList replaced = new IntList();
    /** By version, the number of reads that have not run. */
    private final int[] pendingReads;
    /** By version, the earliest moment at which its last reader can run. */
    private final int[] lastRead;

    private long steps;

    SerialStore(
            Transactions txns,
            ValueWriters writers,
            VersionChain versions,
            ReadSources reads,
            Span span) {
        this.txns = txns;
        this.writers = writers;
        this.versions = versions;
        this.reads = reads;
        this.span = span;
        this.pending = new Remaining(txns.size(), 1);
        this.pendingWrites = new Remaining(txns.operations(), txns.keys().size());
        this.current = new int[txns.keys().size()];
        this.pendingReads = new int[txns.keys().size() + txns.operations()];
        this.lastRead = new int[txns.keys().size() + txns.operations()];
        Arrays.fill(current, ReadSources.INITIAL);
        for (int i = 0; i < txns.size(); i++) {
            if (writers.committed(i)) {
                pending.add(0, i);
                countReads(i, 1);
            }
        }
        for (int key = 0; key < versions.keys(); key++) {
            long[] sorted = new long[versions.end(key) - versions.begin(key)];
            for (int i = 0; i < sorted.length; i++) {
                int write = versions.writer(versions.begin(key) + i);
                sorted[i] = (long) span.latest(writers.owner(write)) << 32 | write;
            }
            Arrays.sort(sorted);
            for (long write : sorted) {
                pendingWrites.add(key, (int) write);
            }
        }
    }

    Remaining left() {
        return pending;
    }

    boolean hasRun(int transaction) {
        return done.get(transaction);
    }

    /** The number of transactions that were examined to find readers. */
    long steps() {
        return steps;
    }

    void run(int transaction) {
        done.set(transaction);
        pending.take(transaction);
        countReads(transaction, -1);
        for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
            if (makesVersion(i)) {
                pendingWrites.take(i);
                replaced.add(current[txns.key(i)]);
                current[txns.key(i)] = i;
            }
        }
    }

    /** Reverts the transaction that ran last. */
    void undo(int transaction) {
        for (int i = txns.end(transaction) - 1; i >= txns.first(transaction); i--) {
            if (makesVersion(i)) {
                current[txns.key(i)] = replaced.removeLast();
                pendingWrites.putBack(i);
            }
        }
        countReads(transaction, 1);
        pending.putBack(transaction);
        done.clear(transaction);
    }

    private void countReads(int transaction, int change) {
        for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
            if (reads.saw(i) != ReadSources.NONE) {
                int version = version(txns.key(i), reads.saw(i));
                pendingReads[version] += change;
                lastRead[version] = Math.max(lastRead[version], span.earliest(transaction));
            }
        }
    }

    /**
     * The index of a version in the arrays: the key for an initial version, else the number of keys
     * plus the write.
     */
    private int version(int key, int write) {
        return write == ReadSources.INITIAL ? key : txns.keys().size() + write;
    }

    private boolean makesVersion(int operation) {
        return versions.place(operation) != VersionChain.NONE;
    }

    /**
     * A transaction that must run before this one; {@link #NONE} if this one can run now, and
     * itself if the version that it read is already overwritten.
     */
    int blocker(int transaction) {
        for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
            int saw = reads.saw(i);
            if (saw != ReadSources.NONE && saw != current[txns.key(i)]) {
                boolean overwritten = saw == ReadSources.INITIAL || hasRun(writers.owner(saw));
                return overwritten ? transaction : writers.owner(saw);
            }
        }
        for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
            int other = makesVersion(i) ? blockerOfWrite(i, transaction) : NONE;
            if (other != NONE) {
                return other;
            }
        }
        return NONE;
    }

    private int blockerOfWrite(int write, int transaction) {
        int key = txns.key(write);
        int before = current[key] == ReadSources.INITIAL
                ? versions.begin(key) - 1
                : versions.place(current[key]);
        for (int i = txns.first(transaction); i < write; i++) {
            before = txns.key(i) == key && makesVersion(i) ? versions.place(i) : before;
        }
        int known = Math.min(versions.place(write), versions.loose(key)) - 1;
        if (before < known) {
            return versions.owner(known);
        }
        int reader = pendingReader(key, transaction);
        return reader == NONE ? earlierWriter(write, transaction) : reader;
    }

    /** Another transaction that has yet to read the current version of a key. */
    private int pendingReader(int key, int transaction) {
        int others = pendingReads[version(key, current[key])];
        for (int i = txns.first(transaction); others > 0 && i < txns.end(transaction); i++) {
            others -= txns.key(i) == key && reads.saw(i) != ReadSources.NONE ? 1 : 0;
        }
        if (others == 0) {
            return NONE;
        }
        for (int i = pending.first(0); !pending.isEnd(i); i = pending.after(i)) {
            steps++;
            if (i != transaction && readsCurrent(i, key)) {
                return i;
            }
        }
        return NONE;
    }

    private boolean readsCurrent(int transaction, int key) {
        for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
            if (txns.key(i) == key && reads.saw(i) == current[key]) {
                return true;
            }
        }
        return false;
    }

    /**
     * Another writer of the key that must return before the last reader of this write is called. It
     * would overwrite this write too soon, so it must run first.
     */
    private int earlierWriter(int write, int transaction) {
        int other = pendingWrites.first(txns.key(write));
        while (!pendingWrites.isEnd(other) && writers.owner(other) == transaction) {
            other = pendingWrites.after(other);
        }
        boolean tooSoon = !pendingWrites.isEnd(other)
                && lastRead[version(txns.key(write), write)] >= span.latest(writers.owner(other));
        return tooSoon ? writers.owner(other) : NONE;
    }

    /**
     * The transaction whose write this one cannot overwrite, because others have yet to read it.
     * The two writes may be in the wrong order.
     */
    int misplaced(int transaction) {
        for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
            int key = txns.key(i);
            if (makesVersion(i)
                    && current[key] != ReadSources.INITIAL
                    && !readsCurrent(transaction, key)
                    && pendingReader(key, transaction) != NONE) {
                return writers.owner(current[key]);
            }
        }
        return NONE;
    }

    /**
     * Whether a transaction writes only keys that it read. Once it can run, no other transaction
     * can write these keys before it, so it never has to wait.
     */
    boolean onlyUpdates(int transaction) {
        for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
            if (txns.writes(i) && !readBefore(i, transaction)) {
                return false;
            }
        }
        return true;
    }

    private boolean readBefore(int write, int transaction) {
        for (int i = txns.first(transaction); i < write; i++) {
            if (txns.key(i) == txns.key(write) && reads.saw(i) != ReadSources.NONE) {
                return true;
            }
        }
        return false;
    }
}

package dev.anachron.check.txn;

import dev.anachron.check.order.IntList;

import java.util.Arrays;
import java.util.BitSet;

/**
 * A store that runs the committed transactions of a history one at a time. A transaction can run if the store holds the
 * versions that it read, and if it overwrites no version that another transaction has yet to read.
 */
final class SerialStore {
    static final int NONE = -1;

    private final Transactions on;
    private final Writers writers;
    private final Versions versions;
    private final Reads reads;
    private final Span span;

    /** The transactions that have not run, in the order of their calls. */
    private final Remaining left;
    /** By key, the writes that have not run, by the latest moment at which they can. */
    private final Remaining writes;

    private final BitSet done = new BitSet();
    /** By key, the write of the current version; {@link Reads#INITIAL} at first. */
    private final int[] current;
    /** The writes whose versions were replaced, for {@link #undo}. */
    private final IntList replaced = new IntList();
    /** By version, the number of reads that have not run. */
    private final int[] awaited;
    /** By version, the earliest moment at which its last reader can run. */
    private final int[] lastRead;

    private long steps;

    SerialStore(Transactions on, Writers writers, Versions versions, Reads reads, Span span) {
        this.on = on;
        this.writers = writers;
        this.versions = versions;
        this.reads = reads;
        this.span = span;
        this.left = new Remaining(on.size(), 1);
        this.writes = new Remaining(on.operations(), on.keys().size());
        this.current = new int[on.keys().size()];
        this.awaited = new int[on.keys().size() + on.operations()];
        this.lastRead = new int[on.keys().size() + on.operations()];
        Arrays.fill(current, Reads.INITIAL);
        for (int i = 0; i < on.size(); i++) {
            if (writers.committed(i)) {
                left.add(0, i);
                count(i, 1);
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
                writes.add(key, (int) write);
            }
        }
    }

    Remaining left() {
        return left;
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
        left.take(transaction);
        count(transaction, -1);
        for (int i = on.first(transaction); i < on.end(transaction); i++) {
            if (makesVersion(i)) {
                writes.take(i);
                replaced.add(current[on.key(i)]);
                current[on.key(i)] = i;
            }
        }
    }

    /** Reverts the transaction that ran last. */
    void undo(int transaction) {
        for (int i = on.end(transaction) - 1; i >= on.first(transaction); i--) {
            if (makesVersion(i)) {
                current[on.key(i)] = replaced.removeLast();
                writes.putBack(i);
            }
        }
        count(transaction, 1);
        left.putBack(transaction);
        done.clear(transaction);
    }

    private void count(int transaction, int change) {
        for (int i = on.first(transaction); i < on.end(transaction); i++) {
            if (reads.saw(i) != Reads.NONE) {
                int version = version(on.key(i), reads.saw(i));
                awaited[version] += change;
                lastRead[version] = Math.max(lastRead[version], span.earliest(transaction));
            }
        }
    }

    /** The initial versions have the first numbers, by key. */
    private int version(int key, int write) {
        return write == Reads.INITIAL ? key : on.keys().size() + write;
    }

    private boolean makesVersion(int operation) {
        return versions.place(operation) != Versions.NONE;
    }

    /**
     * A transaction that must run before this one; {@link #NONE} if this one can run now, and itself if the version that
     * it read is already overwritten.
     */
    int blocker(int transaction) {
        for (int i = on.first(transaction); i < on.end(transaction); i++) {
            int saw = reads.saw(i);
            if (saw != Reads.NONE && saw != current[on.key(i)]) {
                boolean overwritten = saw == Reads.INITIAL || hasRun(writers.owner(saw));
                return overwritten ? transaction : writers.owner(saw);
            }
        }
        for (int i = on.first(transaction); i < on.end(transaction); i++) {
            int other = makesVersion(i) ? blockerOfWrite(i, transaction) : NONE;
            if (other != NONE) {
                return other;
            }
        }
        return NONE;
    }

    private int blockerOfWrite(int write, int transaction) {
        int key = on.key(write);
        int before = current[key] == Reads.INITIAL
                ? versions.begin(key) - 1
                : versions.place(current[key]);
        for (int i = on.first(transaction); i < write; i++) {
            before = on.key(i) == key && makesVersion(i) ? versions.place(i) : before;
        }
        int known = Math.min(versions.place(write), versions.loose(key)) - 1;
        if (before < known) {
            return versions.owner(known);
        }
        int reader = reader(key, transaction);
        return reader == NONE ? earlierWriter(write, transaction) : reader;
    }

    /** Another transaction that has yet to read the current version of a key. */
    private int reader(int key, int transaction) {
        int others = awaited[version(key, current[key])];
        for (int i = on.first(transaction); others > 0 && i < on.end(transaction); i++) {
            others -= on.key(i) == key && reads.saw(i) != Reads.NONE ? 1 : 0;
        }
        if (others == 0) {
            return NONE;
        }
        for (int i = left.first(0); !left.isEnd(i); i = left.after(i)) {
            steps++;
            if (i != transaction && reads(i, key)) {
                return i;
            }
        }
        return NONE;
    }

    private boolean reads(int transaction, int key) {
        for (int i = on.first(transaction); i < on.end(transaction); i++) {
            if (on.key(i) == key && reads.saw(i) == current[key]) {
                return true;
            }
        }
        return false;
    }

    /**
     * Another writer of the key that must return before the last reader of this write is called. It would overwrite this
     * write too soon, so it must run first.
     */
    private int earlierWriter(int write, int transaction) {
        int other = writes.first(on.key(write));
        while (!writes.isEnd(other) && writers.owner(other) == transaction) {
            other = writes.after(other);
        }
        boolean tooSoon = !writes.isEnd(other)
                && lastRead[version(on.key(write), write)] >= span.latest(writers.owner(other));
        return tooSoon ? writers.owner(other) : NONE;
    }

    /**
     * The transaction whose write this one cannot overwrite, because others have yet to read it. The two writes may be in
     * the wrong order.
     */
    int misplaced(int transaction) {
        for (int i = on.first(transaction); i < on.end(transaction); i++) {
            int key = on.key(i);
            if (makesVersion(i)
                    && current[key] != Reads.INITIAL
                    && !reads(transaction, key)
                    && reader(key, transaction) != NONE) {
                return writers.owner(current[key]);
            }
        }
        return NONE;
    }

    /**
     * Whether a transaction writes only keys that it read. Once it can run, no other transaction can write these keys
     * before it, so it never has to wait.
     */
    boolean onlyUpdates(int transaction) {
        for (int i = on.first(transaction); i < on.end(transaction); i++) {
            if (on.writes(i) && !readBefore(i, transaction)) {
                return false;
            }
        }
        return true;
    }

    private boolean readBefore(int write, int transaction) {
        for (int i = on.first(transaction); i < write; i++) {
            if (on.key(i) == on.key(write) && reads.saw(i) != Reads.NONE) {
                return true;
            }
        }
        return false;
    }
}

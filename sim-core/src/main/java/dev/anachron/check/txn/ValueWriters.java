package dev.anachron.check.txn;

import dev.anachron.check.LongTable;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.history.Outcome;

import java.util.Arrays;
import java.util.BitSet;

/**
 * Finds the operation that wrote each value, and notes values that were written twice. It also
 * tells which transactions committed: those that returned successfully, and those of unknown
 * outcome whose writes another transaction saw.
 */
final class ValueWriters {
    static final int NONE = LongTable.NONE;

    private final Transactions txns;
    /** By operation, its transaction. */
    private final int[] owner;
    /** By value, the first operation that wrote it. In most histories it is the only one. */
    private final int[] firstWrite;
    /**
     * By key and value, the operation that wrote it, if another one wrote this value to another
     * key.
     */
    private final LongTable writesByKeyAndValue = new LongTable();

    /** Writes that their own transaction overwrote. */
    private final BitSet overwritten = new BitSet();

    /** Whether a transaction appended to a list more than once, which makes several versions. */
    private boolean severalVersions;

    private final boolean[] committed;
    /**
     * A value that was written twice and read, if there is one. Then the read does not show which
     * write it saw.
     */
    private int repeated = NONE;
    /** The keys of such values. */
    private final BitSet doubtful = new BitSet();
    /**
     * By key and value of a register, a write after which a read no longer tells which write it
     * saw.
     */
    private final LongTable repeatedWrites = new LongTable();

    ValueWriters(Transactions txns) {
        this.txns = txns;
        this.owner = new int[txns.operations()];
        this.committed = new boolean[txns.size()];
        this.firstWrite = new int[txns.values().size()];
        Arrays.fill(firstWrite, NONE);
        int[] last = new int[txns.keys().size()];
        Arrays.fill(last, NONE);
        for (int transaction = 0; transaction < txns.size(); transaction++) {
            committed[transaction] = txns.ok(transaction);
            for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
                owner[i] = transaction;
                if (txns.writes(i)) {
                    noteWrite(i, transaction);
                    int before = last[txns.key(i)];
                    if (before != NONE && owner[before] == transaction) {
                        overwritten.set(before);
                        severalVersions |= txns.kind(i) == Kind.APPEND;
                    }
                    last[txns.key(i)] = i;
                }
            }
        }
        for (int transaction = 0; transaction < txns.size(); transaction++) {
            if (txns.ok(transaction)) {
                for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
                    noteRead(i);
                }
            }
        }
    }

    private void noteWrite(int operation, int transaction) {
        int key = txns.key(operation);
        int value = txns.value(operation);
        int other = of(key, value);
        boolean again = other != NONE
                && owner[other] == transaction
                && txns.kind(operation) == Kind.WRITE; // others see the last one
        // Of several aborted writers, the first is the likeliest to have begun before a read.
        if (other == NONE || again || (txns.failed(owner[other]) && !txns.failed(transaction))) {
            if (firstWrite[value] == other) {
                firstWrite[value] = operation;
            } else {
                writesByKeyAndValue.put(pack(key, value), operation);
            }
        } else if (!txns.failed(transaction)) {
            noteRepeat(operation);
        }
        if (value == Transactions.NOTHING && !txns.failed(transaction)) {
            noteRepeat(operation); // it had this value before
        }
    }

    /** Notes a value that was written twice. Of a register that matters only if it is read. */
    private void noteRepeat(int operation) {
        if (txns.kind(operation) == Kind.APPEND) {
            doubt(operation);
        } else {
            repeatedWrites.put(pack(txns.key(operation), txns.value(operation)), operation);
        }
    }

    private void doubt(int write) {
        repeated = repeated == NONE ? write : repeated;
        doubtful.set(txns.key(write));
    }

    private void noteRead(int read) {
        switch (txns.kind(read)) {
            case READ, READ_BY_CONDITION -> noteRead(txns.key(read), txns.value(read));
            case READ_LIST -> {
                int length = txns.length(read);
                if (length > 0) {
                    // the elements before the last one existed when it was appended
                    noteRead(txns.key(read), txns.item(read, length - 1));
                }
            }
            default -> {}
        }
    }

    private void noteRead(int key, int value) {
        int again = value == Transactions.UNKNOWN ? NONE : repeatedWrites.get(pack(key, value));
        if (again != NONE) {
            doubt(again);
        }
        int writer = value == Transactions.UNKNOWN ? NONE : of(key, value);
        if (writer != NONE && txns.outcome(owner[writer]) == Outcome.INFO) {
            committed[owner[writer]] = true;
        }
    }

    private static long pack(int key, int value) {
        return (long) key << 32 | value;
    }

    /** The operation that wrote a value; {@link #NONE} if none did. */
    int of(int key, int value) {
        int only = firstWrite[value];
        return only == NONE || txns.key(only) == key
                ? only
                : writesByKeyAndValue.get(pack(key, value));
    }

    boolean severalVersions() {
        return severalVersions;
    }

    int owner(int operation) {
        return owner[operation];
    }

    boolean committed(int transaction) {
        return committed[transaction];
    }

    boolean[] committed() {
        return committed;
    }

    /** Whether the writer's own transaction overwrote this write. */
    boolean overwritten(int write) {
        return overwritten.get(write);
    }

    /** Marks a transaction of unknown outcome as committed. */
    void commit(int transaction) {
        committed[transaction] |= !txns.failed(transaction);
    }

    /** A write whose value was written twice; {@link #NONE} if there is none. */
    int repeated() {
        return repeated;
    }

    /** The keys of values that were written twice. */
    BitSet doubtful() {
        return doubtful;
    }
}

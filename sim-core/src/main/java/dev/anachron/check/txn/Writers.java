package dev.anachron.check.txn;

import dev.anachron.check.LongTable;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.history.Outcome;

import java.util.Arrays;
import java.util.BitSet;

/**
 * The writer of each value, and the committed transactions: those that returned successfully, and
 * those of unknown outcome whose writes another transaction saw.
 */
final class Writers {
    static final int NONE = LongTable.NONE;

    private final Transactions on;
    /** By operation, its transaction. */
    private final int[] owner;
    /** By value, the first operation that wrote it. In most histories it is the only one. */
    private final int[] first;
    /** By key and value, the operation that wrote it, if another one wrote this value to another key. */
    private final LongTable others = new LongTable();

    /** Writes that their own transaction overwrote. */
    private final BitSet overwritten = new BitSet();

    /** Whether a transaction appended to a list more than once, which makes several versions. */
    private boolean severalVersions;

    private final boolean[] committed;
    /**
     * A value that was written twice and read, if there is one. Then the read does not show which write it saw.
     */
    private int repeated = NONE;
    /** The keys of such values. */
    private final BitSet doubtful = new BitSet();
    /** By key and value of a register, a write after which a read no longer tells which write it saw. */
    private final LongTable twice = new LongTable();

    Writers(Transactions on) {
        this.on = on;
        this.owner = new int[on.operations()];
        this.committed = new boolean[on.size()];
        this.first = new int[on.values().size()];
        Arrays.fill(first, NONE);
        int[] last = new int[on.keys().size()];
        Arrays.fill(last, NONE);
        for (int transaction = 0; transaction < on.size(); transaction++) {
            committed[transaction] = on.ok(transaction);
            for (int i = on.first(transaction); i < on.end(transaction); i++) {
                owner[i] = transaction;
                if (on.writes(i)) {
                    written(i, transaction);
                    int before = last[on.key(i)];
                    if (before != NONE && owner[before] == transaction) {
                        overwritten.set(before);
                        severalVersions |= on.kind(i) == Kind.APPEND;
                    }
                    last[on.key(i)] = i;
                }
            }
        }
        for (int transaction = 0; transaction < on.size(); transaction++) {
            if (on.ok(transaction)) {
                for (int i = on.first(transaction); i < on.end(transaction); i++) {
                    seen(i);
                }
            }
        }
    }

    private void written(int operation, int transaction) {
        int key = on.key(operation);
        int value = on.value(operation);
        int other = of(key, value);
        boolean again = other != NONE
                && owner[other] == transaction
                && on.kind(operation) == Kind.WRITE; // others see the last one
        // Of several aborted writers, the first is the likeliest to have begun before a read.
        if (other == NONE || again || (on.failed(owner[other]) && !on.failed(transaction))) {
            if (first[value] == other) {
                first[value] = operation;
            } else {
                others.put(name(key, value), operation);
            }
        } else if (!on.failed(transaction)) {
            again(operation);
        }
        if (value == Transactions.NOTHING && !on.failed(transaction)) {
            again(operation); // it had this value before
        }
    }

    /** Notes a value that was written twice. Of a register that matters only if it is read. */
    private void again(int operation) {
        if (on.kind(operation) == Kind.APPEND) {
            doubt(operation);
        } else {
            twice.put(name(on.key(operation), on.value(operation)), operation);
        }
    }

    private void doubt(int write) {
        repeated = repeated == NONE ? write : repeated;
        doubtful.set(on.key(write));
    }

    private void seen(int read) {
        switch (on.kind(read)) {
            case READ, READ_BY_CONDITION -> seen(on.key(read), on.value(read));
            case READ_LIST -> {
                int length = on.length(read);
                if (length > 0) {
                    // the elements before the last one existed when it was appended
                    seen(on.key(read), on.item(read, length - 1));
                }
            }
            default -> {}
        }
    }

    private void seen(int key, int value) {
        int again = value == Transactions.UNKNOWN ? NONE : twice.get(name(key, value));
        if (again != NONE) {
            doubt(again);
        }
        int writer = value == Transactions.UNKNOWN ? NONE : of(key, value);
        if (writer != NONE && on.outcome(owner[writer]) == Outcome.INFO) {
            committed[owner[writer]] = true;
        }
    }

    private static long name(int key, int value) {
        return (long) key << 32 | value;
    }

    /** The operation that wrote a value; {@link #NONE} if none did. */
    int of(int key, int value) {
        int only = first[value];
        return only == NONE || on.key(only) == key ? only : others.get(name(key, value));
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
        committed[transaction] |= !on.failed(transaction);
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

package dev.anachron.check.txn;

import dev.anachron.check.LongTable;
import dev.anachron.check.txn.Transactions.Kind;

import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * Finds the write whose version each read of a transaction returned. On the way, it reports the
 * anomalies that need no cycle, such as aborted reads and lost updates, to {@link Anomalies}.
 */
final class ReadSources {
    /** The read returned nothing of another transaction. */
    static final int NONE = -1;
    /** The read returned the initial value. */
    static final int INITIAL = -2;

    private final Transactions txns;
    private final ValueWriters writers;
    private final VersionChain versions;
    private final Anomalies anomalies;
    /** By operation, the write of the version that it read. */
    private final int[] saw;

    /** By key, the last operation on it so far. */
    private final int[] lastOnKey;
    /** By key, the last read so far that did not just return its transaction's own write. */
    private final int[] lastForeignRead;
    /** By operation, the previous one on the same key in the same transaction. */
    private final int[] previousOnKey;

    /**
     * By version, a transaction that read it and then wrote the key. The index is the key for an
     * initial version, else keys + write.
     */
    private final int[] updaterOf;

    private boolean afterOwnWrite;

    ReadSources(
            Transactions txns, ValueWriters writers, VersionChain versions, Anomalies anomalies) {
        this.txns = txns;
        this.writers = writers;
        this.versions = versions;
        this.anomalies = anomalies;
        this.saw = new int[txns.operations()];
        this.previousOnKey = new int[txns.operations()];
        this.updaterOf = new int[txns.keys().size() + txns.operations()];
        this.lastOnKey = new int[txns.keys().size()];
        this.lastForeignRead = new int[txns.keys().size()];
        Arrays.fill(saw, NONE);
        Arrays.fill(updaterOf, NONE);
        Arrays.fill(lastOnKey, NONE);
        Arrays.fill(lastForeignRead, NONE);
        for (int transaction = 0; transaction < txns.size(); transaction++) {
            if (txns.ok(transaction)) {
                for (int i = txns.first(transaction); i < txns.end(transaction); i++) {
                    examine(i, transaction);
                }
            }
        }
    }

    /**
     * The write that a read returned, or {@link #INITIAL}, or {@link #NONE}. All operations of a
     * transaction not known to have committed get NONE.
     */
    int saw(int read) {
        return saw[read];
    }

    /** The transaction whose write a read returned; {@link #NONE} if it is no other one's. */
    int source(int read) {
        return saw[read] < 0 ? NONE : writers.owner(saw[read]);
    }

    /**
     * Whether some transaction read an object that it had written, so that it could have missed
     * this.
     */
    boolean afterOwnWrite() {
        return afterOwnWrite;
    }

    private boolean belongsTo(int operation, int transaction) {
        return operation != NONE && writers.owner(operation) == transaction;
    }

    private void examine(int i, int transaction) {
        int key = txns.key(i);
        previousOnKey[i] = belongsTo(lastOnKey[key], transaction) ? lastOnKey[key] : NONE;
        int read = belongsTo(lastForeignRead[key], transaction) ? lastForeignRead[key] : NONE;
        switch (txns.kind(i)) {
            case WRITE, APPEND -> checkLostUpdate(i, read, transaction);
            case READ_LIST -> examineListRead(i, read, transaction);
            case READ, READ_BY_CONDITION -> examineRegisterRead(i, read, transaction);
        }
        lastOnKey[key] = i;
    }

    /** Finds a lost update: two transactions read the same version, and both wrote the next one. */
    private void checkLostUpdate(int write, int read, int transaction) {
        if (read == NONE || txns.notFound(read) || anomalies.has(Phenomenon.LOST_UPDATE)) {
            return;
        }
        int version = saw[read];
        if (version == NONE) {
            return; // what it read never took effect
        }
        int place = version == INITIAL ? txns.key(write) : txns.keys().size() + version;
        int other = updaterOf[place];
        if (other == NONE) {
            updaterOf[place] = transaction;
        } else if (other != transaction) {
            anomalies.add(
                    Phenomenon.LOST_UPDATE,
                    name -> name.apply(1) + " and " + name.apply(2) + " both read "
                            + txns.found(read)
                            + " and then wrote "
                            + txns.keyText(write)
                            + ": the one that came second had not seen the other one's write.",
                    other,
                    transaction);
        }
    }

    private void examineRegisterRead(int i, int read, int transaction) {
        int key = txns.key(i);
        int value = txns.value(i);
        int ownOperation = previousOnKey[i];
        if (value == Transactions.UNKNOWN) {
            return;
        }
        while (ownOperation != NONE && !txns.writes(ownOperation)) {
            ownOperation = previousOnKey[ownOperation];
        }
        afterOwnWrite |= ownOperation != NONE;
        if (ownOperation != NONE && txns.value(ownOperation) == value) {
            return;
        }
        if (value == Transactions.NOTHING) {
            saw[i] = INITIAL;
        } else {
            resolveWriter(i, writers.of(key, value), transaction);
        }
        if (ownOperation != NONE) {
            reportInternal(i, ownOperation, transaction);
        } else if (read != NONE && saw[i] != NONE && saw[read] != saw[i]) {
            reportInternal(i, read, transaction);
        }
        lastForeignRead[key] = i;
    }

    private void examineListRead(int i, int read, int transaction) {
        int length = txns.length(i);
        int end = length;
        for (int ownOperation = previousOnKey[i];
                ownOperation != NONE;
                ownOperation = previousOnKey[ownOperation]) {
            if (txns.kind(ownOperation) == Kind.APPEND) {
                afterOwnWrite = true;
                if (end == 0 || txns.item(i, end - 1) != txns.value(ownOperation)) {
                    reportInternal(i, ownOperation, transaction);
                    end = length;
                    break;
                }
                end--;
            }
        }
        if (!isPrefixOfLongest(i)) {
            return;
        }
        if (end == 0) {
            saw[i] = INITIAL;
        } else {
            resolveWriter(i, writers.of(txns.key(i), txns.item(i, end - 1)), transaction);
        }
        if (read != NONE && saw[read] != saw[i]) {
            reportInternal(i, read, transaction);
        }
        lastForeignRead[txns.key(i)] = i;
    }

    /** Whether a list is the beginning of the longest one. */
    private boolean isPrefixOfLongest(int read) {
        int longest = versions.longest(txns.key(read));
        int place = txns.value(read);
        int other = txns.value(longest);
        for (int i = 0; place != other && i < txns.length(read); i++) {
            if (txns.element(place + i) != txns.element(other + i)) {
                findUnwritten(read, i);
                int at = i;
                if (!showsAborted(read, i)) {
                    anomalies.add(
                            Phenomenon.INCOMPATIBLE_ORDER,
                            name -> disagreement(longest, read, at, name),
                            writers.owner(longest),
                            writers.owner(read));
                }
                return false;
            }
        }
        return true;
    }

    /** Examines the elements that the longest list does not have in these places. */
    private void findUnwritten(int read, int from) {
        for (int i = from; i < txns.length(read) && !anomalies.has(Phenomenon.UNWRITTEN); i++) {
            int element = txns.item(read, i);
            if (writers.of(txns.key(read), element) == LongTable.NONE) {
                VersionChain.unwritten(txns, read, element, writers.owner(read), anomalies);
            }
        }
    }

    /** Whether an element that only this list has was appended by a transaction that aborted. */
    private boolean showsAborted(int read, int at) {
        int element = txns.item(read, at);
        int writer = writers.of(txns.key(read), element);
        if (writer == LongTable.NONE || !txns.failed(writers.owner(writer))) {
            return false;
        }
        VersionChain.abortedRead(txns, writers, read, writer, anomalies);
        return true;
    }

    private String disagreement(int longest, int read, int at, IntFunction<String> name) {
        return Math.max(txns.length(longest), txns.length(read)) > Transactions.SHOWN
                ? "After " + at + " equal elements of " + txns.keyText(read)
                        + ", " + name.apply(1) + " read "
                        + txns.values().text(txns.item(longest, at)) + " and "
                        + name.apply(2) + " read "
                        + txns.values().text(txns.item(read, at)) + "."
                : name.apply(1) + " read " + txns.found(longest) + " and " + name.apply(2)
                        + " read " + txns.found(read)
                        + ", and neither is the beginning of the other.";
    }

    private void reportInternal(int read, int earlier, int transaction) {
        if (txns.notFound(earlier)) {
            anomalies.add(
                    Phenomenon.PHANTOM,
                    name -> name.apply(1) + " did not find " + txns.keyText(read)
                            + " by a condition, and later read " + txns.found(read)
                            + ", without a write of its own in between.",
                    transaction);
            return;
        }
        anomalies.add(
                Phenomenon.INTERNAL,
                name -> txns.writes(earlier)
                        ? name.apply(1) + " read " + txns.found(read) + " after its own "
                                + txns.text(earlier) + "."
                        : name.apply(1) + " read " + txns.found(earlier) + " and later "
                                + txns.found(read) + ", without a write of its own in between.",
                transaction);
    }

    private void resolveWriter(int read, int writer, int transaction) {
        String key = txns.keyText(read);
        if (writer == LongTable.NONE) {
            anomalies.add(
                    Phenomenon.UNWRITTEN,
                    name -> name.apply(1) + " read " + txns.found(read)
                            + ", but no transaction wrote that." + initialHint(read),
                    transaction);
            return;
        }
        int other = writers.owner(writer);
        if (other == transaction) {
            if (writer > read) {
                anomalies.add(
                        Phenomenon.FUTURE_READ,
                        name -> name.apply(1) + " read " + txns.found(read) + " before its own "
                                + txns.text(writer) + ".",
                        transaction);
            }
            return;
        }
        boolean halfDone = writers.overwritten(writer) && !showsLater(read, writer);
        if (txns.beganAfter(other, transaction) && (txns.failed(other) || halfDone)) {
            anomalies.addDoubtful(
                    txns.failed(other) ? Phenomenon.ABORTED_READ : Phenomenon.INTERMEDIATE_READ,
                    name -> name.apply(2) + " read " + txns.found(read) + " and ended before "
                            + name.apply(1) + " began, which wrote that and "
                            + (txns.failed(other) ? "aborted." : "then changed " + key + " again.")
                            + initialHint(read),
                    other,
                    transaction);
        } else if (txns.failed(other)) {
            anomalies.add(
                    Phenomenon.ABORTED_READ,
                    name -> name.apply(2) + " read " + txns.found(read) + ", which " + name.apply(1)
                            + " had written, but " + name.apply(1) + " aborted.",
                    other,
                    transaction);
        } else if (halfDone) {
            anomalies.add(
                    Phenomenon.INTERMEDIATE_READ,
                    name -> name.apply(2) + " read " + txns.found(read) + ", but " + name.apply(1)
                            + " changed " + key + " again after that: " + name.apply(2) + " saw "
                            + name.apply(1) + "'s work half done.",
                    other,
                    transaction);
        }
        saw[read] = txns.failed(other) ? NONE : writer;
    }

    private String initialHint(int read) {
        return txns.initialHint(txns.key(read), txns.kind(read) == Kind.READ_LIST);
    }

    /** Whether a list also shows what its last element's transaction appended after that. */
    private boolean showsLater(int read, int writer) {
        for (int i = 0; txns.kind(read) == Kind.READ_LIST && i < txns.length(read); i++) {
            int shown = writers.of(txns.key(read), txns.item(read, i));
            if (shown > writer && writers.owner(shown) == writers.owner(writer)) {
                return true;
            }
        }
        return false;
    }

    /** A receiver of reads by transactions that had seen another writer of the same key. */
    interface Sink {
        void read(int seen, int reader, int read);
    }
}

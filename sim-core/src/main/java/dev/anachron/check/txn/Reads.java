package dev.anachron.check.txn;

import dev.anachron.check.LongTable;
import dev.anachron.check.txn.Transactions.Kind;

import java.util.Arrays;
import java.util.function.IntFunction;

/** The version that each read returned, and anomalies of single reads. */
final class Reads {
    /** The read returned nothing of another transaction. */
    static final int NONE = -1;
    /** The read returned the initial value. */
    static final int INITIAL = -2;

    private final Transactions on;
    private final Writers writers;
    private final Versions versions;
    private final Anomalies anomalies;
    /** By operation, the write of the version that it read. */
    private final int[] saw;

    /** By key, the last operation of the transaction on it, and the transaction. */
    private final int[] last;
    /** By key, the transaction's last read of another one's version. */
    private final int[] outer;
    /** By operation, the previous one on the same key in the same transaction. */
    private final int[] before;

    /** By version that was read, the transaction that wrote the next one; first the initial versions by key. */
    private final int[] updates;

    private boolean afterOwnWrite;

    Reads(Transactions on, Writers writers, Versions versions, Anomalies anomalies) {
        this.on = on;
        this.writers = writers;
        this.versions = versions;
        this.anomalies = anomalies;
        this.saw = new int[on.operations()];
        this.before = new int[on.operations()];
        this.updates = new int[on.keys().size() + on.operations()];
        this.last = new int[on.keys().size()];
        this.outer = new int[on.keys().size()];
        Arrays.fill(saw, NONE);
        Arrays.fill(updates, NONE);
        Arrays.fill(last, NONE);
        Arrays.fill(outer, NONE);
        for (int transaction = 0; transaction < on.size(); transaction++) {
            if (on.ok(transaction)) {
                for (int i = on.first(transaction); i < on.end(transaction); i++) {
                    look(i, transaction);
                }
            }
        }
    }

    /** The operation that wrote the version of a read; or {@link #INITIAL}; or {@link #NONE}, as for all operations of a transaction that is not known to have committed. */
    int saw(int read) {
        return saw[read];
    }

    /** The transaction whose write a read returned; {@link #NONE} if it is no other one's. */
    int source(int read) {
        return saw[read] < 0 ? NONE : writers.owner(saw[read]);
    }

    /** Whether some transaction read an object that it had written, so that it could have missed this. */
    boolean afterOwnWrite() {
        return afterOwnWrite;
    }

    private boolean own(int operation, int transaction) {
        return operation != NONE && writers.owner(operation) == transaction;
    }

    private void look(int i, int transaction) {
        int key = on.key(i);
        before[i] = own(last[key], transaction) ? last[key] : NONE;
        int read = own(outer[key], transaction) ? outer[key] : NONE;
        switch (on.kind(i)) {
            case WRITE, APPEND -> updated(i, read, transaction);
            case READ_LIST -> list(i, read, transaction);
            case READ, READ_BY_CONDITION -> register(i, read, transaction);
        }
        last[key] = i;
    }

    /** Finds a lost update: two transactions read the same version, and both wrote the next one. */
    private void updated(int write, int read, int transaction) {
        if (read == NONE || on.notFound(read) || anomalies.has(Phenomenon.LOST_UPDATE)) {
            return;
        }
        int version = saw[read];
        if (version == NONE) {
            return; // what it read never took effect
        }
        int place = version == INITIAL ? on.key(write) : on.keys().size() + version;
        int other = updates[place];
        if (other == NONE) {
            updates[place] = transaction;
        } else if (other != transaction) {
            anomalies.add(
                    Phenomenon.LOST_UPDATE,
                    name -> name.apply(1) + " and " + name.apply(2) + " both read " + on.found(read)
                            + " and then wrote "
                            + on.keyText(write)
                            + ": the one that came second had not seen the other one's write.",
                    other,
                    transaction);
        }
    }

    private void register(int i, int read, int transaction) {
        int key = on.key(i);
        int value = on.value(i);
        int own = before[i];
        if (value == Transactions.UNKNOWN) {
            return;
        }
        while (own != NONE && !on.writes(own)) {
            own = before[own];
        }
        afterOwnWrite |= own != NONE;
        if (own != NONE && on.value(own) == value) {
            return;
        }
        if (value == Transactions.NOTHING) {
            saw[i] = INITIAL;
        } else {
            from(i, writers.of(key, value), transaction);
        }
        if (own != NONE) {
            internal(i, own, transaction);
        } else if (read != NONE && saw[i] != NONE && saw[read] != saw[i]) {
            internal(i, read, transaction);
        }
        outer[key] = i;
    }

    private void list(int i, int read, int transaction) {
        int length = on.length(i);
        int end = length;
        for (int own = before[i]; own != NONE; own = before[own]) {
            if (on.kind(own) == Kind.APPEND) {
                afterOwnWrite = true;
                if (end == 0 || on.item(i, end - 1) != on.value(own)) {
                    internal(i, own, transaction);
                    end = length;
                    break;
                }
                end--;
            }
        }
        if (!follows(i)) {
            return;
        }
        if (end == 0) {
            saw[i] = INITIAL;
        } else {
            from(i, writers.of(on.key(i), on.item(i, end - 1)), transaction);
        }
        if (read != NONE && saw[read] != saw[i]) {
            internal(i, read, transaction);
        }
        outer[on.key(i)] = i;
    }

    /** Whether a list is the beginning of the longest one. */
    private boolean follows(int read) {
        int longest = versions.longest(on.key(read));
        int place = on.value(read);
        int other = on.value(longest);
        for (int i = 0; place != other && i < on.length(read); i++) {
            if (on.element(place + i) != on.element(other + i)) {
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
        for (int i = from; i < on.length(read) && !anomalies.has(Phenomenon.UNWRITTEN); i++) {
            int element = on.item(read, i);
            if (writers.of(on.key(read), element) == LongTable.NONE) {
                Versions.unwritten(on, read, element, writers.owner(read), anomalies);
            }
        }
    }

    /** Whether an element that only this list has was appended by a transaction that aborted. */
    private boolean showsAborted(int read, int at) {
        int element = on.item(read, at);
        int writer = writers.of(on.key(read), element);
        if (writer == LongTable.NONE || !on.failed(writers.owner(writer))) {
            return false;
        }
        Versions.abortedRead(on, writers, read, writer, anomalies);
        return true;
    }

    private String disagreement(int longest, int read, int at, IntFunction<String> name) {
        return Math.max(on.length(longest), on.length(read)) > Transactions.SHOWN
                ? "After " + at + " equal elements of " + on.keyText(read)
                        + ", " + name.apply(1) + " read "
                        + on.values().text(on.item(longest, at)) + " and "
                        + name.apply(2) + " read "
                        + on.values().text(on.item(read, at)) + "."
                : name.apply(1) + " read " + on.found(longest) + " and " + name.apply(2) + " read "
                        + on.found(read) + ", and neither is the beginning of the other.";
    }

    private void internal(int read, int earlier, int transaction) {
        if (on.notFound(earlier)) {
            anomalies.add(
                    Phenomenon.PHANTOM,
                    name -> name.apply(1) + " did not find " + on.keyText(read)
                            + " by a condition, and later read " + on.found(read)
                            + ", without a write of its own in between.",
                    transaction);
            return;
        }
        anomalies.add(
                Phenomenon.INTERNAL,
                name -> on.writes(earlier)
                        ? name.apply(1) + " read " + on.found(read) + " after its own "
                                + on.text(earlier) + "."
                        : name.apply(1) + " read " + on.found(earlier) + " and later "
                                + on.found(read) + ", without a write of its own in between.",
                transaction);
    }

    private void from(int read, int writer, int transaction) {
        String key = on.keyText(read);
        if (writer == LongTable.NONE) {
            anomalies.add(
                    Phenomenon.UNWRITTEN,
                    name -> name.apply(1) + " read " + on.found(read)
                            + ", but no transaction wrote that." + initialHint(read),
                    transaction);
            return;
        }
        int other = writers.owner(writer);
        if (other == transaction) {
            if (writer > read) {
                anomalies.add(
                        Phenomenon.FUTURE_READ,
                        name -> name.apply(1) + " read " + on.found(read) + " before its own "
                                + on.text(writer) + ".",
                        transaction);
            }
            return;
        }
        boolean halfDone = writers.overwritten(writer) && !showsLater(read, writer);
        if (on.beganAfter(other, transaction) && (on.failed(other) || halfDone)) {
            anomalies.addDoubtful(
                    on.failed(other) ? Phenomenon.ABORTED_READ : Phenomenon.INTERMEDIATE_READ,
                    name -> name.apply(2) + " read " + on.found(read) + " and ended before "
                            + name.apply(1) + " began, which wrote that and "
                            + (on.failed(other) ? "aborted." : "then changed " + key + " again.")
                            + initialHint(read),
                    other,
                    transaction);
        } else if (on.failed(other)) {
            anomalies.add(
                    Phenomenon.ABORTED_READ,
                    name -> name.apply(2) + " read " + on.found(read) + ", which " + name.apply(1)
                            + " had written, but " + name.apply(1) + " aborted.",
                    other,
                    transaction);
        } else if (halfDone) {
            anomalies.add(
                    Phenomenon.INTERMEDIATE_READ,
                    name -> name.apply(2) + " read " + on.found(read) + ", but " + name.apply(1)
                            + " changed " + key + " again after that: " + name.apply(2) + " saw "
                            + name.apply(1) + "'s work half done.",
                    other,
                    transaction);
        }
        saw[read] = on.failed(other) ? NONE : writer;
    }

    private String initialHint(int read) {
        return on.initialHint(on.key(read), on.kind(read) == Kind.READ_LIST);
    }

    /** Whether a list also shows what its last element's transaction appended after that. */
    private boolean showsLater(int read, int writer) {
        for (int i = 0; on.kind(read) == Kind.READ_LIST && i < on.length(read); i++) {
            int shown = writers.of(on.key(read), on.item(read, i));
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

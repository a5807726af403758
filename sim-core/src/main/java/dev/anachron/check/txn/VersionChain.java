package dev.anachron.check.txn;

import dev.anachron.check.LongTable;
import dev.anachron.check.txn.Transactions.Kind;

import java.util.Arrays;
import java.util.Comparator;

/**
 * Orders the versions of each key as far as reads show it, and reports the anomalies found in
 * lists. All versions lie in one array, the <i>chain</i>, key by key. The longest read of a list
 * shows the order of its elements, and those never read follow. Of a register only the initial
 * version is certain. Versions whose order is not known come last: they are <i>loose</i>.
 */
final class VersionChain {
    static final int NONE = LongTable.NONE;

    private final Transactions txns;
    private final ValueWriters writers;
    /** By key, the place at which its versions begin. */
    private final int[] begin;
    /** By key, the place at which its loose versions begin. */
    private final int[] loose;
    /** The operations that wrote the versions, key by key. */
    private final int[] chain;
    /** By operation, its place in the chain. */
    private final int[] place;

    /** By key, the read of its longest list. */
    private final int[] longest;

    private final boolean allSure;

    private VersionChain(
            Transactions txns,
            ValueWriters writers,
            int[] longest,
            int[] begin,
            int[] loose,
            int[] chain) {
        this.longest = longest;
        this.txns = txns;
        this.writers = writers;
        this.begin = begin;
        this.loose = loose;
        this.chain = chain;
        this.place = new int[txns.operations()];
        Arrays.fill(place, NONE);
        for (int i = 0; i < chain.length; i++) {
            place[chain[i]] = i;
        }
        boolean sure = true;
        for (int key = 0; key < loose.length; key++) {
            sure &= loose[key] == begin[key + 1];
        }
        this.allSure = sure;
    }

    /** Finds the versions of a history, and the anomalies in its lists. */
    static VersionChain of(Transactions txns, ValueWriters writers, Anomalies anomalies) {
        int keys = txns.keys().size();
        int[] longest = longest(txns);
        int[] count = new int[keys + 1];
        boolean[] known = new boolean[txns.operations()];
        for (int key = 0; key < keys; key++) {
            if (longest[key] != NONE) {
                count[key + 1] = markShown(txns, writers, longest[key], known, anomalies);
            }
        }
        int[] shown = Arrays.copyOfRange(count, 1, keys + 1);
        for (int i = 0; i < known.length; i++) {
            if (isLoose(txns, writers, i, known)) {
                count[txns.key(i) + 1]++;
            }
        }
        for (int key = 0; key < keys; key++) {
            count[key + 1] += count[key];
        }
        int[] chain = new int[count[keys]];
        int[] next = Arrays.copyOf(count, keys);
        for (int key = 0; key < keys; key++) {
            if (longest[key] != NONE) {
                place(txns, writers, longest[key], known, chain, next);
            }
        }
        for (int i = 0; i < known.length; i++) {
            if (isLoose(txns, writers, i, known)) {
                chain[next[txns.key(i)]++] = i;
            }
        }
        int[] loose = new int[keys];
        for (int key = 0; key < keys; key++) {
            loose[key] = count[key] + shown[key];
            if (loose[key] == count[key + 1] - 1) {
                loose[key]++; // a single one comes last
            }
        }
        if (txns.growing()) {
            for (int key = 0; key < keys; key++) {
                sortByValue(txns, chain, count[key], count[key + 1]);
                loose[key] = count[key + 1];
            }
        }
        VersionChain versions = new VersionChain(txns, writers, longest, count, loose, chain);
        for (int key = 0; txns.hinted() && key < keys; key++) {
            versions.findLostAppend(key, count[key] + shown[key], anomalies);
        }
        return versions;
    }

    /**
     * A list that lacks an item with an earlier version than its last one was not built on that
     * version. The answers alone would also fit a stale read, but the store has told both clients
     * otherwise.
     *
     * @param unseen the place of the first version that no list shows
     */
    private void findLostAppend(int key, int unseen, Anomalies anomalies) {
        for (int at = unseen; unseen > begin[key] && at < end(key); at++) {
            int last = chain[unseen - 1];
            int lost = chain[at];
            if (txns.kind(lost) == Kind.APPEND
                    && txns.ok(writers.owner(lost))
                    && txns.values().number(txns.value(lost))
                            < txns.values().number(txns.value(last))) {
                anomalies.add(
                        Phenomenon.LOST_UPDATE,
                        name -> name.apply(1) + " appended " + txns.valueText(lost)
                                + " to "
                                + txns.keyName(key)
                                + " and committed. By the store's versions " + name.apply(2)
                                + " appended "
                                + txns.valueText(last)
                                + " later, but " + name.apply(3) + " read the list with "
                                + name.apply(2) + "'s item and without " + name.apply(1) + "'s.",
                        writers.owner(lost),
                        writers.owner(last),
                        writers.owner(longest[key]));
                return;
            }
        }
    }

    /** Sorts versions by the numbers that were written. */
    private static void sortByValue(Transactions txns, int[] chain, int from, int to) {
        int[] sorted = Arrays.stream(chain, from, to)
                .boxed()
                .sorted(Comparator.comparingLong(write -> txns.values().number(txns.value(write))))
                .mapToInt(write -> write)
                .toArray();
        System.arraycopy(sorted, 0, chain, from, sorted.length);
    }

    private static boolean isLoose(
            Transactions txns, ValueWriters writers, int operation, boolean[] known) {
        return txns.writes(operation)
                && !known[operation]
                && writers.committed(writers.owner(operation))
                && (txns.kind(operation) == Kind.APPEND || !writers.overwritten(operation));
    }

    /** By key, the read of its longest list. */
    static int[] longest(Transactions txns) {
        int[] longest = new int[txns.keys().size()];
        Arrays.fill(longest, NONE);
        for (int transaction = 0; transaction < txns.size(); transaction++) {
            for (int i = txns.first(transaction);
                    txns.ok(transaction) && i < txns.end(transaction);
                    i++) {
                if (txns.kind(i) == Kind.READ_LIST) {
                    int other = longest[txns.key(i)];
                    if (other == NONE || txns.length(i) > txns.length(other)) {
                        longest[txns.key(i)] = i;
                    }
                }
            }
        }
        return longest;
    }

    /** Marks the versions that a list shows, and counts them. */
    private static int markShown(
            Transactions txns,
            ValueWriters writers,
            int read,
            boolean[] known,
            Anomalies anomalies) {
        int key = txns.key(read);
        int reader = writers.owner(read);
        int count = 0;
        int aborted = NONE;
        int last = NONE;
        for (int i = 0; i < txns.length(read); i++) {
            int value = txns.item(read, i);
            int writer = writers.of(key, value);
            if (writer == NONE) {
                unwritten(txns, read, value, reader, anomalies);
            } else if (txns.failed(writers.owner(writer))) {
                // No append can have built on that of a transaction which had not begun.
                aborted = txns.beganAfter(writers.owner(writer), reader) ? aborted : writer;
                abortedRead(txns, writers, read, writer, anomalies);
            } else if (known[writer]) {
                anomalies.add(
                        Phenomenon.DUPLICATE_ELEMENTS,
                        name -> name.apply(1) + " read " + txns.values().text(value) + " twice in "
                                + txns.keyName(key) + "; it was appended once.",
                        reader);
            } else {
                known[writer] = true;
                writers.commit(writers.owner(writer));
                count++;
                int before = last;
                int dirty = aborted;
                if (last > writer && writers.owner(last) == writers.owner(writer)) {
                    anomalies.add(
                            Phenomenon.INCOMPATIBLE_ORDER,
                            name -> name.apply(2) + " read " + txns.valueText(before)
                                    + " before "
                                    + txns.values().text(value) + " in "
                                    + txns.keyName(key)
                                    + ", but " + name.apply(1)
                                    + " appended them in the other order.",
                            writers.owner(writer),
                            reader);
                }
                last = writer;
                if (aborted != NONE
                        && !txns.beganAfter(writers.owner(aborted), writers.owner(writer))) {
                    anomalies.add(
                            Phenomenon.DIRTY_UPDATE,
                            name -> name.apply(2) + " appended " + txns.values().text(value)
                                    + " to "
                                    + txns.keyName(key)
                                    + " after " + txns.valueText(dirty)
                                    + ", which " + name.apply(1) + " had appended, but "
                                    + name.apply(1) + " aborted.",
                            writers.owner(aborted),
                            writers.owner(writer),
                            reader);
                }
            }
        }
        return count;
    }

    /** Notes an element of a list that an aborted transaction appended. */
    static void abortedRead(
            Transactions txns, ValueWriters writers, int read, int append, Anomalies anomalies) {
        if (txns.beganAfter(writers.owner(append), writers.owner(read))) {
            anomalies.addDoubtful(
                    Phenomenon.ABORTED_READ,
                    name -> name.apply(2) + " read " + txns.valueText(append) + " in "
                            + txns.keyText(read) + " and ended before " + name.apply(1)
                            + " began, which appended that and aborted."
                            + txns.initialHint(txns.key(read), true),
                    writers.owner(append),
                    writers.owner(read));
            return;
        }
        anomalies.add(
                Phenomenon.ABORTED_READ,
                name -> name.apply(2) + " read " + txns.valueText(append) + " in "
                        + txns.keyText(read) + ", which " + name.apply(1)
                        + " had appended, but " + name.apply(1) + " aborted.",
                writers.owner(append),
                writers.owner(read));
    }

    /** Notes an element of a list that no transaction appended. */
    static void unwritten(
            Transactions txns, int read, int element, int reader, Anomalies anomalies) {
        anomalies.add(
                Phenomenon.UNWRITTEN,
                name -> name.apply(1) + " read " + txns.values().text(element) + " in "
                        + txns.keyText(read) + ", which no transaction appended.",
                reader);
    }

    private static void place(
            Transactions txns,
            ValueWriters writers,
            int read,
            boolean[] known,
            int[] chain,
            int[] next) {
        int key = txns.key(read);
        int from = next[key];
        for (int i = 0; i < txns.length(read); i++) {
            int writer = writers.of(key, txns.item(read, i));
            if (writer != NONE && known[writer]) {
                known[writer] = false; // an element that is there twice counts once
                chain[next[key]++] = writer;
            }
        }
        for (int i = from; i < next[key]; i++) {
            known[chain[i]] = true;
        }
    }

    /**
     * A copy of the versions with another order of the loose ones, which are certain from then on.
     */
    VersionChain arranged(int[] order) {
        return new VersionChain(
                txns, writers, longest, begin, Arrays.copyOfRange(begin, 1, begin.length), order);
    }

    /** A copy of the versions with the loose ones in the order of their numbers. */
    VersionChain hinted() {
        int[] order = chain.clone();
        for (int key = 0; key < keys(); key++) {
            sortByValue(txns, order, Math.min(loose[key], end(key)), end(key));
        }
        return arranged(order);
    }

    /** Whether the order of all versions is known. */
    boolean allSure() {
        return allSure;
    }

    int[] chain() {
        return chain;
    }

    int keys() {
        return loose.length;
    }

    int begin(int key) {
        return begin[key];
    }

    int loose(int key) {
        return loose[key];
    }

    int end(int key) {
        return begin[key + 1];
    }

    int longest(int key) {
        return longest[key];
    }

    int writer(int place) {
        return chain[place];
    }

    /** The transaction that wrote the version at a place. */
    int owner(int place) {
        return writers.owner(chain[place]);
    }

    /** The place of the version that an operation wrote; {@link #NONE} if it made none. */
    int place(int write) {
        return place[write];
    }
}

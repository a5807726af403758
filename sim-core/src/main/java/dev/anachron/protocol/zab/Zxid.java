package dev.anachron.protocol.zab;

import java.util.Comparator;

/**
 * A transaction's identifier: its epoch, and its number among those of that epoch, from 1 (section
 * III; ZooKeeper packs both into 64 bits). Its order is the order of all transactions.
 */
record Zxid(long epoch, long counter) implements Comparable<Zxid> {
    /** Before every transaction. */
    static final Zxid NONE = new Zxid(0, 0);

    private static final Comparator<Zxid> ORDER =
            Comparator.comparingLong(Zxid::epoch).thenComparingLong(Zxid::counter);

    @Override
    public int compareTo(Zxid other) {
        return ORDER.compare(this, other);
    }

    boolean isAfter(Zxid other) {
        return compareTo(other) > 0;
    }

    /** {@code 8:1} is the first transaction of epoch 8. */
    @Override
    public String toString() {
        return epoch + ":" + counter;
    }
}

package dev.anachron.check.linearizability;

import dev.anachron.base.SimTime;

import java.util.Arrays;

/**
 * Stores the clusters of one register for {@link ZoneWalk}, and finds a cluster by its value. A
 * cluster is the write of a value and the reads that return it. The fields are arrays indexed by
 * the cluster's number, since there may be millions.
 */
final class ZoneClusters {
    static final int NONE = -1;

    /** The cluster of the initial value. */
    static final int INITIAL = 0;

    private static final int FIRST_SIZE = 16;
    /** Values that differ only in this number of low bits are neighbours in the table. */
    private static final int NEAR_BITS = 4;

    private static final int NEAR_MASK = (1 << NEAR_BITS) - 1;
    private static final long MIX = 0x9E3779B97F4A7C15L;

    /** The entry of the value's write; {@link #NONE} until it is called. */
    int[] writer = new int[FIRST_SIZE];
    /**
     * The earliest return of a cluster's operations. Any operation that is called later comes after
     * the write.
     */
    long[] firstReturn = new long[FIRST_SIZE];
    /**
     * The latest call among its write and the reads that have returned. Whatever returned earlier
     * comes before the write.
     */
    long[] lastCall = new long[FIRST_SIZE];
    /** The next cluster in the order of {@link #firstReturn}. */
    int[] next = new int[FIRST_SIZE];
    /** The last cluster in that order that is known to come before this one. */
    int[] passed = new int[FIRST_SIZE];
    /**
     * The cluster that was found to come after this one. No operation of this one may be called
     * after the first return of that one.
     */
    int[] passedBy = new int[FIRST_SIZE];

    private long[] content = new long[FIRST_SIZE];
    /**
     * A hash table from values to the numbers of clusters, plus one; open addressing, at most half
     * full.
     */
    private int[] table = new int[2 * FIRST_SIZE];
    /** The size of the used part of the table, minus one. */
    private int mask;

    private int size;

    /**
     * Removes all clusters but that of the initial value.
     *
     * @param expected the number of clusters, unless a value is read that was never written
     */
    void clear(int expected) {
        size = 0;
        if (expected > writer.length) {
            grow(expected);
        }
        int wanted = Integer.highestOneBit(Math.max(FIRST_SIZE, expected) - 1) << 2;
        if (wanted > table.length) {
            table = new int[wanted];
        } else {
            Arrays.fill(table, 0, wanted, 0);
        }
        mask = wanted - 1;
        of(Entries.NOTHING, NONE);
        firstReturn[INITIAL] = Long.MIN_VALUE;
    }

    /**
     * The cluster of a value.
     *
     * @param likely the cluster to check first
     */
    int of(long value, int likely) {
        return likely != NONE && content[likely] == value ? likely : find(value);
    }

    /** The value of a cluster. */
    long content(int cluster) {
        return content[cluster];
    }

    private int find(long value) {
        int slot = hash(value) & mask;
        while (table[slot] != 0) {
            int cluster = table[slot] - 1;
            if (content[cluster] == value) {
                return cluster;
            }
            slot = (slot + 1) & mask;
        }
        int added = addCluster();
        content[added] = value;
        table[slot] = added + 1;
        if (2 * size > mask) {
            growTable();
        }
        return added;
    }

    private static int hash(long value) {
        long mixed = (value >>> NEAR_BITS) * MIX;
        return ((int) (mixed >>> 32) & ~NEAR_MASK) | ((int) value & NEAR_MASK);
    }

    private void growTable() {
        table = new int[2 * (mask + 1)];
        mask = table.length - 1;
        for (int cluster = 0; cluster < size; cluster++) {
            int slot = hash(content[cluster]) & mask;
            while (table[slot] != 0) {
                slot = (slot + 1) & mask;
            }
            table[slot] = cluster + 1;
        }
    }

    private int addCluster() {
        if (size == writer.length) {
            grow(size + (size >>> 1));
        }
        writer[size] = NONE;
        firstReturn[size] = SimTime.NEVER;
        lastCall[size] = Long.MIN_VALUE;
        next[size] = NONE;
        passed[size] = size;
        passedBy[size] = NONE;
        return size++;
    }

    private void grow(int to) {
        writer = Arrays.copyOf(writer, to);
        firstReturn = Arrays.copyOf(firstReturn, to);
        lastCall = Arrays.copyOf(lastCall, to);
        next = Arrays.copyOf(next, to);
        passed = Arrays.copyOf(passed, to);
        passedBy = Arrays.copyOf(passedBy, to);
        content = Arrays.copyOf(content, to);
    }
}

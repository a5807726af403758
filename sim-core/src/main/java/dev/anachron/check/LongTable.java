package dev.anachron.check;

/**
 * A hash table from keys to numbers, with open addressing. The table cannot be iterated, so its
 * order has no effect.
 */
public final class LongTable {
    /** The number of a key that is not there. */
    public static final int NONE = -1;

    private static final long MIX = 0x9E3779B97F4A7C15L;

    private long[] keys = new long[64];
    /** The numbers plus one; 0 is an empty place. */
    private int[] numbers = new int[64];

    private int size;

    /** The number of a key, or {@link #NONE}. */
    public int get(long key) {
        return numbers[place(key)] - 1;
    }

    /** Gives a key this number, from 0. */
    public void put(long key, int number) {
        int place = place(key);
        if (numbers[place] == 0) {
            size++;
        }
        keys[place] = key;
        numbers[place] = number + 1;
        if (2 * size > keys.length) {
            grow();
        }
    }

    public int size() {
        return size;
    }

    private int place(long key) {
        int mask = keys.length - 1;
        int place = (int) ((key * MIX) >>> 32) & mask;
        while (numbers[place] != 0 && keys[place] != key) {
            place = (place + 1) & mask;
        }
        return place;
    }

    private void grow() {
        long[] oldKeys = keys;
        int[] oldNumbers = numbers;
        keys = new long[2 * oldKeys.length];
        numbers = new int[keys.length];
        for (int i = 0; i < oldKeys.length; i++) {
            if (oldNumbers[i] != 0) {
                int place = place(oldKeys[i]);
                keys[place] = oldKeys[i];
                numbers[place] = oldNumbers[i];
            }
        }
    }
}

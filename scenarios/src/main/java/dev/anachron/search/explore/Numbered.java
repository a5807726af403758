package dev.anachron.search.explore;

import org.jspecify.annotations.Nullable;

/** A table of objects by number, with open addressing. It is searched, and never iterated over. */
final class Numbered<T> {
    private int[] numbers = new int[4];
    private @Nullable Object[] things = new Object[4];
    private int size;

    /** The object with this number; null for none. */
    @SuppressWarnings("unchecked")
    @Nullable
    T get(int number) {
        return (T) things[slotOf(number)];
    }

    void put(int number, T thing) {
        if (2 * ++size > things.length) {
            grow();
        }
        int slot = slotOf(number);
        numbers[slot] = number;
        things[slot] = thing;
    }

    private int slotOf(int number) {
        int mask = things.length - 1;
        int slot = ((number * 0x9e3779b9) >>> 7) & mask;
        while (things[slot] != null && numbers[slot] != number) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void grow() {
        int[] oldNumbers = numbers;
        @Nullable Object[] old = things;
        numbers = new int[2 * old.length];
        things = new Object[2 * old.length];
        for (int i = 0; i < old.length; i++) {
            if (old[i] != null) {
                int slot = slotOf(oldNumbers[i]);
                numbers[slot] = oldNumbers[i];
                things[slot] = old[i];
            }
        }
    }
}

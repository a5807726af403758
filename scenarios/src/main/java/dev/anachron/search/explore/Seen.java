package dev.anachron.search.explore;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * All states found, each with its hash and the step that led to it (hash compaction: Wolper and
 * Leroy, 1993). Among a million states, the probability that two have the same hash, so that one of
 * them is missed, is one in 37 million.
 */
final class Seen {
    private static final int FIRST_CAPACITY = 1 << 12;

    // By slot, with open addressing; the hash 0 marks a free slot
    private long[] codes = new long[FIRST_CAPACITY];
    private int[] numbers = new int[FIRST_CAPACITY];

    // By number
    private int[] parents = new int[FIRST_CAPACITY];
    private int[] choices = new int[FIRST_CAPACITY];
    private int[] depths = new int[FIRST_CAPACITY];
    private int size;

    int size() {
        return size;
    }

    /**
     * Adds a state; returns its number, or -1 if it is already known.
     *
     * @param parent the previous state, or -1
     * @param choice the index of the step that led from there to this state
     * @param revisit whether a known state counts as new if fewer steps led to it
     */
    int reach(long code, int parent, int choice, boolean revisit) {
        int depth = parent < 0 ? 0 : depths[parent] + 1;
        int slot = slotOf(code);
        int number = numbers[slot];
        if (codes[slot] == 0) {
            number = add(code, slot);
        } else if (!revisit || depth >= depths[number]) {
            return -1;
        }
        parents[number] = parent;
        choices[number] = choice;
        depths[number] = depth;
        return number;
    }

    int depth(int number) {
        return depths[number];
    }

    /** The indexes of the steps from the first state to this one. */
    List<Integer> wayTo(int number) {
        Deque<Integer> way = new ArrayDeque<>();
        for (int at = number; parents[at] >= 0; at = parents[at]) {
            way.push(choices[at]);
        }
        return List.copyOf(way);
    }

    private int add(long code, int slot) {
        codes[slot] = code;
        numbers[slot] = size;
        if (size == parents.length) {
            parents = Arrays.copyOf(parents, 2 * size);
            choices = Arrays.copyOf(choices, 2 * size);
            depths = Arrays.copyOf(depths, 2 * size);
        }
        if (2 * ++size > codes.length) {
            grow();
        }
        return size - 1;
    }

    private int slotOf(long code) {
        int mask = codes.length - 1;
        int slot = (int) code & mask;
        while (codes[slot] != 0 && codes[slot] != code) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void grow() {
        long[] oldCodes = codes;
        int[] oldNumbers = numbers;
        codes = new long[2 * oldCodes.length];
        numbers = new int[2 * oldCodes.length];
        for (int i = 0; i < oldCodes.length; i++) {
            if (oldCodes[i] != 0) {
                int slot = slotOf(oldCodes[i]);
                codes[slot] = oldCodes[i];
                numbers[slot] = oldNumbers[i];
            }
        }
    }
}

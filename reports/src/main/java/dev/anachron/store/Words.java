package dev.anachron.store;

import dev.anachron.base.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the words of a trace in the order of first use: names of parties, types of messages, and
 * constants in descriptions. There are few. A word gets no number if it is too long or if all
 * numbers are used.
 */
final class Words {
    static final int NONE = -1;
    static final int AT_MOST = 1 << 12;
    static final int LENGTH_AT_MOST = 256;

    private static final int SLOTS = 4 * AT_MOST;

    private final List<String> words = new ArrayList<>();
    private final List<NodeId> parties = new ArrayList<>();
    /** A hash table with open addressing. It is searched, and never iterated over. */
    private final @Nullable String[] slots = new String[SLOTS];

    private final int[] numbers = new int[SLOTS];

    /** The number of a word, which is added if necessary; NONE if it gets none. */
    int number(String word) {
        int hash = word.hashCode();
        int slot = (hash ^ hash >>> 16) & (SLOTS - 1);
        String occupant = slots[slot];
        while (occupant != null && !occupant.equals(word)) {
            slot = (slot + 1) & (SLOTS - 1);
            occupant = slots[slot];
        }
        if (occupant == null) {
            return add(word, slot);
        }
        return numbers[slot];
    }

    private int add(String word, int slot) {
        if (words.size() == AT_MOST || word.length() > LENGTH_AT_MOST) {
            return NONE;
        }
        slots[slot] = word;
        numbers[slot] = words.size();
        words.add(word);
        parties.add(new NodeId(word));
        return numbers[slot];
    }

    String word(int number) {
        return words.get(number);
    }

    NodeId party(int number) {
        return parties.get(number);
    }
}

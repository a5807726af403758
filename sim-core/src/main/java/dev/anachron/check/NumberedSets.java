package dev.anachron.check;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Gives each set of items a number, so that the search for an order of operations can use ints as
 * states. Equal sets have one number. A set is stored as one bit per item, so a change neither
 * copies nor hashes the items.
 */
public final class NumberedSets {
    public static final int EMPTY = 0;

    /** The number of a value that is no set. */
    public static final int NO_SET = -1;

    private final Map<Value, Integer> bitByItem = new LinkedHashMap<>();
    private final Map<Members, Integer> numbers = new LinkedHashMap<>();
    private final List<Members> sets = new ArrayList<>();
    private long bytes;

    /** @param marks the exclusive or of the items' marks */
    private record Members(long marks, BitSet bits) {
        @Override
        public int hashCode() {
            return Long.hashCode(marks);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Members members
                    && marks == members.marks
                    && bits.equals(members.bits);
        }
    }

    public NumberedSets() {
        number(new Members(0, new BitSet()));
    }

    /** Whether a command inserts, removes or reads. */
    public static boolean takes(Command command) {
        return command instanceof Command.Read
                || command instanceof Command.Insert
                || command instanceof Command.Remove;
    }

    /**
     * A pseudo-random number for each number. The exclusive or of these identifies a set of numbers
     * (Zobrist hashing).
     */
    public static long mark(long i) {
        long mixed = (i + 1) * 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        return mixed ^ (mixed >>> 27);
    }

    /** The number of a read's answer, or {@link #NO_SET}. */
    public int of(Value answer) {
        if (!(answer instanceof Value.Items set)) {
            return Value.isEmpty(answer) ? EMPTY : NO_SET;
        }
        long marks = 0;
        BitSet bits = new BitSet();
        for (Value item : set.items()) {
            int bit = bit(item);
            bits.set(bit);
            marks ^= mark(bit);
        }
        return number(new Members(marks, bits));
    }

    /** The set after a command that this class {@link #takes}. */
    public int after(int set, Command command) {
        if (command instanceof Command.Insert insert) {
            return changed(set, bit(insert.item()), true);
        }
        return command instanceof Command.Remove remove
                ? changed(set, bit(remove.item()), false)
                : set;
    }

    /** The number of words that a change of this set copies. */
    public int words(int set) {
        return sets.get(set).bits().length() / Long.SIZE;
    }

    /** The memory of all bits. */
    public long bytes() {
        return bytes;
    }

    private int changed(int set, int bit, boolean member) {
        Members before = sets.get(set);
        if (before.bits().get(bit) == member) {
            return set;
        }
        BitSet bits = (BitSet) before.bits().clone();
        bits.set(bit, member);
        return number(new Members(before.marks() ^ mark(bit), bits));
    }

    private int bit(Value item) {
        return bitByItem.computeIfAbsent(item, _ -> bitByItem.size());
    }

    private int number(Members members) {
        Integer known = numbers.putIfAbsent(members, sets.size());
        if (known != null) {
            return known;
        }
        sets.add(members);
        bytes += members.bits().length() / Byte.SIZE;
        return sets.size() - 1;
    }
}

package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.IntList;
import dev.anachron.check.NumberedSets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Represents the states of a set as ints for {@link Effects}, if clients only insert, remove and
 * read. A state is its number in {@link NumberedSets} plus one.
 */
final class SetStates {
    /** The state before the first change. */
    static final int UNWRITTEN = 0;

    private static final int ANY_ANSWER = -2;

    private final NumberedSets sets = new NumberedSets();

    /** By effect, the number of its answer. */
    private final IntList answers = new IntList();

    private long work;

    private SetStates() {}

    /**
     * Null for other objects, and for sets that hold so few of their items at once that bits take
     * more memory.
     */
    static @Nullable SetStates of(List<Call> calls) {
        long changes = 0;
        long reads = 0;
        long itemsRead = 0;
        for (Call call : calls) {
            if (!NumberedSets.takes(call.command())) {
                return null;
            } else if (!call.command().readsOnly()) {
                changes++;
            } else if (call.result() != null) {
                reads++;
                itemsRead += Value.items(call.result()).size();
            }
        }
        return changes > 0 && reads > 0 && changes * reads <= Long.SIZE * itemsRead
                ? new SetStates()
                : null;
    }

    /** Adds the effect with the next number. */
    void add(Command command, @Nullable Value result) {
        answers.add(command.readsOnly() && result != null ? sets.of(result) : ANY_ANSWER);
    }

    /** The state after a change, which is quicker to compute than to remember. */
    int after(int state, Command change) {
        work += sets.words(setNumber(state));
        return sets.after(setNumber(state), change) + 1;
    }

    /** Whether the read with this effect can have got its answer in a state. */
    boolean answers(int state, int effect) {
        int answer = answers.get(effect);
        return answer == ANY_ANSWER || answer == setNumber(state);
    }

    /** The number of words that changes have copied. */
    long work() {
        return work;
    }

    long bytes() {
        return sets.bytes();
    }

    private static int setNumber(int state) {
        return state == UNWRITTEN ? NumberedSets.EMPTY : state - 1;
    }
}

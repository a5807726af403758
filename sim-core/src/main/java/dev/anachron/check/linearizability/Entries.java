package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Operations;
import dev.anachron.check.ProgramOrder;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Packs the reads and writes of a history into one array of longs for {@link ZoneWalk}, since there
 * may be millions. An entry is one operation. The entries of one object are stored together, in the
 * order of their calls.
 */
final class Entries {
    /** The object of an operation that needs no entry. */
    static final int NO_OBJECT = -1;

    /** The content of a register before all writes. */
    static final long NOTHING = Long.MIN_VALUE;

    /**
     * Contents up to this number are codes for values that are not numbers, and for the few numbers
     * that are this low.
     */
    private static final long LAST_CODE = Long.MIN_VALUE + Integer.MAX_VALUE;

    private static final int WRITES = 1;
    private static final int RETURNS = 2;
    /** Flag: neither a read nor a write. */
    private static final int FOREIGN = 4;

    /** Flag: a write that failed. */
    private static final int FAILED = 8;

    private static final int FLAG_BITS = 4;
    /**
     * The longs of an entry: 0 its call, 1 its return, 2 its content, 3 its index in the history
     * above the flag bits.
     */
    private static final int WIDTH = 4;

    private final ProgramOrder order;
    private final long[] fields;
    private final Map<Value, Long> codeByValue = new LinkedHashMap<>();

    /**
     * Stores the operations that matter for their objects.
     *
     * @param operations the operations in the order of their calls
     * @param objectOf by operation, the number of its object, or {@link #NO_OBJECT}
     * @param places by object, where its entries begin; changed while they are stored
     */
    Entries(List<Operation> operations, int[] objectOf, int[] places) {
        this.order = ProgramOrder.of(operations);
        this.fields = new long[WIDTH * operations.size()];
        int place = 0;
        for (Operation operation : operations) {
            if (objectOf[place] != NO_OBJECT) {
                put(places[objectOf[place]]++, operation, place);
            }
            place++;
        }
    }

    /**
     * Whether an operation needs an entry. A read without an answer does not. A failed write does,
     * since a read may have returned its value.
     */
    static boolean counts(Operation operation) {
        return operation.ok()
                || operation.command() instanceof Command.Write
                || (operation.outcome() != Outcome.FAIL
                        && !(operation.command() instanceof Command.Read));
    }

    /** Whether a command is neither a read nor a write. */
    static boolean foreign(Command command) {
        return !(command instanceof Command.Read || command instanceof Command.Write);
    }

    private void put(int entry, Operation operation, int place) {
        boolean writes = operation.command() instanceof Command.Write;
        boolean foreign = foreign(operation.command());
        int at = WIDTH * entry;
        fields[at] = order.called(place);
        fields[at + 1] = order.answered(place);
        fields[at + 2] = foreign ? NOTHING : content(Operations.writtenOrRead(operation));
        fields[at + 3] = (long) place << FLAG_BITS
                | (writes ? WRITES : 0)
                | (operation.ok() ? RETURNS : 0)
                | (foreign ? FOREIGN : 0)
                | (operation.outcome() == Outcome.FAIL ? FAILED : 0);
    }

    private long content(Value value) {
        if (value instanceof Value.Int number && number.number() > LAST_CODE) {
            return number.number();
        }
        return Value.isEmpty(value)
                ? NOTHING
                : codeByValue.computeIfAbsent(value, _ -> NOTHING + 1 + codeByValue.size());
    }

    long called(int entry) {
        return fields[WIDTH * entry];
    }

    long answered(int entry) {
        return fields[WIDTH * entry + 1];
    }

    /** The value that was read or written, as a number; equal values have equal numbers. */
    long content(int entry) {
        return fields[WIDTH * entry + 2];
    }

    boolean writes(int entry) {
        return (fields[WIDTH * entry + 3] & WRITES) != 0;
    }

    /** Whether an entry is known to have taken effect. */
    boolean returns(int entry) {
        return (fields[WIDTH * entry + 3] & RETURNS) != 0;
    }

    /** Whether an entry is neither a read nor a write. */
    boolean foreign(int entry) {
        return (fields[WIDTH * entry + 3] & FOREIGN) != 0;
    }

    /** Whether an entry is a write that failed. */
    boolean failed(int entry) {
        return (fields[WIDTH * entry + 3] & FAILED) != 0;
    }

    /** The operation, with the times of its entry. */
    Operation operation(int entry) {
        return order.moved((int) (fields[WIDTH * entry + 3] >>> FLAG_BITS));
    }
}

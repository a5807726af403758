package dev.anachron.check.order.ambiguous.search;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Effect;
import dev.anachron.check.SingleCopy;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@link ObjectContents} for objects of any type: it numbers whole values, and applies commands to
 * them. Each copy and comparison is charged to the work budget, except the first copy for each
 * change, which the store also had to make.
 */
final class ValueContents implements ObjectContents {
    /** Comparing takes less time than copying and hashing, and no memory. */
    private static final int COMPARISONS_PER_UNIT = 8;

    private final Serialization goal;
    private final Dependencies deps;
    private final boolean unknownSwaps;
    private final WorkBudget work;
    private final BitSet applied = new BitSet();
    private final Map<Value, Integer> numbers = new LinkedHashMap<>();
    private final List<Value> values = new ArrayList<>();

    /**
     * Prepares the contents for one search.
     *
     * @param unknownSwaps whether a conditional change of unknown outcome by another session may
     *     take effect whatever its object holds; otherwise it never takes effect
     */
    ValueContents(Serialization goal, boolean unknownSwaps, WorkBudget work) {
        this.goal = goal;
        this.deps = goal.order().dependencies();
        this.unknownSwaps = unknownSwaps;
        this.work = work;
        number(Value.NIL);
    }

    Value value(int held) {
        return values.get(held);
    }

    /** Whether changes can still lead from these contents to the answer of a read. */
    boolean reaches(int held, int read) {
        if (goal.growth().appends()) {
            work.spend(size(value(held)) / COMPARISONS_PER_UNIT);
        }
        return goal.growth().reaches(value(held), deps.operation(read));
    }

    @Override
    public boolean allows(int held, int operation) {
        Operation next = deps.operation(operation);
        int size = size(value(held));
        Command command = next.command();
        if (next.isRead() && next.ok() && goal.judges(operation)) {
            if (size != size(next.value())) {
                return false;
            }
        } else if (!command.conditional() && !(command.answers() && goal.judges(operation))) {
            return true;
        }
        work.spend(size / COMPARISONS_PER_UNIT);
        return step(value(held), operation) != null;
    }

    @Override
    public int after(int held, int operation) {
        Value after = deps.operation(operation).isRead() ? null : step(value(held), operation);
        if (after == null) {
            return held;
        }
        work.spend(applied.get(operation) ? size(after) : 0);
        applied.set(operation);
        return number(after);
    }

    /** The value after an operation; null if the operation cannot come next. */
    private @Nullable Value step(Value before, int i) {
        Operation next = deps.operation(i);
        if (goal.judges(i)) {
            return SingleCopy.step(
                    deps.kind(deps.object(i)),
                    before,
                    next.command(),
                    next.ok() ? next.value() : null);
        }
        Command command = next.command();
        if (!command.conditional()) {
            return command.appliedTo(before);
        }
        return next.ok() || unknownSwaps ? Effect.of(next) : null;
    }

    /** Four characters take the memory of one item. */
    private static int size(Value value) {
        return value instanceof Value.Text text
                ? text.content().length() / Integer.BYTES
                : Value.items(value).size();
    }

    private int number(Value value) {
        Integer known = numbers.putIfAbsent(value, values.size());
        if (known != null) {
            return known;
        }
        values.add(value);
        return values.size() - 1;
    }
}

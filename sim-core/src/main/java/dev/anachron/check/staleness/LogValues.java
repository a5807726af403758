package dev.anachron.check.staleness;

import static dev.anachron.base.BinarySearch.firstIndex;

import dev.anachron.base.Value;
import dev.anachron.check.Effect;
import dev.anachron.check.ObjectKind;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the commits that a read missed, by replaying one log: it misses those after the last entry
 * that left the value it returned.
 */
final class LogValues {
    private final ObjectKind kind;

    /** The entries that changed the value. */
    private final List<Commit> changes = new ArrayList<>();

    /** By value, the entries that left it, ranked by their places in {@link #changes}. */
    private final Map<Value, Executions> places;

    /** Judges a read of a value that the log never had. */
    private final Function<Operation, Missed> otherwise;

    LogValues(ObjectKind kind, List<Execution> log, Function<Operation, Missed> otherwise) {
        this.kind = kind;
        this.otherwise = otherwise;
        List<Value> values = new ArrayList<>();
        List<Execution> changing = new ArrayList<>();
        Value held = Value.NIL;
        for (Execution entry : log) {
            Value before = Effect.found(held);
            held = entry.command().appliedTo(held);
            if (!Effect.found(held).equals(before)) {
                values.add(Effect.found(held));
                changing.add(entry.ranked(changes.size()));
                changes.add(entry.commit());
            }
        }
        places = Executions.by(entry -> values.get(entry.rank()), changing);
    }

    Missed by(Operation read) {
        boolean empty = kind.shows(Value.NIL, read.value());
        Execution place = Executions.later(
                lastWith(Effect.found(read.value()), read),
                empty ? lastWith(Value.NIL, read) : null);
        if (place == null && !empty) {
            return otherwise.apply(read);
        }
        int from = place == null ? 0 : place.rank() + 1;
        int due = firstIndex(changes, commit -> commit.atNanos() >= read.invokedNanos());
        return Missed.inOrder(changes.subList(Math.min(from, due), due));
    }

    private @Nullable Execution lastWith(Value value, Operation read) {
        return places.getOrDefault(value, Executions.NONE).lastFor(read);
    }
}

package dev.anachron.check.observed;

import dev.anachron.base.Value;
import dev.anachron.check.Effect;
import dev.anachron.history.Operation;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the writes that a read of a register misses: those that began after every write of the
 * read's value had ended, and were acknowledged before the read. Values may repeat.
 */
final class ObservedRegister implements DataType {
    private final Accesses accesses;
    private final Writes acknowledged = new Writes();
    private final Map<Value, Writes> byValue = new LinkedHashMap<>();

    /** By value, the read that returned it first. */
    private final Map<Value, Operation> firstReads = new LinkedHashMap<>();

    ObservedRegister(Accesses accesses) {
        this.accesses = accesses;
        for (Operation write : accesses.changes()) {
            byValue.computeIfAbsent(written(write), _ -> new Writes()).add(write);
            if (write.ok()) {
                acknowledged.add(write);
            }
        }
    }

    private static Value written(Operation write) {
        return Objects.requireNonNull(Effect.of(write));
    }

    @Override
    public @Nullable ObservedRead observe(Operation read) {
        Operation last = null;
        for (Value value : Accesses.values(read)) {
            Operation source = source(value, read);
            if (source == null && !accesses.isInitial(value)) {
                return null;
            }
            last = Writes.lastToEnd(last, source);
            // A transaction may read what is not committed yet, and a client may show its own write
            // early.
            if (source != null
                    && read.returnedNanos() < source.latestEffectNanos()
                    && !accesses.ofTransactions()
                    && !read.client().equals(read.servedBy())) {
                firstReads.merge(
                        value,
                        read,
                        (left, right) ->
                                right.returnedNanos() < left.returnedNanos() ? right : left);
            }
        }
        return acknowledged.missedSince(last, read);
    }

    /**
     * The operation by whose end the value had been written for the last time. Even a write without
     * an answer has taken effect once it is read.
     */
    private @Nullable Operation source(Value value, Operation read) {
        Writes writers = byValue.get(value);
        Operation seen = firstReads.get(value);
        if (writers == null) {
            return null;
        }
        return seen != null && writers.size() == 1 && !accesses.isInitial(value)
                ? seen
                : writers.lastFor(read);
    }

    @Override
    public List<Operation> neverShown(
            Operation read, List<ObservedRead> later, Predicate<Operation> eligible) {
        List<Operation> missed = acknowledged.between(lastWriter(read), read);
        missed.removeIf(eligible.negate());
        Set<Operation> seen = new LinkedHashSet<>();
        for (int i = 0; i < later.size() && !missed.isEmpty(); i++) {
            Operation other = later.get(i).read();
            boolean sameNode = Objects.equals(other.servedBy(), read.servedBy());
            for (Value value : Accesses.values(other)) {
                Operation shown = lastWriter(value, read);
                // A write that the same node got during the read brings nothing back.
                boolean isNew = shown != null
                        && sameNode
                        && shown.ok()
                        && !shown.precedes(read)
                        && Objects.requireNonNull(byValue.get(value)).size() == 1;
                if (shown != null && !isNew && seen.add(shown)) {
                    missed.removeIf(write -> !shown.precedes(write));
                }
            }
        }
        return missed;
    }

    private @Nullable Operation lastWriter(Operation read) {
        Operation last = null;
        for (Value value : Accesses.values(read)) {
            last = Writes.lastToEnd(last, lastWriter(value, read));
        }
        return last;
    }

    private @Nullable Operation lastWriter(Value value, Operation read) {
        Writes writers = byValue.get(value);
        return writers == null ? null : writers.lastFor(read);
    }
}

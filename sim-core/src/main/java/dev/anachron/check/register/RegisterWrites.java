package dev.anachron.check.register;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.words.UnwrittenValue;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a read of one register returned an overwritten or unwritten value. A register is an
 * object that is only read, written and deleted. Every write that may have happened counts, and one
 * of unknown outcome never ends.
 */
final class RegisterWrites {
    private final List<Operation> reads;
    /** Finds the write that began last, of all that ended by some moment. */
    private final Latest endedBy;
    /** Finds the write that ended last, of all that began by some moment. */
    private final Latest begunBy;
    /** By value, finds the write that ended last, of all that began by some moment. */
    private final Map<Value, Latest> writersOf = new LinkedHashMap<>();
    /** The first value that a client asked to write; null if there are no writes. */
    private final @Nullable Value firstWritten;

    /** By value, the first failed write. */
    private final Map<Value, Operation> failedWrites;

    /**
     * The reason why a read is wrong.
     *
     * @param read the read
     * @param overwriting the write that had ended before the read began; null if the value was
     *     never written
     * @param source the write of its value that ended last; null for the initial value, or if there
     *     is none
     * @param failed the first failed write of its value; null for none
     */
    record Breach(
            Operation read,
            @Nullable Operation overwriting,
            @Nullable Operation source,
            @Nullable Operation failed) {
        /** This breach with the times of the operations in the history. */
        Breach in(History history) {
            return new Breach(
                    history.operation(read.id()),
                    overwriting == null ? null : history.operation(overwriting.id()),
                    source == null ? null : history.operation(source.id()),
                    failed == null ? null : history.operation(failed.id()));
        }

        Stream<Operation> operations() {
            return Stream.of(source, overwriting, read).flatMap(Stream::ofNullable);
        }

        String sentence(OperationWords words) {
            long overwrittenNanos =
                    overwriting == null ? read.invokedNanos() : overwriting.returnedNanos();
            String asked =
                    read.text() + " at " + words.moment(read.invokedNanos(), overwrittenNanos);
            if (overwriting == null) {
                return asked + UnwrittenValue.but(read, failed);
            }
            return asked + ", but " + overwriting.client().owner() + "'s "
                    + words.command(overwriting) + " had already been acknowledged at "
                    + words.moment(overwrittenNanos, read.invokedNanos())
                    + (source == null
                            ? "."
                            : ", and it overwrote " + read.value().text() + ".");
        }
    }

    private RegisterWrites(
            List<Operation> reads, List<Operation> writes, Map<Value, Operation> failedWrites) {
        this.reads = reads;
        this.failedWrites = failedWrites;
        this.firstWritten = writes.isEmpty() ? null : value(writes.getFirst());
        this.endedBy = new Latest(
                writes.stream().filter(Operation::ok).toList(),
                Operation::returnedNanos,
                Operation::invokedNanos);
        this.begunBy = new Latest(writes, Operation::invokedNanos, Operation::latestEffectNanos);
        Map<Value, List<Operation>> byValue = new LinkedHashMap<>();
        writes.forEach(write ->
                byValue.computeIfAbsent(value(write), _ -> new ArrayList<>(1)).add(write));
        byValue.forEach((value, all) -> writersOf.put(
                value, new Latest(all, Operation::invokedNanos, Operation::latestEffectNanos)));
    }

    /**
     * Whether an object is only read, written and deleted. Conditional commands without an effect
     * do not count, but even a failed addition shows that the object is no register.
     */
    static boolean is(List<Operation> operations) {
        for (Operation operation : operations) {
            Command command = operation.command();
            if (!(operation.outcome() == Outcome.FAIL && command.conditional())
                    && !(command instanceof Command.Read)
                    && !(command instanceof Command.Write)
                    && !(command instanceof Command.Delete)) {
                return false;
            }
        }
        return true;
    }

    /** The register; null if there are other commands than reads, writes and deletions. */
    static @Nullable RegisterWrites of(List<Operation> operations) {
        if (!is(operations)) {
            return null;
        }
        List<Operation> reads = new ArrayList<>();
        List<Operation> writes = new ArrayList<>();
        Map<Value, Operation> failedWrites = new LinkedHashMap<>();
        for (Operation operation : operations) {
            if (operation.isRead()) {
                if (operation.ok()) {
                    reads.add(operation);
                }
            } else if (operation.outcome() == Outcome.FAIL) {
                failedWrites.putIfAbsent(value(operation), operation);
            } else {
                writes.add(operation);
            }
        }
        return new RegisterWrites(reads, writes, failedWrites);
    }

    /** The reads that returned. */
    List<Operation> reads() {
        return reads;
    }

    /** Whether a write may have taken effect while the read was under way. */
    boolean contended(Operation read) {
        Operation write = begunBy.upTo(read.returnedNanos());
        return write != null && write.latestEffectNanos() >= read.invokedNanos();
    }

    /** Whether another possible answer, nil or the first value written, would have been too old. */
    boolean couldBeStale(Operation read) {
        return endedBy.upTo(read.invokedNanos() - 1) != null
                && (breach(read, Value.NIL) != null
                        || (firstWritten != null && breach(read, firstWritten) != null));
    }

    /** The reason why the read cannot return its value; null if it can. */
    @Nullable
    Breach breach(Operation read) {
        return breach(read, value(read));
    }

    private @Nullable Breach breach(Operation read, Value value) {
        Latest writers = writersOf.get(value);
        Operation source = writers == null ? null : writers.upTo(read.returnedNanos());
        if (source == null && !value.equals(Value.NIL)) {
            return new Breach(read, null, null, failedWrites.get(value));
        }
        Operation ended = endedBy.upTo(read.invokedNanos() - 1);
        boolean current = ended == null
                || (source != null && source.latestEffectNanos() >= ended.invokedNanos());
        return current ? null : new Breach(read, ended, source, null);
    }

    /** The value of an operation; nil counts as the empty text. */
    private static Value value(Operation operation) {
        Value value = operation.isRead()
                ? operation.value()
                : operation.command() instanceof Command.Write write ? write.value() : Value.NIL;
        return Value.isEmpty(value) ? Value.NIL : value;
    }
}

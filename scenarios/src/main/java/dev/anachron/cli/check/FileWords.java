package dev.anachron.cli.check;

import dev.anachron.base.Command;
import dev.anachron.base.CommandWords;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.histories.Format;
import dev.anachron.histories.ObjectType;
import dev.anachron.histories.ReadHistory;
import dev.anachron.histories.RecordedTimes;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Words operations as their history file does. A lock, for example, is checked as a register, but
 * its proofs say "acquire" and "release". With {@code columns}, the file has no times, so a moment
 * is named by its column.
 */
record FileWords(ObjectType type, boolean columns, Map<Integer, RecordedTimes> moved)
        implements OperationWords {
    static FileWords of(ReadHistory read) {
        return new FileWords(read.type(), read.format() == Format.LANES, read.moved());
    }

    /** Returns a copy of a history whose proofs will use the words of its file. */
    static ReadHistory appliedTo(ReadHistory read) {
        History history = read.history();
        return read.with(new History(history.operations(), history.circumstances(), of(read)));
    }

    @Override
    public String command(Operation operation) {
        String term = term(operation);
        return term == null ? CommandWords.owned(operation.command()) : term;
    }

    @Override
    public String withResult(Operation operation) {
        String term = term(operation);
        if (term == null) {
            return operation.textWithoutClient();
        }
        String failure = failure(operation, " → false");
        return failure.isEmpty() ? term : command(operation) + failure;
    }

    @Override
    public String moment(long nanos, long otherNanos) {
        return columns ? moment(nanos) : SimTime.moment(nanos, otherNanos);
    }

    @Override
    public String moment(long nanos) {
        return columns ? "column " + nanos / SimTime.MILLI : SimTime.moment(nanos);
    }

    @Override
    public Operation asRecorded(Operation operation) {
        RecordedTimes times = moved.get(operation.id());
        return times == null
                ? operation
                : operation.at(times.invokedNanos(), times.returnedNanos());
    }

    /** An operation with its result, for pictures. */
    String label(Operation operation) {
        String term = term(operation);
        return term == null
                ? operation.textWithoutClient()
                : term + failure(operation, " (refused)");
    }

    /** The words after an operation that failed or was refused; empty for one that took effect. */
    private static String failure(Operation operation, String refused) {
        if (!operation.ok()) {
            return " (" + operation.outcome().text() + ")";
        }
        return operation.value().equals(Value.of(false)) ? refused : "";
    }

    /** The file's term for an operation; null if the checkers use the same. */
    private @Nullable String term(Operation operation) {
        Command command = operation.command();
        String key = command.key();
        boolean takes = command instanceof Command.PutIfAbsent;
        boolean frees = command instanceof Command.Delete
                || (command instanceof Command.CompareAndSet swap
                        && swap.value().equals(Value.NIL));
        return switch (type) {
            case LOCK -> takes ? "acquire " + key : frees ? "release " + key : null;
            case UNIQUE_IDS -> takes ? "generate → " + key : null;
            default -> null;
        };
    }
}

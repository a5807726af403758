package dev.anachron.check.lock;

import dev.anachron.base.Command;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The writes that clients sent as holders of a lock. */
public final class FencedWrites {
    private FencedWrites() {}

    /** Whether an operation is such a write. */
    public static boolean is(Operation operation) {
        return operation.command() instanceof Command.Write write && write.fenced();
    }

    /** Whether a fact says that a storage accepted such a write. */
    public static boolean isTaken(Noted noted) {
        return noted.fact() instanceof Fact.Apply apply
                && apply.effective()
                && apply.command() instanceof Command.Write write
                && write.fenced();
    }

    static boolean anyTaken(Trace trace) {
        for (Noted noted : trace.events().noted(Fact.Apply.class)) {
            if (isTaken(noted)) {
                return true;
            }
        }
        return false;
    }

    /** The write that the storage accepted. */
    public static Command.Write command(Noted taken) {
        return (Command.Write) Objects.requireNonNull(((Fact.Apply) taken.fact()).command());
    }

    /** The operation of an accepted write; null if the history has none. */
    static @Nullable Operation operation(Noted taken, History history) {
        Command.Write write = command(taken);
        return history.operations().stream()
                .filter(operation -> operation.command().equals(write))
                .filter(operation -> operation.invokedNanos() <= taken.atNanos())
                .findFirst()
                .orElse(null);
    }

    static Evidence evidence(Noted taken, History history) {
        Operation operation = operation(taken, history);
        return new Evidence(
                operation == null ? -1 : operation.id(),
                taken.atNanos(),
                (operation == null ? "" : operation.client() + " ")
                        + command(taken).text() + ", taken by " + taken.node(),
                List.of(taken.node()));
    }
}

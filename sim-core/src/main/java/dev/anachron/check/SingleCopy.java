package dev.anachron.check;

import dev.anachron.base.Command;
import dev.anachron.base.Value;

import org.jspecify.annotations.Nullable;

/**
 * The model of a single copy of any object: a register, a counter, a set, a list, a text, a queue
 * or a lock, with all commands that {@link Command} has. The leases of a lock end by time, which
 * the model does not know, so it only requires that tokens increase.
 */
public final class SingleCopy {
    private SingleCopy() {}

    /**
     * The state after the command. The state before all commands is {@link Value#NIL}.
     *
     * @param result what the client was told; null when it was told nothing
     * @return null when the object in this state could not have answered so
     */
    public static @Nullable Value step(
            ObjectKind kind, Value state, Command command, @Nullable Value result) {
        return switch (command) {
            case Command.Read _ -> result == null || kind.shows(state, result) ? state : null;
            case Command.Acquire _ ->
                result instanceof Value.Grant grant ? granted(state, grant) : state;
            case Command.Release _ -> state;
            default -> {
                Value after = command.appliedTo(state);
                boolean fits = result == null
                        || !command.answers()
                        || kind.shows(command.answer(state, after), result);
                yield fits ? after : null;
            }
        };
    }

    private static @Nullable Value granted(Value lastToken, Value.Grant grant) {
        return lastToken.equals(Value.NIL) || grant.token() > Operations.number(lastToken)
                ? Value.of(grant.token())
                : null;
    }
}

package dev.anachron.histories.notation;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.histories.edn.Edn;
import dev.anachron.history.Operation;
import dev.anachron.text.MalformedException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the initial value of the objects in a history in classroom notation: from
 * {@code --initial}, or 0 if a 0 is read that was never written.
 */
public final class InitialValue {
    private static final Value ZERO = Value.of(0);

    private InitialValue() {}

    /** A value as lanes have it, such as {@code a} or {@code NIL}; null if it is none. */
    public static @Nullable Edn written(String text) {
        try {
            return new CallSyntax(1, 1)
                    .value(PlainSigns.plain(text).replaceFirst("^#\\{", "{"), "option");
        } catch (MalformedException e) {
            return null;
        }
    }

    public static String zeroNote(String object) {
        return "Objects start at 0, because 0 is read from " + object
                + " but never written to it. For another start, give --initial, such as --initial NIL.";
    }

    /**
     * The first object from which 0 is read although 0 is never written to it; empty unless all
     * objects are registers and none is read as nil.
     */
    public static Optional<String> foundAtZero(List<Operation> operations) {
        Set<String> found = new LinkedHashSet<>();
        Set<String> written = new HashSet<>();
        for (Operation operation : operations) {
            Command command = operation.command();
            Value seen = null;
            Value made = null;
            switch (command) {
                case Command.Read _ -> seen = operation.ok() ? operation.value() : null;
                case Command.Write write -> made = write.value();
                case Command.CompareAndSet swap -> {
                    seen = operation.ok() && operation.mayChange() ? swap.expected() : null;
                    made = operation.mayChange() ? swap.value() : null;
                }
                case Command.Delete _ -> {}
                default -> {
                    return Optional.empty();
                }
            }
            if (Value.NIL.equals(seen)) {
                return Optional.empty();
            } else if (ZERO.equals(seen)) {
                found.add(command.key());
            }
            if (ZERO.equals(made)) {
                written.add(command.key());
            }
        }
        return found.stream().filter(key -> !written.contains(key)).findFirst();
    }
}

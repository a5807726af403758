package dev.anachron.histories.operation;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.histories.Function;
import dev.anachron.histories.edn.Edn;
import dev.anachron.histories.edn.Values;
import dev.anachron.histories.event.Processes.Client;
import dev.anachron.histories.event.Recorded;
import dev.anachron.history.Outcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Translates the acquisitions and releases of a recorded history into commands, after finding out
 * what their values mean. Some tests name the owner, as the model of an owner-aware mutex needs.
 * Some return a fencing token, which must grow. Others return the tag of the message that delivered
 * the lock, which restarts with every connection.
 *
 * @param leased whether clients return tokens, so that a lease may end earlier, or the history says
 *     so; then only tokens matter
 * @param owned whether operations name the owner, who alone may release the lock
 */
record Locks(boolean leased, boolean owned) {
    private static final Value HELD = Value.of(1);

    /** What the values mean in these operations. */
    static Locks in(List<Recorded> operations, ObjectNaming naming) {
        Set<String> tokens = new HashSet<>();
        Set<String> owners = new HashSet<>();
        Set<String> released = new HashSet<>();
        boolean anonymous = false;
        boolean named = true;
        boolean carriesToken = false;
        for (Recorded operation : operations) {
            Edn argument = naming.unwrapped(operation.argument);
            if (operation.function == Function.ACQUIRE) {
                carriesToken |= operation.token != null;
                anonymous |= argument instanceof Edn.Nil;
                named &= argument instanceof Edn.Str;
                owners.add(String.valueOf(argument == null ? null : argument.text()));
                Long token = token(operation, naming);
                if (token != null) {
                    tokens.add(Long.toString(token));
                }
            } else if (operation.function == Function.RELEASE && argument != null) {
                anonymous |= argument instanceof Edn.Nil;
                named &= argument instanceof Edn.Str;
                released.add(argument.text());
            }
        }
        boolean leased = !tokens.isEmpty() && released.stream().anyMatch(tokens::contains);
        return new Locks(
                leased || carriesToken || goesBack(operations, naming),
                !anonymous && tokens.isEmpty() && (named || owners.containsAll(released)));
    }

    /** The token of a granted lock; null for none. */
    private static @Nullable Long token(Recorded operation, ObjectNaming naming) {
        if (operation.outcome != Outcome.OK || operation.function != Function.ACQUIRE) {
            return null;
        }
        Edn result = naming.unwrapped(operation.result);
        if (result instanceof Edn.Fields map && map.get(":fence") instanceof Edn.Num fence) {
            return fence.number() == 0 ? null : fence.number(); // Hazelcast's value for no token
        }
        Edn argument = naming.unwrapped(operation.argument);
        boolean repeated =
                argument != null && result != null && argument.text().equals(result.text());
        return result instanceof Edn.Num number && !repeated ? number.number() : null;
    }

    /**
     * Whether a later lock got a token that is not greater. Tokens that restart with each
     * connection do not count.
     */
    private static boolean goesBack(List<Recorded> operations, ObjectNaming naming) {
        Map<Client, Long> last = new HashMap<>();
        boolean fences = false;
        boolean wentBack = false;
        boolean byConnection = true;
        Recorded before = null;
        for (Recorded operation : operations) {
            Long token = token(operation, naming);
            if (token == null) {
                continue;
            }
            fences |= naming.unwrapped(operation.result) instanceof Edn.Fields;
            Long clientsLast = last.put(operation.process, token);
            byConnection &= clientsLast == null ? token == 1 : token > clientsLast;
            Long earlier = before == null ? null : token(before, naming);
            if (before != null
                    && earlier != null
                    && before.returnedNanos < operation.invokedNanos) {
                wentBack |= earlier >= token;
            }
            before = operation;
        }
        return wentBack && (fences || !byConnection);
    }

    Command acquire(OperationPayload payload) {
        return leased
                ? new Command.Acquire(payload.key())
                : new Command.PutIfAbsent(payload.key(), holder(payload));
    }

    Command release(OperationPayload payload) {
        if (owned) {
            return new Command.CompareAndSet(payload.key(), holder(payload), Value.NIL);
        }
        if (!leased) {
            return new Command.Delete(payload.key());
        }
        return new Command.Release(
                payload.key(), payload.argument() instanceof Edn.Num number ? number.number() : 0);
    }

    private Value holder(OperationPayload payload) {
        return owned ? Values.of(payload.argument()) : HELD;
    }

    /** The answer to an acquisition. */
    Value granted(Recorded operation, ObjectNaming naming) {
        Long token = token(operation, naming);
        return leased ? new Value.Grant(token == null ? 0 : token, 0) : Value.of(true);
    }
}

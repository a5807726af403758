package dev.anachron.real.system;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.txn.TransactionNames;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Request;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes a client's command on a real store that holds texts under keys, and converts values to
 * and from those texts. A command that depends on the old value reads it, and then compares and
 * sets.
 */
final class KeyValueCommands {
    private static final String NOTHING = "nil";
    private static final int TRIES = 10;

    private KeyValueCommands() {}

    static Value execute(Request request, ServerClient client)
            throws IOException, InterruptedException {
        Command command = request.command();
        String key = command.key();
        String id = TransactionNames.of(request.client(), request.serial());
        if (command.readsOnly()) {
            return decode(client.get(key, request.level().equals(ConsistencyLevel.STRONG)));
        } else if (command instanceof Command.Write || command instanceof Command.Delete) {
            Value after = command.appliedTo(Value.NIL);
            client.put(key, encode(after), id);
            return after;
        }
        for (int i = 0; i < TRIES; i++) {
            String stored = readBeforeChange(key, client);
            Value before = decode(stored);
            Value after = command.appliedTo(before);
            if (!command.matches(before) || client.compareAndPut(key, stored, encode(after), id)) {
                return command.answers() ? command.answer(before, after) : Value.NIL;
            }
        }
        throw new RefusedException("other clients changed the object first", null);
    }

    /** Nothing is written yet, so a failure must not count as a change that may have happened. */
    private static @Nullable String readBeforeChange(String key, ServerClient client)
            throws IOException, InterruptedException {
        try {
            return client.get(key, true);
        } catch (IOException e) {
            throw e instanceof RefusedException
                    ? e
                    : new RefusedException(String.valueOf(e.getMessage()), null);
        }
    }

    /** A number as its digits; any other value behind a character for its type. */
    static String encode(Value value) {
        if (value instanceof Value.Text text) {
            return "'"
                    + Base64.getEncoder()
                            .encodeToString(text.content().getBytes(StandardCharsets.UTF_8));
        } else if (value instanceof Value.Listing || value instanceof Value.Items) {
            return Value.items(value).stream()
                    .map(item -> " " + encode(item))
                    .collect(
                            Collectors.joining("", value instanceof Value.Listing ? "[" : "{", ""));
        }
        return value.equals(Value.NIL) ? NOTHING : Long.toString(((Value.Int) value).number());
    }

    static Value decode(@Nullable String stored) {
        if (stored == null || stored.equals(NOTHING)) {
            return Value.NIL;
        }
        return switch (stored.charAt(0)) {
            case '\'' ->
                new Value.Text(new String(
                        Base64.getDecoder().decode(stored.substring(1)), StandardCharsets.UTF_8));
            case '[' -> new Value.Listing(items(stored));
            case '{' -> new Value.Items(items(stored));
            default -> Value.of(Long.parseLong(stored));
        };
    }

    private static List<Value> items(String stored) {
        return Stream.of(stored.split(" "))
                .skip(1)
                .map(KeyValueCommands::decode)
                .toList();
    }
}

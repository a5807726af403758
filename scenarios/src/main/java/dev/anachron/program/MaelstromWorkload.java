package dev.anachron.program;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.codec.json.JsonValue;
import dev.anachron.guest.MisbehavedProgramException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A workload of Maelstrom (its workloads.md): its requests, and the commands to which they
 * correspond.
 */
enum MaelstromWorkload {
    /** Registers. */
    LIN_KV("lin-kv", "register", "") {
        @Override
        @Nullable
        JsonObject ask(Command command, WireNames names) {
            JsonValue key = names.key(command.key());
            if (command instanceof Command.Read) {
                return body("read").set("key", key);
            }
            if (command instanceof Command.Write write) {
                return body("write").set("key", key).set("value", json(write.value()));
            }
            if (command instanceof Command.CompareAndSet cas) {
                return body("cas")
                        .set("key", key)
                        .set("from", json(cas.expected()))
                        .set("to", json(cas.value()));
            }
            return null;
        }
    },
    /** A set that all nodes should receive. */
    BROADCAST("broadcast", "cart", "removals: 0%") {
        @Override
        @Nullable
        JsonObject ask(Command command, WireNames names) {
            return command instanceof Command.Insert insert
                    ? body("broadcast").set("message", json(insert.item()))
                    : readAll(command);
        }

        @Override
        String field() {
            return "messages";
        }

        @Override
        Value read(RawObject answer) {
            return set(answer.raw(field()));
        }
    },
    /** A set that only grows. */
    G_SET("g-set", "cart", "removals: 0%") {
        @Override
        @Nullable
        JsonObject ask(Command command, WireNames names) {
            return command instanceof Command.Insert insert
                    ? body("add").set("element", json(insert.item()))
                    : readAll(command);
        }

        @Override
        Value read(RawObject answer) {
            return set(answer.raw("value"));
        }
    },
    /** A counter that only grows; the requests of pn-counter are the same. */
    G_COUNTER("g-counter", "counter", "sums: false") {
        @Override
        @Nullable
        JsonObject ask(Command command, WireNames names) {
            return command instanceof Command.Add add && !add.answers() && add.delta() > 0
                    ? body("add").put("delta", add.delta())
                    : readAll(command);
        }

        /** Zero, which the counter only has before any addition. */
        @Override
        Value read(RawObject answer) {
            Value sum = super.read(answer);
            return sum.equals(Value.of(0)) ? Value.nothing("0") : sum;
        }
    },
    /** Every answer repeats the request. */
    ECHO("echo", "register", "reads: 0%") {
        @Override
        @Nullable
        JsonObject ask(Command command, WireNames names) {
            return command instanceof Command.Write write
                    ? body("echo").set("echo", said(write))
                    : null;
        }

        @Override
        End end(Command command, RawObject answer) {
            String said = command instanceof Command.Write write ? said(write).line() : "";
            if ("echo_ok".equals(answer.text("type")) && !said.equals(answer.raw("echo"))) {
                throw new MisbehavedProgramException(
                        "the program answered " + answer.raw("echo") + " to the echo " + said);
            }
            return super.end(command, answer);
        }

        /** The text for a number, since Maelstrom sends texts. */
        private static JsonValue said(Command.Write write) {
            return JsonValue.of("Please echo " + write.value().text());
        }
    };

    /** Errors that mean that the request certainly had no effect (Maelstrom's protocol.md). */
    private static final List<Long> DEFINITE = List.of(1L, 10L, 11L, 12L, 14L, 20L, 21L, 22L, 30L);

    private static final long NO_KEY = 20;
    private static final long NOT_EXPECTED = 22;

    /** Its name in scenarios. */
    final String text;
    /** The workload of Anachron with these commands, and the settings that it needs. */
    final String workload;

    final String settings;

    MaelstromWorkload(String text, String workload, String settings) {
        this.text = text;
        this.workload = workload;
        this.settings = settings;
    }

    static MaelstromWorkload of(String text) {
        return Arrays.stream(values())
                .filter(speech -> speech.text.equals(text))
                .findFirst()
                .orElseThrow();
    }

    static List<String> all() {
        return Arrays.stream(values()).map(speech -> speech.text).toList();
    }

    /** The body of the request, without its number; null if there is none for this command. */
    abstract @Nullable JsonObject ask(Command command, WireNames names);

    /** Settings of a workload that has only these requests. */
    String example() {
        return settings.isEmpty() ? workload : "{ " + workload + ": { " + settings + " } }";
    }

    /** The value that a read returned. */
    Value read(RawObject answer) {
        return value(answer.raw("value"));
    }

    /** The result of a request. */
    sealed interface End {
        /** It was executed, with this result. */
        record Done(Value value) implements End {}

        /** It certainly had no effect. */
        record Refused(String why) implements End {}

        /** It may or may not have had an effect. */
        record Unknown() implements End {}
    }

    /** The field of an answer to a read that has the value. */
    String field() {
        return "value";
    }

    /** Refuses an answer of another kind, as Maelstrom does. */
    void check(Command command, String type, RawObject answer) {
        String asked = RawObject.of(Objects.requireNonNull(ask(command, new WireNames())))
                .text("type");
        if (type.equals("error")) {
            return;
        }
        if (!type.equals(asked + "_ok")) {
            throw new MisbehavedProgramException("the program answered '" + type + "' to '" + asked
                    + "'; expected '" + asked + "_ok' or 'error'");
        }
        if (command.readsOnly() && answer.raw(field()) == null) {
            throw new MisbehavedProgramException("the program's '" + type + "' has no '" + field()
                    + "'; expected one, which may be null");
        }
    }

    /** The result of a command, from the answer to its request. */
    End end(Command command, RawObject answer) {
        if (!"error".equals(answer.text("type"))) {
            return new End.Done(
                    command.readsOnly()
                            ? read(answer)
                            : command.conditional() ? Value.of(true) : Value.NIL);
        }
        long code = Objects.requireNonNullElse(answer.number("code"), 0L);
        if (code == NO_KEY && command.readsOnly()) {
            return new End.Done(Value.NIL);
        }
        if (command.conditional() && (code == NO_KEY || code == NOT_EXPECTED)) {
            return new End.Done(Value.of(false));
        }
        String said = answer.text("text");
        return DEFINITE.contains(code)
                ? new End.Refused("error " + code + (said == null ? "" : ": " + said))
                : new End.Unknown();
    }

    /** The body of a message of this type, so far without other fields. */
    static JsonObject body(String type) {
        return new JsonObject().put("type", type);
    }

    private static @Nullable JsonObject readAll(Command command) {
        return command instanceof Command.Read ? body("read") : null;
    }

    private static JsonValue json(Value value) {
        return value instanceof Value.Int number
                ? JsonValue.of(number.number())
                : JsonValue.of(value instanceof Value.Text text ? text.content() : value.text());
    }

    private static Value value(@Nullable String raw) {
        if (raw == null || raw.equals("null")) {
            return Value.NIL;
        }
        String text = RawObject.string(raw);
        if (text != null) {
            return new Value.Text(text);
        }
        try {
            return Value.of(Long.parseLong(raw));
        } catch (NumberFormatException e) {
            return new Value.Word(raw);
        }
    }

    private static Value set(@Nullable String raw) {
        List<String> items = raw == null ? null : RawObject.items(raw);
        return items == null || items.isEmpty()
                ? Value.NIL
                : Value.Items.of(items.stream().map(MaelstromWorkload::value).toList());
    }
}

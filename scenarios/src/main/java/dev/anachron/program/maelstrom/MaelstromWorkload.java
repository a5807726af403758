package dev.anachron.program.maelstrom;

import static dev.anachron.program.maelstrom.WireValues.json;

import dev.anachron.base.Command;
import dev.anachron.base.LogRequest;
import dev.anachron.base.Value;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.codec.json.JsonValue;
import dev.anachron.guest.MisbehavedProgramException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Translates a client's command into the JSON request of a Maelstrom workload (its workloads.md),
 * and the program's reply into a result.
 */
public enum MaelstromWorkload {
    /** Registers. */
    LIN_KV("lin-kv", "register", "") {
        @Override
        public @Nullable JsonObject ask(Command command, WireNames names) {
            JsonValue key = names.key(command.key());
            return switch (command) {
                case Command.Read _ -> body("read").set("key", key);
                case Command.Write write ->
                    body("write").set("key", key).set("value", json(write.value()));
                case Command.CompareAndSet cas ->
                    body("cas")
                            .set("key", key)
                            .set("from", json(cas.expected()))
                            .set("to", json(cas.value()));
                default -> null;
            };
        }
    },
    /** A set that all nodes should receive. */
    BROADCAST("broadcast", "cart", "removals: 0%") {
        @Override
        public @Nullable JsonObject ask(Command command, WireNames names) {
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
            return readSet(answer, field());
        }
    },
    /** A set that only grows. */
    G_SET("g-set", "cart", "removals: 0%") {
        @Override
        public @Nullable JsonObject ask(Command command, WireNames names) {
            return command instanceof Command.Insert insert
                    ? body("add").set("element", json(insert.item()))
                    : readAll(command);
        }

        @Override
        Value read(RawObject answer) {
            return readSet(answer, field());
        }
    },
    /** A counter that only grows. */
    G_COUNTER("g-counter", "counter", "sums: false") {
        @Override
        public @Nullable JsonObject ask(Command command, WireNames names) {
            return command instanceof Command.Add add && add.delta() < 0
                    ? null
                    : PN_COUNTER.ask(command, names);
        }

        @Override
        Value read(RawObject answer) {
            return PN_COUNTER.read(answer);
        }
    },
    /** A counter that also shrinks. */
    PN_COUNTER("pn-counter", "counter", "sums: false") {
        @Override
        public @Nullable JsonObject ask(Command command, WireNames names) {
            return command instanceof Command.Add add && !add.answers()
                    ? body("add").put("delta", add.delta())
                    : readAll(command);
        }

        // Zero is also the value before any addition.
        @Override
        Value read(RawObject answer) {
            Value sum = super.read(answer);
            if (!(sum instanceof Value.Int || sum.equals(Value.NIL))) {
                throw WireValues.malformed(answer, field(), "a whole number");
            }
            return sum.equals(Value.of(0)) ? Value.nothing("0") : sum;
        }
    },
    /** Ids of any type. */
    UNIQUE_IDS("unique-ids", "unique-ids", "") {
        @Override
        public @Nullable JsonObject ask(Command command, WireNames names) {
            return command instanceof Command.Generate ? body("generate") : null;
        }

        @Override
        Value result(Command command, RawObject answer, WireNames names) {
            return WireValues.value(WireValues.required(answer, "id"));
        }
    },
    /** Append-only logs. */
    KAFKA("kafka", "kafka", "") {
        @Override
        public @Nullable JsonObject ask(Command command, WireNames names) {
            return command instanceof LogRequest request ? WireLogs.ask(request, names) : null;
        }

        @Override
        Value result(Command command, RawObject answer, WireNames names) {
            return WireLogs.result((LogRequest) command, answer, names);
        }
    },
    /** Transactions on registers. */
    TXN_RW_REGISTER("txn-rw-register", "rw-register", "") {
        @Override
        public @Nullable JsonObject ask(Command command, WireNames names) {
            return WireTransactions.REGISTERS.ask(command, names);
        }

        @Override
        Value result(Command command, RawObject answer, WireNames names) {
            return WireTransactions.REGISTERS.result((Command.Transaction) command, answer, names);
        }
    },
    /** Transactions on lists. */
    TXN_LIST_APPEND("txn-list-append", "list-append", "") {
        @Override
        public @Nullable JsonObject ask(Command command, WireNames names) {
            return WireTransactions.LISTS.ask(command, names);
        }

        @Override
        Value result(Command command, RawObject answer, WireNames names) {
            return WireTransactions.LISTS.result((Command.Transaction) command, answer, names);
        }
    },
    /** Every answer repeats the request. */
    ECHO("echo", "register", "reads: 0%") {
        @Override
        public @Nullable JsonObject ask(Command command, WireNames names) {
            return command instanceof Command.Write write
                    ? body("echo").set("echo", echoText(write))
                    : null;
        }

        @Override
        Value result(Command command, RawObject answer, WireNames names) {
            String said =
                    command instanceof Command.Write write ? echoText(write).line() : "";
            if (!said.equals(RawObject.canonical(String.valueOf(answer.raw("echo"))))) {
                throw new MisbehavedProgramException(
                        "the program answered " + answer.raw("echo") + " to the echo " + said);
            }
            return Value.NIL;
        }

        // Maelstrom sends texts, even for numbers.
        private static JsonValue echoText(Command.Write write) {
            return JsonValue.of("Please echo " + write.value().text());
        }
    };

    /** Errors that mean that the request certainly had no effect (Maelstrom's protocol.md). */
    private static final List<Long> DEFINITE = List.of(1L, 10L, 11L, 12L, 14L, 20L, 21L, 22L, 30L);

    private static final long NO_KEY = 20;
    private static final long PRECONDITION_FAILED = 22;

    /** The name of Maelstrom's workload, as scenarios write it. */
    public final String text;
    /** The workload of Anachron with these commands, and the settings that it needs. */
    public final String workload;

    public final String settings;

    MaelstromWorkload(String text, String workload, String settings) {
        this.text = text;
        this.workload = workload;
        this.settings = settings;
    }

    /** The workload with one of the names of {@link #all}. */
    public static MaelstromWorkload of(String text) {
        return Arrays.stream(values())
                .filter(kind -> kind.text.equals(text))
                .findFirst()
                .orElseThrow();
    }

    /** Whether the workload's requests are transactions. */
    public boolean transactions() {
        return this == TXN_LIST_APPEND || this == TXN_RW_REGISTER;
    }

    /** The names of all workloads. */
    public static List<String> all() {
        return Arrays.stream(values()).map(kind -> kind.text).toList();
    }

    /** The body of the request, without its number; null if there is none for this command. */
    public abstract @Nullable JsonObject ask(Command command, WireNames names);

    /** Settings of a workload that has only these requests. */
    public String example() {
        return settings.isEmpty() ? workload : "{ " + workload + ": { " + settings + " } }";
    }

    /** The value that a read returned. */
    Value read(RawObject answer) {
        return WireValues.value(answer.raw(field()));
    }

    /** The result of a command that was executed. */
    Value result(Command command, RawObject answer, WireNames names) {
        if (command.readsOnly()) {
            WireValues.required(answer, field());
            return read(answer);
        }
        return command.conditional() ? Value.of(true) : Value.NIL;
    }

    /** The result of a request. */
    public sealed interface End {
        /** The request was executed, with this result. */
        record Done(Value value) implements End {}

        /** The request certainly had no effect. */
        record Refused(String why) implements End {}

        /** The request may or may not have had an effect. */
        record Unknown() implements End {}
    }

    /** The field of an answer to a read that has the value. */
    String field() {
        return "value";
    }

    /**
     * The result of a command, from the answer to its request.
     *
     * @throws MisbehavedProgramException for an answer of another kind, which Maelstrom refuses,
     *     too
     */
    public End end(Command command, RawObject answer, WireNames names) {
        String asked = RawObject.of(Objects.requireNonNull(ask(command, names))).text("type");
        String type = answer.text("type");
        if ((asked + "_ok").equals(type)) {
            return new End.Done(result(command, answer, names));
        } else if (!"error".equals(type)) {
            throw new MisbehavedProgramException("the program answered '" + type + "' to '" + asked
                    + "'; expected '" + asked + "_ok' or 'error'");
        }
        long code = Objects.requireNonNullElse(answer.number("code"), 0L);
        if (code == NO_KEY && command instanceof Command.Read) {
            return new End.Done(Value.NIL);
        }
        if (command.conditional() && (code == NO_KEY || code == PRECONDITION_FAILED)) {
            return new End.Done(Value.of(false));
        }
        String said = answer.text("text");
        return DEFINITE.contains(code)
                ? new End.Refused("error " + code + (said == null ? "" : ": " + said))
                : new End.Unknown();
    }

    /** The body of a message of this type, so far without other fields. */
    public static JsonObject body(String type) {
        return new JsonObject().put("type", type);
    }

    private static @Nullable JsonObject readAll(Command command) {
        return command instanceof Command.Read ? body("read") : null;
    }

    private static Value readSet(RawObject answer, String field) {
        List<String> items = WireValues.items(answer, field, answer.raw(field));
        return items.isEmpty()
                ? Value.NIL
                : Value.Items.of(items.stream().map(WireValues::value).toList());
    }
}

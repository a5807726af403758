package dev.anachron.program.maelstrom;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.codec.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Builds the JSON requests of Maelstrom's transaction workloads, lists of
 * {@code [function, key, value]}, and checks and parses the replies.
 */
enum WireTransactions {
    REGISTERS,
    LISTS;

    private static final String FIELD = "txn";

    /** A program does not say whose write it read. An empty name would mean the initial value. */
    private static final String SOME_WRITER = "?";

    /** The body of the request; null if the workload has no such transaction. */
    @Nullable
    JsonObject ask(Command command, WireNames names) {
        if (!(command instanceof Command.Transaction transaction)) {
            return null;
        }
        JsonArray all = new JsonArray();
        for (Statement statement : transaction.statements()) {
            List<String> parts = parts(statement, names);
            if (parts == null) {
                return null;
            }
            all.add(JsonValue.raw("[" + String.join(",", parts) + "]"));
        }
        return MaelstromWorkload.body(FIELD).set(FIELD, all);
    }

    private @Nullable List<String> parts(Statement statement, WireNames names) {
        String key = names.key(statement.target()).line();
        return switch (statement) {
            case Statement.Read _ -> List.of("\"r\"", key, "null");
            case Statement.Write write
            when this == REGISTERS -> {
                names.writes(write.value());
                yield List.of("\"w\"", key, Long.toString(write.value()));
            }
            case Statement.Append append
            when this == LISTS -> List.of("\"append\"", key, Long.toString(append.item()));
            default -> null;
        };
    }

    Value result(Command.Transaction transaction, RawObject answer, WireNames names) {
        List<String> answers = WireValues.items(answer, FIELD, WireValues.required(answer, FIELD));
        List<Statement> statements = transaction.statements();
        List<Action> actions = new ArrayList<>();
        for (int i = 0; i < statements.size(); i++) {
            Statement statement = statements.get(i);
            List<String> asked = Objects.requireNonNull(parts(statement, names));
            List<String> answered =
                    answers.size() == statements.size() ? RawObject.items(answers.get(i)) : null;
            int echoedParts = statement.writes() ? 3 : 2;
            if (answered == null
                    || answered.size() != 3
                    || !answered.subList(0, echoedParts).equals(asked.subList(0, echoedParts))) {
                RawObject request = RawObject.of(Objects.requireNonNull(ask(transaction, names)));
                throw WireValues.malformed(
                        answer,
                        FIELD,
                        "the request's " + request.raw(FIELD) + " with the values that were read");
            }
            actions.add(action(statement, answered.get(2), answer, names));
        }
        return new Value.Actions(actions);
    }

    private Action action(Statement statement, String raw, RawObject answer, WireNames names) {
        if (statement.writes()) {
            Action.Kind kind = this == LISTS ? Action.Kind.APPEND : Action.Kind.WRITE;
            return new Action(kind, statement.target(), WireValues.value(raw), 0, "");
        }
        Value value = this == REGISTERS
                ? WireValues.value(raw)
                : new Value.Listing(WireValues.items(answer, FIELD, raw).stream()
                        .map(WireValues::value)
                        .toList());
        boolean initial = this == REGISTERS ? names.isNil(value) : Value.isEmpty(value);
        return new Action(
                Action.Kind.READ,
                statement.target(),
                initial ? Value.NIL : value,
                0,
                initial ? "" : SOME_WRITER);
    }
}

package dev.anachron.real.system;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.check.txn.TransactionNames;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Request;
import dev.anachron.spi.Settings;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Executes one attempt at a transaction as SQL, and records what it read and wrote. A row holds its
 * version and writer, to tell equal values apart.
 */
final class SqlTransaction {
    private static final String SELECT = "select key, value, version, writer from objects where ";

    private final Connection connection;
    private final String name;
    private final Value initially;
    private final long statementNanos;
    private final List<Action> actions = new ArrayList<>();
    /** The last number that the transaction has read or written, by key. */
    private final Map<String, Long> lastNumbers = new LinkedHashMap<>();

    SqlTransaction(Connection connection, Request request, Setup setup) {
        this.connection = connection;
        this.name = TransactionNames.of(request.client(), request.serial());
        this.initially = initially(setup);
        this.statementNanos = setup.cluster().settings().duration("statement");
    }

    static Value initially(Setup setup) {
        Settings settings = setup.cluster().settings();
        return settings.has("initially") ? Value.of(settings.number("initially")) : Value.NIL;
    }

    /**
     * The script's objects that have a row at the start. One that a condition can find exists only
     * once it is written.
     */
    static List<String> initialKeys(Setup setup) {
        List<Statement> statements = setup.script().stream()
                .flatMap(step -> step.command() instanceof Command.Transaction one
                        ? one.statements().stream()
                        : Stream.empty())
                .toList();
        return statements.stream()
                .flatMap(statement -> statement.about().stream())
                .distinct()
                .filter(key -> !initially(setup).equals(Value.NIL))
                .filter(key -> statements.stream()
                        .noneMatch(other -> other instanceof Statement.ReadAll all
                                && key.startsWith(all.beginning())))
                .toList();
    }

    /** Executes everything before the commit. */
    Value run(Command.Transaction transaction, ServerClient.Pacing pacing)
            throws SQLException, InterruptedException {

        for (Statement statement : transaction.statements()) {
            if (statement instanceof Statement.Wait wait) {
                pacing.sleep(wait.nanos());
            } else if (!(statement instanceof Statement.OnlyIf only)) {
                execute(statement, statement.target());
                pacing.sleep(statementNanos);
            } else if (!only.allows(
                    lastNumbers.values().stream().mapToLong(number -> number).sum())) {
                break;
            }
        }
        if (actions.stream().anyMatch(action -> action.kind().writes())) {
            Sql.rows(connection, "insert into changes values (?)", name);
        }
        return new Value.Actions(actions);
    }

    private void execute(Statement statement, String key) throws SQLException {
        switch (statement) {
            case Statement.ReadAll all -> {
                // A range, so that the index is used: a scan would lock the whole table.
                List<List<String>> found = Sql.rows(
                        connection,
                        SELECT + "key >= ? and key < ? and version > 0 order by key",
                        all.beginning(),
                        all.beginning() + Character.toString(Character.MAX_CODE_POINT));
                actions.add(new Action(Action.Kind.LOOKED, key, Value.of(found.size()), 0, ""));
                found.forEach(row -> note(action(Action.Kind.FOUND, row)));
            }
            case Statement.Write write -> {
                write(key, write.value());
            }
            case Statement.Change change -> {
                write(key, lastNumbers.getOrDefault(key, 0L) + change.by());
            }
            case Statement.Add add -> {
                // Locks the row as UPDATE does, and returns the version that the sum is made from.
                Action before =
                        action(Action.Kind.READ, upsert(key, initially, 0, "", "value = o.value"));
                note(before);
                write(
                        key,
                        (before.value() instanceof Value.Int number ? number.number() : 0)
                                + add.by());
            }
            case Statement.Append append -> {
                Value item = Value.of(append.item());
                Action list = change(
                        key,
                        new Value.Listing(List.of(item)),
                        "case o.version when 0 then '[' else o.value end || substr(excluded.value, 2)");
                actions.add(new Action(Action.Kind.APPEND, key, item, list.version(), name));
            }
            default -> {
                List<List<String>> found = Sql.rows(connection, SELECT + "key = ?", key);
                note(
                        found.isEmpty()
                                ? new Action(Action.Kind.READ, key, initially, 0, "")
                                : action(Action.Kind.READ, found.get(0)));
            }
        }
    }

    private void write(String key, long number) throws SQLException {
        note(change(key, Value.of(number), "excluded.value"));
    }

    private Action change(String key, Value first, String next) throws SQLException {
        return action(
                Action.Kind.WRITE,
                upsert(
                        key,
                        first,
                        1,
                        name,
                        "value = " + next + ", version = o.version + 1, writer = excluded.writer"));
    }

    private List<String> upsert(String key, Value value, long version, String writer, String update)
            throws SQLException {
        return Sql.rows(
                        connection,
                        "insert into objects as o values (?, ?, ?, ?) on conflict (key) do update set "
                                + update + " returning *",
                        key,
                        KeyValueCommands.encode(value),
                        version,
                        writer)
                .get(0);
    }

    private static Action action(Action.Kind kind, List<String> row) {
        return new Action(
                kind,
                row.get(0),
                KeyValueCommands.decode(row.get(1)),
                Long.parseLong(row.get(2)),
                row.get(3));
    }

    private void note(Action action) {
        actions.add(action);
        if (action.value() instanceof Value.Int number) {
            lastNumbers.put(action.key(), number.number());
        }
    }
}

package dev.anachron.result;

import dev.anachron.base.Command;
import dev.anachron.base.LogRequest;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.txn.IsolationChecker;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Invoked;

import java.io.IOException;
import java.io.Writer;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Writes {@code history.edn}: the clients' operations in Jepsen's format, one map per line, in the
 * order in which they happened. {@code :time} is nanoseconds from the start of the run.
 *
 * <p>Operations have the names that Jepsen's checkers and Knossos' models know
 * ({@code knossos.model}): an insertion into a set is an {@code :add}, a deletion writes
 * {@code nil}, and to put something where nothing is compares with {@code nil} and sets. A counter
 * begins with 0, and to take something out of an empty queue fails with the error {@code :empty}.
 *
 * <p>A history of one object has plain values: {@code :value 3}. One of several objects has
 * Jepsen's independent tuples: {@code :value ["x" 3]}. An operation still open at the end has no
 * second line. A compare-and-set that did not match ends as {@code :fail} with {@code :returned
 * false}; what an {@code :add} returned is under {@code :returned}, too, since Jepsen's counter
 * keeps the summand in {@code :value}. An {@code :acquire} returns its fencing token, as in
 * Jepsen's tests of fenced locks; a {@code :write} under a lock carries it under {@code :token}. If
 * no lock is given back, {@code :token :leased} says that leases end all the same. Faults are
 * {@code :info} lines of the process {@code :nemesis}, and final reads have {@code :final? true},
 * as in Maelstrom.
 *
 * <p>Beside Jepsen's words, {@code :client} says whose session it is (a client goes on under a new
 * process after an {@code :info}), {@code :version} which write is behind an answer, and
 * {@code :node} who gave it. A first line with {@code :leaderless true} says that these versions
 * are no positions in a log. So this file is judged like the run.
 *
 * <p>If a history has only one object, its name is omitted.
 */
public final class HistoryEdn {
    private final Run run;
    private final boolean hasSeveralKeys;
    /**
     * The initial values that Jepsen's and Knossos' checkers expect. For counters and sets this is
     * not {@code nil}.
     */
    private final Map<String, String> initialValues = new HashMap<>();
    /** Whether all objects are sets. */
    private final boolean onlySets;

    /** Whether no lock is given back. */
    private final boolean neverReleased;

    private final Writer out;
    private long index;

    private HistoryEdn(Run run, Writer out) {
        this.run = run;
        this.out = out;
        this.hasSeveralKeys = run.history().keys().size() > 1;
        this.neverReleased = run.history().operations().stream()
                .noneMatch(operation -> operation.command() instanceof Command.Release release
                        && release.token() > 0);
        this.onlySets = run.history().operations().stream()
                .map(Operation::command)
                .allMatch(command -> command.readsOnly()
                        || command instanceof Command.Insert
                        || command instanceof Command.Remove);
        for (Operation operation : run.history().operations()) {
            Command command = operation.command();
            if (command instanceof Command.Add add) {
                // A counter that shrinks can return to 0, which is another answer than nothing.
                initialValues.merge(
                        command.key(),
                        add.delta() > 0 ? "0" : "nil",
                        (earlier, later) -> earlier.equals(later) ? earlier : "nil");
            } else if (command instanceof Command.Insert || command instanceof Command.Remove) {
                initialValues.put(command.key(), "#{}");
            }
        }
    }

    /** The content of the file. */
    public static Content of(Run run) {
        if (IsolationChecker.judges(run.history())) {
            return TransactionsEdn.of(run);
        }
        return Content.lines(out -> {
            HistoryEdn edn = new HistoryEdn(run, out);
            for (TraceEvent event : run.trace().events().insightsAndCalls()) {
                edn.event(event);
            }
        });
    }

    private void event(TraceEvent event) throws IOException {
        switch (event) {
            case Invoked invoked ->
                invoked(invoked, run.history().operations().get(invoked.operation()));
            case Completed completed ->
                completed(completed, run.history().operations().get(completed.operation()));
            case FaultChanged fault -> {
                String function = fault.began() ? "fault-began" : "fault-ended";
                line(
                        fault.atNanos(),
                        ":nemesis",
                        "info",
                        function,
                        Value.Text.quoted(fault.what()),
                        "");
            }
            default -> {}
        }
    }

    private void invoked(Invoked event, Operation operation) throws IOException {
        Command command = operation.command();
        String value = tupled(command, argument(command));
        line(
                event.atNanos(),
                process(operation),
                "invoke",
                function(command),
                value,
                token(command) + lease(command) + client(operation) + finalMark(operation));
    }

    /**
     * The mark on an {@code :acquire} which says that leases can expire, for a history in which no
     * lock is released; otherwise empty.
     */
    private String lease(Command command) {
        return neverReleased && command instanceof Command.Acquire ? ", :token :leased" : "";
    }

    private String finalMark(Operation operation) {
        return operation.isRead() && run.history().isFinal(operation) ? ", :final? true" : "";
    }

    private String client(Operation operation) {
        boolean first = operation.id() == 0;
        return ", :client " + Value.Text.quoted(operation.client().name())
                + (first && run.history().circumstances().leaderless() ? ", :leaderless true" : "");
    }

    private static String source(Operation operation) {
        NodeId node = operation.servedBy();
        return (operation.version().equals(Version.NONE)
                        ? ""
                        : ", :version " + Value.Text.quoted(operation.version().toString()))
                + (node == null ? "" : ", :node " + Value.Text.quoted(node.name()));
    }

    private void completed(Completed event, Operation operation) throws IOException {
        Command command = operation.command();
        boolean ok = operation.ok();
        boolean returns = command.readsOnly()
                || command instanceof Command.Acquire
                || command instanceof Command.Generate
                || command instanceof Command.Dequeue;
        String result = ok && returns ? answer(operation) : argument(command);
        boolean unmatched = ok && operation.value() instanceof Value.Flag flag && !flag.truth();
        boolean empty =
                ok && command instanceof Command.Dequeue && operation.value().equals(Value.NIL);
        String returned = unmatched
                        || (ok && command instanceof Command.Add add && add.answers())
                        || (ok && command instanceof LogRequest.Send)
                ? ", :returned " + scalar(operation.value())
                : empty ? ", :error :empty" : "";
        line(
                event.atNanos(),
                process(operation),
                unmatched || empty ? "fail" : operation.outcome().text(),
                function(command),
                tupled(command, result),
                returned + token(command) + source(operation) + finalMark(operation));
    }

    private void line(
            long atNanos,
            String process,
            String type,
            String function,
            String value,
            String extraKeys)
            throws IOException {
        out.write("{:index " + index + ", :time " + atNanos + ", :process " + process + ", :type :"
                + type + ", :f :" + function + ", :value " + value + extraKeys + "}\n");
        index++;
    }

    private static String process(Operation operation) {
        return Integer.toString(operation.process());
    }

    /**
     * The name of a command. If there are also other objects, only the name distinguishes an
     * insertion into a set from an addition to a counter.
     */
    private String function(Command command) {
        return switch (command) {
            case Command.Insert _ -> onlySets ? "add" : command.function();
            case Command.Delete _ -> "write";
            case Command.PutIfAbsent _ -> "cas";
            default -> command.function();
        };
    }

    private static String argument(Command command) {
        if (command instanceof Command.PutIfAbsent put) {
            return "[nil " + put.argument() + "]";
        }
        if (command instanceof LogRequest.AtOffsets at) {
            return at.offsets().entrySet().stream()
                    .map(entry -> Value.Text.quoted(entry.getKey()) + " " + entry.getValue())
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        return command.argument().isEmpty() ? "nil" : command.argument();
    }

    private String answer(Operation operation) {
        return operation.value().equals(Value.NIL)
                ? initialValues.getOrDefault(operation.command().key(), "nil")
                : scalar(operation.value());
    }

    private String tupled(Command command, String value) {
        return hasSeveralKeys ? "[" + Value.Text.quoted(command.key()) + " " + value + "]" : value;
    }

    private static String token(Command command) {
        return command instanceof Command.Write write && write.fenced()
                ? ", :token " + write.token()
                : "";
    }

    private static String scalar(Value value) {
        return switch (value) {
            case Value.Grant grant -> Long.toString(grant.token());
            case Value.Items items -> "#{" + scalars(items.items()) + "}";
            case Value.Siblings siblings -> "[" + scalars(siblings.values()) + "]";
            case Value.Listing listing -> "[" + scalars(listing.values()) + "]";
            default -> value.text();
        }; // EDN has the same notation for nil, numbers, texts and truth values
    }

    private static String scalars(Collection<Value> values) {
        return values.stream().map(HistoryEdn::scalar).collect(Collectors.joining(" "));
    }
}

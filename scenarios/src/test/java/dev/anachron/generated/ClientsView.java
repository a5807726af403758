package dev.anachron.generated;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operations of a run without anything that the store said about its versions. */
final class ClientsView {
    private ClientsView() {}

    static History withoutVersions(History history) {
        return new History(
                history.operations().stream()
                        .map(o -> new Operation(
                                o.id(),
                                o.client(),
                                o.process(),
                                o.command(),
                                o.invokedNanos(),
                                o.returnedNanos(),
                                o.outcome(),
                                o.value(),
                                Version.NONE,
                                Version.NONE,
                                o.servedBy()))
                        .toList(),
                new History.Circumstances(false, history.circumstances().lastFaultNanos()));
    }

    /**
     * Whether each value that transactions read names its write, and that write is known to have
     * committed.
     */
    static boolean tellsAll(Result result) {
        Set<List<Object>> written = new HashSet<>();
        Set<List<Object>> read = new HashSet<>();
        Value initially = ValuesJudge.initially(result);
        for (Operation operation : result.operations()) {
            if (operation.value() instanceof Value.Actions done) {
                for (Action action : done.actions()) {
                    if (action.kind().writes()) {
                        if (action.value().equals(initially)
                                || !written.add(List.of(action.key(), action.value()))) {
                            return false;
                        }
                    } else if (action.kind() != Action.Kind.LOOKED
                            && !action.value().equals(initially)) {
                        ValuesJudge.parts(action.value())
                                .forEach(part -> read.add(List.of(action.key(), part)));
                    }
                }
            } else if (operation.outcome() == Outcome.INFO
                    && statements(operation).stream()
                            .anyMatch(one -> one instanceof Statement.Write write
                                    && Value.of(write.value()).equals(initially))) {
                return false;
            }
        }
        return written.containsAll(read)
                && result.operations().stream().noneMatch(one -> !one.ok() && computes(one))
                && !mayReadAttempts(result)
                && !showsLostAppend(result);
    }

    /** Whether a client was told of a list with fewer items than its version has appends. */
    private static boolean showsLostAppend(Result result) {
        return result.operations().stream()
                .flatMap(one -> one.value() instanceof Value.Actions done
                        ? done.actions().stream()
                        : Stream.empty())
                .anyMatch(read -> read.value() instanceof Value.Listing list
                        && list.values().size() < read.version());
    }

    /** An attempt that was aborted wrote the same values as the one that committed. */
    private static boolean mayReadAttempts(Result result) {
        return result.judged().measure("aborts") > 0
                && Result.versions(result.setup().cluster())
                        .anyMatch(settings ->
                                settings.choice("isolation").equals("read-uncommitted"));
    }

    static boolean computes(Operation operation) {
        return statements(operation).stream()
                .anyMatch(one -> one instanceof Statement.Add || one instanceof Statement.Change);
    }

    private static List<Statement> statements(Operation operation) {
        return ((Command.Transaction) operation.command()).statements();
    }

    /**
     * Whether Elle's format can hold the transactions: reads and writes of registers, or of lists,
     * without conditions.
     */
    static boolean fitsElle(Result result) {
        List<Statement> all = result.operations().stream()
                .flatMap(one -> statements(one).stream())
                .toList();
        return all.stream().noneMatch(Statement.ReadAll.class::isInstance)
                && all.stream()
                                .filter(Statement::writes)
                                .map(Statement.Append.class::isInstance)
                                .distinct()
                                .count()
                        == 1;
    }

    /** The transactions as a client of Jepsen would record them. */
    static String forElle(Result result) {
        record Line(long atNanos, boolean ends, String text) {}
        List<Line> lines = new ArrayList<>();
        Value initially = ValuesJudge.initially(result);
        Map<String, Long> ended = new HashMap<>();
        for (Operation one : result.operations()) {
            List<String> micros = one.value() instanceof Value.Actions done
                    ? done.actions().stream()
                            .map(action -> micro(action, initially))
                            .toList()
                    : statements(one).stream()
                            .flatMap(statement -> micro(statement).stream())
                            .toList();
            String start = "{:process " + one.process() + ", :client \"" + one.client()
                    + "\", :f :txn, :value [" + String.join(" ", micros) + "], :type :";
            // A client's next call comes after its last answer, also at the same instant.
            boolean follows = ended.getOrDefault(one.client().name(), -1L) == one.invokedNanos();
            lines.add(new Line(one.invokedNanos(), follows, start + "invoke}\n"));
            if (one.outcome() != Outcome.INFO) {
                lines.add(new Line(
                        one.returnedNanos(), true, start + one.outcome().text() + "}\n"));
                ended.put(one.client().name(), one.returnedNanos());
            }
        }
        return lines.stream()
                .sorted(Comparator.comparingLong(Line::atNanos).thenComparing(Line::ends))
                .map(Line::text)
                .collect(Collectors.joining());
    }

    private static String micro(Action action, Value initially) {
        if (action.kind().writes()) {
            return micro(
                    action.kind() == Action.Kind.APPEND ? "append" : "w",
                    action.key(),
                    action.value().text());
        }
        return micro(
                "r",
                action.key(),
                action.value().equals(initially) ? "nil" : action.value().text());
    }

    private static List<String> micro(Statement statement) {
        if (statement instanceof Statement.Write write) {
            return List.of(micro("w", write.key(), Long.toString(write.value())));
        }
        return statement instanceof Statement.Append append
                ? List.of(micro("append", append.key(), Long.toString(append.item())))
                : List.of();
    }

    private static String micro(String function, String key, String value) {
        return "[:" + function + " \"" + key + "\" " + value + "]";
    }
}

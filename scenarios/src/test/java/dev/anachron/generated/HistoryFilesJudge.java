package dev.anachron.generated;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import dev.anachron.result.HistoryEdn;
import dev.anachron.result.JsonLines;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code history.jsonl} and {@code history.edn} hold the answers that clients got, and no others.
 */
final class HistoryFilesJudge implements Judge {
    private static final String NIL = "nil";

    /** The ways in which Jepsen's models write an object that was never written. */
    private static final Set<Object> EMPTY = Set.of(NIL, "0", List.of(), Set.of());

    @Override
    public void judge(Result result, Findings findings) {
        List<String> lines =
                JsonLines.history(result.run().history()).text().lines().toList();
        for (Operation operation : result.operations()) {
            String line = lines.get(operation.id());
            if (!holds(JsonMapper.shared().readTree(line), operation)) {
                findings.defect("history.jsonl differs", operation.text() + " is " + line);
            }
        }
        List<Map<?, ?>> ends = new ArrayList<>();
        HistoryEdn.of(result.run())
                .text()
                .lines()
                .filter(line -> !line.startsWith(";"))
                .map(Edn::line)
                .filter(line -> ":ok".equals(line.get(":type")))
                .forEach(ends::add);
        boolean tuples = result.operations().stream()
                        .map(one -> one.command().key())
                        .distinct()
                        .count()
                > 1;
        for (Operation operation : result.operations()) {
            if (operation.ok() && !operation.value().equals(Value.of(false))) {
                Map<?, ?> end = ends.stream()
                        .filter(line ->
                                Integer.toString(operation.process()).equals(line.get(":process")))
                        .findFirst()
                        .orElse(Map.of());
                if (!ends.remove(end) || !holds(end, operation, tuples)) {
                    findings.defect("history.edn differs", operation.text() + " is " + end);
                    return;
                }
            }
        }
        ends.forEach(end ->
                findings.defect("history.edn has an answer that no client got", end.toString()));
    }

    private static boolean holds(JsonNode line, Operation operation) {
        boolean withoutSum = operation.command() instanceof Command.Add add && !add.answers();
        return line.path("client").stringValue().equals(operation.client().name())
                && line.path("outcome").stringValue().equals(operation.outcome().text())
                && line.path("invokedNanos").longValue() == operation.invokedNanos()
                && (operation.command().locks()
                        || scalars(line.path("value"))
                                .equals(scalars(
                                        tokens(withoutSum ? Value.NIL : operation.value()))));
    }

    private static List<String> scalars(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream()
                    .flatMap(item -> scalars(item).stream())
                    .sorted()
                    .toList();
        }
        return value.isObject()
                ? scalars(
                        value.has("value")
                                ? value.path("value")
                                : value.iterator().next())
                : List.of(value.isNull() ? NIL : value.toString());
    }

    private static List<String> scalars(Object tokens) {
        return tokens instanceof Collection<?> items
                ? items.stream()
                        .flatMap(item -> scalars(item).stream())
                        .sorted()
                        .toList()
                : List.of(tokens.toString());
    }

    private static boolean holds(Map<?, ?> line, Operation operation, boolean tuples) {
        if (!Long.toString(operation.returnedNanos()).equals(line.get(":time"))) {
            return false;
        }
        Object value = line.get(":value");
        if (operation.value() instanceof Value.Actions done) {
            return value instanceof List<?> micros && holds(micros, done.actions());
        }
        Object own = tuples && value instanceof List<?> tuple ? tuple.get(1) : value;
        if (operation.command() instanceof Command.Write write) {
            return tokens(write.value()).equals(own);
        }
        return !operation.isRead() || (own != null && shows(own, operation.value()));
    }

    /** A read by a condition also appears as reads of the objects that it did not find. */
    private static boolean holds(List<?> micros, List<Action> actions) {
        boolean conditions =
                actions.stream().anyMatch(action -> action.kind() == Action.Kind.LOOKED);
        List<Action> told = actions.stream()
                .filter(action -> action.kind() != Action.Kind.LOOKED)
                .toList();
        int next = 0;
        for (Object micro : micros) {
            List<?> parts = (List<?>) micro;
            if (next < told.size() && holds(parts, told.get(next))) {
                next++;
            } else if (!(conditions && parts.get(0).equals(":r") && EMPTY.contains(parts.get(2)))) {
                return false;
            }
        }
        return next == told.size();
    }

    private static boolean holds(List<?> micro, Action action) {
        String function = switch (action.kind()) {
            case WRITE -> ":w";
            case APPEND -> ":append";
            default -> ":r";
        };
        return micro.get(0).equals(function)
                && micro.get(1).equals('"' + action.key() + '"')
                && shows(micro.get(2), action.value());
    }

    private static boolean shows(Object written, Value value) {
        return written.equals(tokens(value))
                || (value.equals(Value.NIL) && EMPTY.contains(written));
    }

    /** A value as {@link Edn} returns it. */
    private static Object tokens(Value value) {
        switch (value) {
            case Value.Items set -> {
                return new HashSet<>(tokens(set.items()));
            }
            case Value.Listing list -> {
                return tokens(list.values());
            }
            case Value.Siblings siblings -> {
                return tokens(siblings.values());
            }
            case Value.Actions done -> {
                return tokens(done.actions().stream().map(Action::value).toList());
            }
            default -> {}
        }
        return value.text();
    }

    private static List<Object> tokens(List<Value> values) {
        return values.stream().map(HistoryFilesJudge::tokens).toList();
    }
}

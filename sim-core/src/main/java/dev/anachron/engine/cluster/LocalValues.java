package dev.anachron.engine.cluster;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.engine.process.SimProcess;
import dev.anachron.history.Operation;
import dev.anachron.trace.States;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Records how each node's own copy of an object changes over time, for the first objects that
 * clients use.
 */
public final class LocalValues {
    /** Each object is read after every handler, and a report could not show more. */
    private static final int MAX_OBJECTS = 40;

    private final Set<String> keys = new LinkedHashSet<>();
    private final Map<NodeId, Map<String, Value>> lastValues = new LinkedHashMap<>();
    private final List<States.LocalValue> changes = new ArrayList<>();
    private int operationsSeen;

    public void use(Command command) {
        if (command instanceof Command.Transaction transaction) {
            transaction.statements().stream()
                    .filter(statement -> statement.writes() || statement instanceof Statement.Read)
                    .forEach(statement -> use(statement.target()));
        } else if (!command.locks()) {
            use(command.key());
        }
    }

    private void use(String key) {
        if (keys.size() < MAX_OBJECTS) {
            keys.add(key);
        }
    }

    public void follow(List<Operation> history) {
        while (operationsSeen < history.size()) {
            use(history.get(operationsSeen++).command());
        }
    }

    void look(long atNanos, SimProcess process) {
        Map<String, Value> heldByNode =
                lastValues.computeIfAbsent(process.id, _ -> new LinkedHashMap<>());
        for (String key : keys) {
            Value value = process.life.isUp() ? process.life.node().localValue(key) : null;
            if (!Objects.equals(
                    value == null ? heldByNode.remove(key) : heldByNode.put(key, value), value)) {
                changes.add(new States.LocalValue(atNanos, process.id, key, value));
            }
        }
    }

    List<States.LocalValue> changes() {
        return List.copyOf(changes);
    }
}

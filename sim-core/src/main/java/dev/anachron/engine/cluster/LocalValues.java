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

/** Records what nodes hold of the first objects that clients use. */
public final class LocalValues {
    /** Each is read after every handler, and more would be too many for a reader. */
    private static final int OBJECTS = 40;

    private final Set<String> keys = new LinkedHashSet<>();
    private final Map<NodeId, Map<String, Value>> last = new LinkedHashMap<>();
    private final List<States.LocalValue> changes = new ArrayList<>();
    private int operations;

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
        if (keys.size() < OBJECTS) {
            keys.add(key);
        }
    }

    public void follow(List<Operation> history) {
        while (operations < history.size()) {
            use(history.get(operations++).command());
        }
    }

    void look(long atNanos, SimProcess process) {
        Map<String, Value> own = last.computeIfAbsent(process.id, _ -> new LinkedHashMap<>());
        for (String key : keys) {
            Value value = process.life.isUp() ? process.life.node().localValue(key) : null;
            if (!Objects.equals(value == null ? own.remove(key) : own.put(key, value), value)) {
                changes.add(new States.LocalValue(atNanos, process.id, key, value));
            }
        }
    }

    List<States.LocalValue> changes() {
        return List.copyOf(changes);
    }
}

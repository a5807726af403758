package dev.anachron.check.linearizability;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.check.Operations;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The presence of one item in a set, or in a list that grows. */
record ItemWithin(Value item) implements Aspect {
    private static final Value IN = Value.of(true);
    private static final Value OUT = Value.of(false);

    /**
     * All items in the commands and answers, each with its changes; empty if the object is neither
     * a set nor a list.
     */
    static Map<ItemWithin, List<Operation>> changes(List<Operation> all) {
        Map<ItemWithin, List<Operation>> changes = new LinkedHashMap<>();
        for (Operation operation : all) {
            Value item = itemOf(operation.command());
            if (item != null) {
                changes.computeIfAbsent(new ItemWithin(item), _ -> new ArrayList<>())
                        .add(operation);
            } else if (operation.isRead()) {
                Value.items(operation.value())
                        .forEach(read -> changes.computeIfAbsent(
                                new ItemWithin(read), _ -> new ArrayList<>()));
            } else {
                return new LinkedHashMap<>();
            }
        }
        return changes;
    }

    private static @Nullable Value itemOf(Command command) {
        return command instanceof Command.Append append && !(append.item() instanceof Value.Text)
                ? append.item()
                : Operations.setItem(command);
    }

    private boolean isIn(Value held) {
        return held instanceof Value.Listing list
                ? list.values().contains(item)
                : Value.Items.of(held).has(item);
    }

    @Override
    public @Nullable Value found(Operation operation) {
        if (!operation.ok() || !operation.isRead()) {
            return null;
        }
        return isIn(operation.value()) ? IN : OUT;
    }

    @Override
    public @Nullable Value missed(Operation operation) {
        return null;
    }

    @Override
    public @Nullable Value left(Operation operation) {
        if (!operation.ok()) {
            return null;
        }
        return operation.isRead() ? found(operation) : makes(operation);
    }

    @Override
    public @Nullable Value makes(Operation operation) {
        if (!item.equals(itemOf(operation.command()))) {
            return null;
        }
        return operation.command() instanceof Command.Remove ? OUT : IN;
    }

    @Override
    public @Nullable Value takes(Operation operation) {
        return null;
    }

    @Override
    public Value initial() {
        return OUT;
    }

    @Override
    public String text(Operation operation) {
        return operation.isRead()
                ? operation.command().text()
                        + (IN.equals(found(operation)) ? " with " : " without ")
                        + item.text()
                : operation.textWithoutClient();
    }

    @Override
    public String leaving(Value value) {
        return value.equals(IN) ? "put it in" : "taken it out";
    }

    @Override
    public String leavingAnythingBut(Value value) {
        return leaving(value.equals(IN) ? OUT : IN);
    }
}

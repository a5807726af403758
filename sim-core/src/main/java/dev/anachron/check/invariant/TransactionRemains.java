package dev.anachron.check.invariant;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.spi.FinalState;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells {@link Durability} whether a transaction survives in a database's final state. It does if
 * each of its writes took effect, and the items that it appended are still in their lists.
 */
final class TransactionRemains implements Remains {
    private final FinalState state;

    /** The items of each list. A list that a write has replaced is left out. */
    private final Map<String, Set<Value>> items = new LinkedHashMap<>();

    TransactionRemains(FinalState state, History history) {
        this.state = state;
        state.objects()
                .forEach((key, content) -> items.put(
                        key, new LinkedHashSet<>(Value.items(content.values().getFirst()))));
        for (Operation operation : history.operations()) {
            if (operation.command() instanceof Command.Transaction transaction) {
                transaction.statements().stream()
                        .filter(statement ->
                                statement.writes() && !(statement instanceof Statement.Append))
                        .forEach(statement -> items.remove(statement.target()));
            }
        }
    }

    /** The writes that a transaction's client was told of. */
    static List<Action> writes(Operation operation) {
        return operation.value() instanceof Value.Actions done
                ? done.actions().stream()
                        .filter(action -> action.kind().writes())
                        .toList()
                : List.of();
    }

    @Override
    public boolean has(Operation transaction) {
        return missing(transaction).isEmpty();
    }

    private Optional<Action> missing(Operation transaction) {
        for (Action write : writes(transaction)) {
            if (!isThere(write)) {
                return Optional.of(write);
            }
        }
        return Optional.empty();
    }

    private boolean isThere(Action write) {
        FinalState.Content content = state.objects().get(write.key());
        Set<Value> list = items.get(write.key());
        return content != null
                && content.writers().contains(write.writer())
                && (list == null || list.contains(write.value()));
    }

    @Override
    public String without(Operation lost) {
        Action write = missing(lost).orElseThrow();
        return ", and in the end " + write.key() + " is without its "
                + (write.kind() == Action.Kind.APPEND ? "item " : "write of ")
                + write.value().text() + ".";
    }

    @Override
    public boolean isUnknown() {
        return false;
    }
}

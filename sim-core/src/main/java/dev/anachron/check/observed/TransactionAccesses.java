package dev.anachron.check.observed;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.check.txn.PredicateReads;
import dev.anachron.check.txn.TransactionNames;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Divides transactions into operations on single objects. Each lasts as long as its transaction.
 */
final class TransactionAccesses {
    private final SortedMap<String, Accesses> objects = new TreeMap<>();
    private final History history;

    /** By object, the first transaction without an answer that computes its value. */
    private final Map<String, Operation> firstUnanswered = new LinkedHashMap<>();

    private @Nullable Map<String, Operation> byName;

    TransactionAccesses(History history) {
        this.history = history;
        history.operations().forEach(this::addChanges);
        PredicateReads predicates =
                new PredicateReads(history.operations(), new TreeSet<>(objects.keySet()));
        for (Operation transaction : history.operations()) {
            if (transaction.ok() && transaction.value() instanceof Value.Actions done) {
                for (Action action : predicates.onObjects(done.actions())) {
                    if (!action.kind().writes()) {
                        addRead(transaction, action);
                    }
                }
            }
        }
        firstUnanswered
                .keySet()
                .forEach(key -> object(key).changes().sort(Comparator.comparingInt(Operation::id)));
    }

    Collection<Accesses> byObject() {
        return objects.values();
    }

    private Accesses object(String key) {
        return objects.computeIfAbsent(key, _ -> new Accesses(true));
    }

    private void addChanges(Operation transaction) {
        if (transaction.value() instanceof Value.Actions done) {
            for (Action action : done.actions()) {
                if (action.kind().writes()) {
                    add(
                            transaction,
                            action.kind() == Action.Kind.APPEND
                                    ? new Command.Append(action.key(), action.value())
                                    : new Command.Write(action.key(), action.value()));
                }
            }
        } else if (transaction.outcome() == Outcome.INFO
                && transaction.command() instanceof Command.Transaction asked) {
            for (Statement statement : asked.statements()) {
                if (statement instanceof Statement.Write write) {
                    add(transaction, new Command.Write(write.key(), write.value()));
                } else if (statement instanceof Statement.Append append) {
                    add(transaction, new Command.Append(append.key(), Value.of(append.item())));
                } else if (statement.writes()) {
                    firstUnanswered.putIfAbsent(statement.target(), transaction);
                }
            }
        }
    }

    private void add(Operation transaction, Command change) {
        object(change.key()).add(transaction.part(change, transaction.outcome(), Value.NIL));
    }

    private void addRead(Operation transaction, Action read) {
        Accesses object = object(read.key());
        object.add(transaction.part(new Command.Read(read.key()), Outcome.OK, read.value()));
        if (read.writer().isEmpty() && read.value() instanceof Value.Int) {
            object.initial().add(read.value());
        }
        // A transaction without an answer may have computed any number, unless the read names
        // another writer.
        Operation unanswered = firstUnanswered.get(read.key());
        if (unanswered != null && read.value() instanceof Value.Int) {
            byName = byName == null ? TransactionNames.of(history) : byName;
            Operation writer = byName.getOrDefault(TransactionNames.writer(read), unanswered);
            if (!writer.ok()) {
                add(writer, new Command.Write(read.key(), read.value()));
            }
        }
    }
}

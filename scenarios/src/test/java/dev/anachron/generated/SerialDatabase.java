package dev.anachron.generated;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.Statement;
import dev.anachron.base.Value;
import dev.anachron.history.Operation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Executes the statements of one transaction, with no other one beside it. */
final class SerialDatabase {
    private final SortedMap<String, Value> objects;
    private final Value initially;
    private final Map<String, Long> known = new HashMap<>();
    private final List<Effect> effects = new ArrayList<>();

    /** An action without what the store says about versions. */
    private record Effect(Action.Kind kind, String key, Value value) {}

    private SerialDatabase(SortedMap<String, Value> objects, Value initially) {
        this.objects = new TreeMap<>(objects);
        this.initially = initially;
    }

    /**
     * The objects after a transaction; none if it would have had another answer. No client saw what
     * a transaction without an answer read, so each of its conditions may have ended it or not.
     */
    static List<SortedMap<String, Value>> after(
            SortedMap<String, Value> objects, Operation transaction, Value initially) {
        SerialDatabase database = new SerialDatabase(objects, initially);
        List<SortedMap<String, Value>> ends = new ArrayList<>();
        for (Statement statement : ((Command.Transaction) transaction.command()).statements()) {
            if (statement instanceof Statement.OnlyIf && !transaction.ok()) {
                ends.add(new TreeMap<>(database.objects));
            } else if (statement instanceof Statement.OnlyIf only && !database.meets(only)) {
                break;
            }
            database.execute(statement);
        }
        if (!(transaction.value() instanceof Value.Actions told)
                || comparable(told.actions().stream()
                                .map(action ->
                                        new Effect(action.kind(), action.key(), action.value()))
                                .toList())
                        .equals(comparable(database.effects))) {
            ends.add(database.objects);
        }
        return ends;
    }

    /** Each node answers a read by a condition for its own objects, in any order. */
    private static List<Effect> comparable(List<Effect> effects) {
        List<Effect> all = new ArrayList<>(effects);
        all.removeIf(effect -> effect.kind == Action.Kind.LOOKED);
        for (int from = 0, to = 0; from < all.size(); from = ++to) {
            while (to < all.size() && all.get(to).kind == Action.Kind.FOUND) {
                to++;
            }
            all.subList(from, to).sort(Comparator.comparing(Effect::toString));
        }
        return all;
    }

    private boolean meets(Statement.OnlyIf only) {
        long sum = known.values().stream().mapToLong(number -> number).sum();
        return only.least() ? sum >= only.bound() : sum <= only.bound();
    }

    private void execute(Statement statement) {
        if (statement instanceof Statement.Read read) {
            read(Action.Kind.READ, read.key());
        } else if (statement instanceof Statement.ReadAll all) {
            List<String> found = objects.keySet().stream()
                    .filter(key -> key.startsWith(all.beginning()))
                    .toList();
            found.forEach(key -> read(Action.Kind.FOUND, key));
        } else if (statement instanceof Statement.Write write) {
            write(write.key(), write.value());
        } else if (statement instanceof Statement.Change change) {
            write(change.key(), known.getOrDefault(change.key(), 0L) + change.by());
        } else if (statement instanceof Statement.Add add) {
            write(add.key(), Changes.number(read(Action.Kind.READ, add.key())) + add.by());
        } else if (statement instanceof Statement.Append append) {
            List<Value> items = new ArrayList<>(
                    objects.get(append.key()) instanceof Value.Listing list
                            ? list.values()
                            : List.of());
            items.add(Value.of(append.item()));
            objects.put(append.key(), new Value.Listing(items));
            effects.add(new Effect(Action.Kind.APPEND, append.key(), Value.of(append.item())));
        }
    }

    private Value read(Action.Kind kind, String key) {
        Value value = objects.getOrDefault(key, initially);
        effects.add(new Effect(kind, key, value));
        if (value instanceof Value.Int number) {
            known.put(key, number.number());
        }
        return value;
    }

    private void write(String key, long number) {
        objects.put(key, Value.of(number));
        known.put(key, number);
        effects.add(new Effect(Action.Kind.WRITE, key, Value.of(number)));
    }
}

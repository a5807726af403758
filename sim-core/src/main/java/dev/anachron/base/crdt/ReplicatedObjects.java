package dev.anachron.base.crdt;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.base.crdt.Update.Added;
import dev.anachron.base.crdt.Update.Assigned;
import dev.anachron.base.crdt.Update.Cleared;
import dev.anachron.base.crdt.Update.Included;
import dev.anachron.base.crdt.Update.Inserted;
import dev.anachron.base.crdt.Update.Placed;
import dev.anachron.base.crdt.Update.Removed;
import dev.anachron.base.crdt.Update.Reset;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * All CRDTs of one replica, as an immutable value. It turns commands into updates, applies updates,
 * and merges with another replica. The type of an object follows from its commands: additions
 * belong to counters, insertions to sets, writes to keys of the map, and appended items to
 * sequences. A deletion belongs to any type, and removes what its replica has seen.
 */
public record ReplicatedObjects(
        SortedMap<String, PnCounter> counters,
        SortedMap<String, GSet> growingSets,
        SortedMap<String, OrSet> sets,
        LwwMap registers,
        SortedMap<String, Rga> sequences)
        implements Described {
    public static final ReplicatedObjects NONE = new ReplicatedObjects(
            new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), LwwMap.EMPTY, new TreeMap<>());

    public ReplicatedObjects {
        counters = Maps.copyOf(counters);
        growingSets = Maps.copyOf(growingSets);
        sets = Maps.copyOf(sets);
        sequences = Maps.copyOf(sequences);
    }

    public Value value(String key) {
        Crdt<?> object = counters.get(key);
        object = object == null ? growingSets.get(key) : object;
        object = object == null ? sets.get(key) : object;
        object = object == null ? sequences.get(key) : object;
        if (object == null) {
            return registers.get(key);
        }
        Value value = object.value();
        // Each deletion is also noted among the registers. A deleted object that is empty reads as
        // nil.
        return Value.isEmpty(value) && registers.entries().containsKey(key) ? Value.NIL : value;
    }

    /**
     * The update for a command, given the present state; null if no type has this command.
     *
     * @param id greater than all ids that this replica knows; its epoch is the replica's number
     */
    public @Nullable Update update(Command command, Types types, Version id) {
        String key = command.key();
        return switch (command) {
            case Command.Add add ->
                add.delta() < 0 && types.counters() == Types.Counters.G_COUNTER
                        ? null
                        : new Added(key, id.epoch(), add.delta());
            case Command.Insert insert ->
                types.sets() == Types.Sets.G_SET
                        ? new Included(key, insert.item())
                        : new Inserted(key, insert.item(), id);
            case Command.Remove remove ->
                types.sets() == Types.Sets.G_SET
                        ? null
                        : new Removed(
                                key, sets.getOrDefault(key, OrSet.EMPTY).tagsOf(remove.item()));
            case Command.Append append -> {
                Version last = sequences.getOrDefault(key, Rga.EMPTY).last();
                yield new Placed(key, id, last, Rga.elementsOf(append.item()));
            }
            case Command.Write write -> new Assigned(key, write.value(), id);
            case Command.Delete _ -> deletion(key, types, id);
            default -> null;
        };
    }

    /** The update that deletes an object; null for a type that only grows. */
    private @Nullable Update deletion(String key, Types types, Version id) {
        PnCounter counter = counters.get(key);
        OrSet set = sets.get(key);
        Rga sequence = sequences.get(key);
        if (counter != null) {
            return types.counters() == Types.Counters.G_COUNTER ? null : new Reset(key, counter);
        } else if (set != null) {
            return new Cleared(key, List.copyOf(set.added().keySet()), id);
        } else if (sequence != null) {
            return new Cleared(
                    key, sequence.shown().stream().map(Rga.Element::id).toList(), id);
        }
        return growingSets.containsKey(key) ? null : new Assigned(key, Value.NIL, id);
    }

    /** The state of the objects after an update of this replica or another one. */
    public ReplicatedObjects after(Update update) {
        String key = update.key();
        return switch (update) {
            case Added added -> withCounter(key, old -> old.plus(added.replica(), added.amount()));
            case Inserted inserted ->
                withSet(key, old -> old.with(inserted.item(), inserted.tag()));
            case Removed removed -> withSet(key, old -> old.without(removed.tags()));
            case Included included -> withGrowingSet(key, old -> old.with(included.item()));
            case Placed placed ->
                withSequence(key, old -> old.with(placed.id(), placed.after(), placed.items()));
            case Reset reset -> withCounter(key, old -> old.without(reset.seen()));
            case Cleared cleared -> {
                ReplicatedObjects rest = sequences.containsKey(key)
                        ? withSequence(key, old -> old.without(cleared.seen()))
                        : withSet(key, old -> old.without(cleared.seen()));
                yield rest.after(new Assigned(key, Value.NIL, cleared.time()));
            }
            case Assigned assigned -> {
                LwwMap map = registers.with(key, assigned.value(), assigned.time());
                yield new ReplicatedObjects(counters, growingSets, sets, map, sequences);
            }
        };
    }

    private ReplicatedObjects withCounter(String key, UnaryOperator<PnCounter> change) {
        return new ReplicatedObjects(
                changed(counters, key, PnCounter.ZERO, change),
                growingSets,
                sets,
                registers,
                sequences);
    }

    private ReplicatedObjects withGrowingSet(String key, UnaryOperator<GSet> change) {
        return new ReplicatedObjects(
                counters,
                changed(growingSets, key, GSet.EMPTY, change),
                sets,
                registers,
                sequences);
    }

    private ReplicatedObjects withSet(String key, UnaryOperator<OrSet> change) {
        return new ReplicatedObjects(
                counters,
                growingSets,
                changed(sets, key, OrSet.EMPTY, change),
                registers,
                sequences);
    }

    private ReplicatedObjects withSequence(String key, UnaryOperator<Rga> change) {
        return new ReplicatedObjects(
                counters, growingSets, sets, registers, changed(sequences, key, Rga.EMPTY, change));
    }

    private static <T> SortedMap<String, T> changed(
            SortedMap<String, T> objects, String key, T fresh, UnaryOperator<T> change) {
        return PersistentMap.of(objects).with(key, change.apply(objects.getOrDefault(key, fresh)));
    }

    /** Merges each object with the same one of the other replica. */
    public ReplicatedObjects merge(ReplicatedObjects other) {
        return new ReplicatedObjects(
                Maps.union(counters, other.counters, Crdt::merge),
                Maps.union(growingSets, other.growingSets, Crdt::merge),
                Maps.union(sets, other.sets, Crdt::merge),
                registers.merge(other.registers),
                Maps.union(sequences, other.sequences, Crdt::merge));
    }

    public int count() {
        return counters.size()
                + growingSets.size()
                + sets.size()
                + registers.entries().size()
                + sequences.size();
    }

    @Override
    public void describe(Description to) {
        describe(counters, to);
        describe(growingSets, to);
        describe(sets, to);
        to.value(registers);
        describe(sequences, to);
    }

    private static void describe(SortedMap<String, ? extends Described> objects, Description to) {
        objects.forEach((key, object) -> to.key(key).word("is").value(object));
    }
}

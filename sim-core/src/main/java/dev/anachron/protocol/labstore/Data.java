package dev.anachron.protocol.labstore;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.spi.Store.Cell;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** The objects in a lab node's memory, as an immutable map from key to value and version. */
record Data(SortedMap<String, Cell> cells) implements Described {
    static final Data NONE = new Data(new TreeMap<>());
    private static final Cell NOTHING = new Cell(Value.NIL, Version.NONE);

    Data {
        cells = Collections.unmodifiableSortedMap(new TreeMap<>(cells));
    }

    Cell get(String key) {
        return cells.getOrDefault(key, NOTHING);
    }

    Data after(Command command, Version version) {
        Value before = get(command.key()).value();
        Value after = command.matches(before) ? command.appliedTo(before) : before;
        SortedMap<String, Cell> more = new TreeMap<>(cells);
        more.put(command.key(), new Cell(after, version));
        return new Data(more);
    }

    Data without(String key) {
        SortedMap<String, Cell> fewer = new TreeMap<>(cells);
        fewer.remove(key);
        return new Data(fewer);
    }

    /** What the leader sends replaces what a follower has, and nothing is removed. */
    Data with(Data sent) {
        SortedMap<String, Cell> more = new TreeMap<>(cells);
        more.putAll(sent.cells);
        return new Data(more);
    }

    @Override
    public void describe(Description to) {
        cells.forEach((key, cell) -> to.assign(key, cell.value()).value(cell.version()));
    }
}

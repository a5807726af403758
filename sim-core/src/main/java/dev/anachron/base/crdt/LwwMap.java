package dev.anachron.base.crdt;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.Value;
import dev.anachron.base.Version;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A map in which the last write of each key wins (RR-7506, section 3.2). A deletion is a write of
 * no value. It keeps its time, since otherwise an older value would return.
 *
 * @param entries the last write of each key
 */
public record LwwMap(SortedMap<String, Entry> entries) implements Described {
    public static final LwwMap EMPTY = new LwwMap(new TreeMap<>());

    /** A value and the time of its write. The replica's number distinguishes equal times. */
    public record Entry(Value value, Version time) {
        Entry later(Entry other) {
            return other.time.compareTo(time) > 0 ? other : this;
        }
    }

    public LwwMap {
        entries = Maps.copyOf(entries);
    }

    /** Writes a value. Each operation may be applied several times, in any order. */
    public LwwMap with(String key, Value value, Version time) {
        return new LwwMap(Maps.with(entries, key, new Entry(value, time), Entry::later));
    }

    public LwwMap merge(LwwMap other) {
        return new LwwMap(Maps.union(entries, other.entries, Entry::later));
    }

    public Value get(String key) {
        Entry entry = entries.get(key);
        return entry == null ? Value.NIL : entry.value;
    }

    @Override
    public void describe(Description to) {
        entries.forEach((key, entry) -> to.assign(key, entry.value).value(entry.time));
    }
}

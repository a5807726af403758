package dev.anachron.spi;

import dev.anachron.base.Value;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/**
 * What a store holds at the end of a run, once its nodes have told each other all that they know.
 * It decides which acknowledged changes are lost where versions cannot: a merge or a commit may
 * drop a change and keep a later one.
 *
 * <p>A protocol computes it, since the clients' answers would miss unread data, and running on
 * until all faults heal might never end.
 *
 * @param objects those that were written, by name
 */
public record FinalState(SortedMap<String, Content> objects) {
    public FinalState {
        objects = Collections.unmodifiableSortedMap(new TreeMap<>(objects));
    }

    /**
     * One object.
     *
     * @param initial its value before the first write
     * @param values its value; several if replicas will go on to differ
     * @param writers the transactions whose writes took effect on it, as {@code Action.writer}
     *     names them
     */
    public record Content(Value initial, List<Value> values, SortedSet<String> writers) {
        /** An object of a store without transactions. */
        public Content(List<Value> values) {
            this(Value.NIL, values, Collections.emptySortedSet());
        }
    }

    /** The values of an object, which may never have been written. */
    public List<Value> values(String key) {
        Content content = objects.get(key);
        return content == null ? List.of(Value.NIL) : content.values;
    }
}

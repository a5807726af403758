package dev.anachron.picture.view.timeline;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The operations that a timeline emphasises.
 *
 * @param stale the operations that returned an old value, by number
 * @param labels the texts at single operations, by number
 * @param missed the missed operation and the one that missed it, which an arrow connects; null for
 *     none
 */
public record Highlights(
        SortedSet<Integer> stale,
        SortedMap<Integer, String> labels,
        @Nullable Arrow missed) {
    /**
     * A violation of real-time order.
     *
     * @param earlier the operation that had ended
     * @param later the operation that did not see it
     */
    public record Arrow(int earlier, int later) {}

    /** The labelled operations in order. */
    List<Integer> labelled() {
        return List.copyOf(labels.keySet());
    }
}

package dev.anachron.protocol.quorum;

import dev.anachron.base.NodeId;
import dev.anachron.protocol.quorum.Replica.Hint;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The writes that a node keeps for other replicas. They pile up during a partition, so no request
 * looks at all of them.
 */
final class Hints {
    private final List<Hint> all = new ArrayList<>();
    private final SortedMap<NodeId, Integer> countsByHome = new TreeMap<>();

    // The two maps cover the first 'indexed' hints, and catch up when they are read.
    private final Map<String, Cell> newestByKey = new LinkedHashMap<>();
    private final Map<NodeId, Long> oldestNanosByHome = new LinkedHashMap<>();
    private int indexed;

    void add(Hint hint) {
        all.add(hint);
        countsByHome.merge(hint.home(), 1, Integer::sum);
    }

    private void index() {
        for (; indexed < all.size(); indexed++) {
            Hint hint = all.get(indexed);
            newestByKey.merge(hint.key(), hint.cell(), Cell::merge);
            oldestNanosByHome.merge(hint.home(), hint.sinceNanos(), Math::min);
        }
    }

    void removeIf(Predicate<Hint> which) {
        matching(which)
                .forEach(hint -> countsByHome.computeIfPresent(
                        hint.home(), (home, count) -> count == 1 ? null : count - 1));
        if (all.removeIf(which)) {
            newestByKey.clear();
            oldestNanosByHome.clear();
            indexed = 0;
        }
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** In the order in which they were stored. */
    List<Hint> all() {
        return List.copyOf(all);
    }

    List<Hint> matching(Predicate<Hint> which) {
        return all.stream().filter(which).toList();
    }

    /** A replica's own cell, merged with the hints for its object. */
    Cell mergedWith(String key, Cell own) {
        index();
        Cell hinted = newestByKey.get(key);
        return hinted == null ? own : own.merge(hinted);
    }

    boolean hasOneBefore(NodeId home, long nanos) {
        index();
        return oldestNanosByHome.getOrDefault(home, Long.MAX_VALUE) < nanos;
    }

    SortedMap<NodeId, Integer> countsByHome() {
        return new TreeMap<>(countsByHome);
    }
}

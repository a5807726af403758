package dev.anachron.check.order.dependency;

import dev.anachron.base.Version;
import dev.anachron.check.IntList;
import dev.anachron.check.order.version.VersionOrder;

import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@link VersionOrder} of changes as edges, each from a change to a later one of its object.
 */
final class StoreOrder {
    final IntList before = new IntList();
    final IntList after = new IntList();

    /**
     * Adds the edges between the changes of one object.
     *
     * @param changes the changes whose versions are known; this method sorts them
     * @param versions by operation
     */
    void add(List<Integer> changes, Version[] versions, boolean leaderless) {
        changes.sort(Comparator.comparing(change -> versions[change]));
        if (leaderless) {
            for (int i = 1; i < changes.size(); i++) {
                addEdge(changes.get(i - 1), changes.get(i));
            }
        } else {
            addLogs(changes, versions);
        }
    }

    /**
     * When logs have diverged, an entry comes after those at earlier positions whose epoch is not
     * later.
     */
    private void addLogs(List<Integer> changes, Version[] versions) {
        SortedMap<Long, Integer> lastOfEpoch = new TreeMap<>();
        for (int change : changes) {
            Version version = versions[change];
            for (int last : lastOfEpoch.headMap(version.epoch() + 1).values()) {
                if (versions[last].precedes(version)) {
                    addEdge(last, change);
                }
            }
            lastOfEpoch.put(version.epoch(), change);
        }
    }

    private void addEdge(int earlier, int later) {
        before.add(earlier);
        after.add(later);
    }
}

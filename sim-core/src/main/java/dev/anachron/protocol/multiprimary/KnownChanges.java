package dev.anachron.protocol.multiprimary;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.VersionVector;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Stores all changes that a primary knows, and finds those that another primary lacks. The changes
 * of each primary must be added in order.
 */
final class KnownChanges {
    private final List<Change> changes = new ArrayList<>();

    /**
     * By primary, the indexes of its changes in {@code changes}. A version's epoch is the number of
     * its primary.
     */
    private final Map<Long, List<Integer>> places = new TreeMap<>();

    void add(Change change) {
        places.computeIfAbsent(change.version().epoch(), _ -> new ArrayList<>())
                .add(changes.size());
        changes.add(change);
    }

    int size() {
        return changes.size();
    }

    /** The changes that a vector without gaps lacks, in the order of their arrival. */
    List<Change> missingIn(VersionVector known) {
        List<Integer> missing = new ArrayList<>();
        for (List<Integer> ofOne : places.values()) {
            int first = BinarySearch.firstIndex(
                    ofOne, at -> !known.covers(changes.get(at).version()));
            missing.addAll(ofOne.subList(first, ofOne.size()));
        }
        return missing.stream().sorted().map(changes::get).toList();
    }
}

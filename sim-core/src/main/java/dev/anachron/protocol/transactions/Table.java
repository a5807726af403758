package dev.anachron.protocol.transactions;

import dev.anachron.base.ShownText;
import dev.anachron.base.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** All committed versions of a node's objects, in the order of their commits. */
final class Table {
    private final SortedMap<String, List<StoredVersion>> versions = new TreeMap<>();
    private final StoredVersion first;
    private long latest;

    /**
     * A version.
     *
     * @param number this version's place among the object's versions, from 1
     * @param time when it was committed, by the clock that orders commits
     * @param by the transaction; null for the first version
     */
    record StoredVersion(
            Value value, long number, long time, @Nullable TransactionKey by) {
        /** The name of the version's transaction in histories. */
        String writer() {
            return by == null ? "" : by.text();
        }

        /**
         * The name of the version's transaction in stories, with the client instead of its
         * connection.
         */
        String shownWriter() {
            return by == null ? "" : ShownText.of(by);
        }
    }

    Table(Value initially) {
        this.first = new StoredVersion(initially, 0, 0, null);
    }

    /** The value of an object before its first write. */
    Value initially() {
        return first.value;
    }

    StoredVersion newest(String key) {
        return at(key, Long.MAX_VALUE);
    }

    /** The last version committed up to a moment. */
    StoredVersion at(String key, long time) {
        List<StoredVersion> all = versions(key);
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).time <= time) {
                return all.get(i);
            }
        }
        return first;
    }

    /** The objects with versions whose names begin like this. */
    List<String> beginning(String beginning) {
        return versions.tailMap(beginning).keySet().stream()
                .takeWhile(key -> key.startsWith(beginning))
                .toList();
    }

    /** The committed versions of an object. */
    List<StoredVersion> versions(String key) {
        return versions.getOrDefault(key, List.of());
    }

    /** The time of the newest version. */
    long latest() {
        return latest;
    }

    void add(String key, StoredVersion version) {
        latest = Math.max(latest, version.time);
        versions.computeIfAbsent(key, _ -> new ArrayList<>()).add(version);
    }

    int size() {
        return versions.size();
    }
}

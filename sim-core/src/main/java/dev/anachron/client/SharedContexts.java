package dev.anachron.client;

import dev.anachron.base.Command;
import dev.anachron.base.VersionVector;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the connections of an open client share if the store has dotted version vectors. Otherwise each connection would
 * leave a sibling of its own.
 */
final class SharedContexts {
    private final SortedMap<String, VersionVector> known = new TreeMap<>();
    private long serial;

    /** A number above that of any connection's operation, so that the store can order the client's writes. */
    long serialAfter(long ofConnection) {
        serial = Math.max(serial, ofConnection) + 1;
        return serial;
    }

    /** The versions of the object that any connection has seen before this change. */
    VersionVector known(Command command) {
        return command.readsOnly()
                ? VersionVector.NONE
                : known.getOrDefault(command.key(), VersionVector.NONE);
    }

    /** Answers arrive in any order, so a later one adds to the earlier ones. */
    void knows(String key, VersionVector versions) {
        known.merge(key, versions, VersionVector::merge);
    }
}

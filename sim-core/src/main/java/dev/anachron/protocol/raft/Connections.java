package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Request;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Drops the copies of a request that the network made, as TCP would. Used with
 * {@code deduplicate: false}: a client may repeat a change, but the network cannot.
 */
final class Connections {
    private final Map<Connection, Request> latest = new LinkedHashMap<>();

    private record Connection(NodeId sender, NodeId client) {}

    /** Whether this sender has not delivered this attempt or a later one before. */
    boolean isNew(NodeId sender, Request change) {
        Connection connection = new Connection(sender, change.client());
        Request before = latest.get(connection);
        if (before != null
                && (change.serial() < before.serial()
                        || (change.serial() == before.serial()
                                && change.attempt() <= before.attempt()))) {
            return false;
        }
        latest.put(connection, change);
        return true;
    }
}

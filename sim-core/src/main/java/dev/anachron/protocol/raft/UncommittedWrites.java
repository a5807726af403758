package dev.anachron.protocol.raft;

import dev.anachron.base.Version;

import org.jspecify.annotations.Nullable;

/**
 * Computes a server's state including uncommitted entries, for weak reads and changes. A failover
 * can lose these entries.
 */
final class UncommittedWrites {
    /** A second state machine that runs ahead of the first; null until it is needed. */
    private @Nullable Replica ahead;

    /** The state after the whole log. */
    Replica all(Server server) {
        return upTo(server.log.lastIndex(), server);
    }

    /** The state after all entries up to this one, or a later state. */
    Replica upTo(long index, Server server) {
        if (index <= server.replica.applied().position()) {
            return server.replica;
        }
        if (ahead == null || !isInLog(ahead.applied(), server.log)) {
            ahead = server.replica.copy();
        }
        while (ahead.applied().position() < Math.min(index, server.log.lastIndex())) {
            LogEntry next = server.log.get(ahead.applied().position() + 1);
            if (next.content() instanceof LogEntry.ClientCommand command) {
                ahead.apply(next, command);
            } else {
                ahead.skip(next);
            }
        }
        return ahead;
    }

    /** A snapshot or another leader may have replaced the entry. */
    private static boolean isInLog(Version entry, RaftLog log) {
        return entry.position() >= log.base().position()
                && entry.position() <= log.lastIndex()
                && log.termAt(entry.position()) == entry.epoch();
    }
}

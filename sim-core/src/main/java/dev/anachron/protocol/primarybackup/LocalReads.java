package dev.anachron.protocol.primarybackup;

import dev.anachron.spi.Request;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Holds back strong reads until the pending changes of their object are done. This makes reads
 * linearizable at any node for which the primary waits. Such a node has every change that another
 * node may show, so a read only waits if a change of its object is not done yet (Terrace and
 * Freedman, "Object storage on CRAQ", 2009; Azure Cosmos DB's read barrier). No clock is needed.
 */
final class LocalReads {
    private final Replica replica;

    /** The reads by the position for which they wait. */
    private final SortedMap<Long, List<Request>> waiting = new TreeMap<>();

    LocalReads(Replica replica) {
        this.replica = replica;
    }

    /**
     * The position of the last change of the read's object that this node has not applied, although
     * another node may have; 0 if none.
     */
    long lacks(Request read, long appliedUpTo) {
        for (long position = replica.log.lastPosition(); position > appliedUpTo; position--) {
            if (replica.log.get(position).content() instanceof Entry.Change change
                    && change.command().key().equals(read.command().key())) {
                return position;
            }
        }
        return 0;
    }

    void await(Request read, long position) {
        waiting.computeIfAbsent(position, _ -> new ArrayList<>()).add(read);
    }

    /** Passes on the reads that wait no longer. A new primary may have removed the entry of one. */
    void release(Consumer<Request> then) {
        if (waiting.isEmpty()) {
            return;
        }
        long done = replica.done();
        boolean releasesAll = done == replica.log.lastPosition() || !replica.isOnline();
        while (!waiting.isEmpty() && (releasesAll || waiting.firstKey() <= done)) {
            Objects.requireNonNull(waiting.remove(waiting.firstKey())).forEach(then);
        }
    }
}

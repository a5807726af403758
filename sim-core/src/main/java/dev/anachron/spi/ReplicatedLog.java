package dev.anachron.spi;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's part in a replicated log that belongs to another protocol, which keeps its data there as
 * on a disk. The other protocol passes on all messages and timers that are not its own.
 */
public interface ReplicatedLog extends Node {
    /** Makes such nodes. */
    @FunctionalInterface
    interface Maker {
        ReplicatedLog make(NodeContext context, Reader reader);
    }

    /** The other protocol. */
    @FunctionalInterface
    interface Reader {
        /** An entry can no longer be lost. It is called on every node, in the order of the log. */
        void committed(long position, List<Durable> records, Outbox out);
    }

    /**
     * The term in which this node leads and knows all entries of its predecessors; 0 if it does not
     * lead.
     */
    long leadsIn();

    /** The node that leads, as far as this one knows. */
    @Nullable
    NodeId leader();

    /** Puts an entry at the end of the log and returns its position. Only a leader may do this. */
    long append(List<Durable> records, Outbox out);

    /** The last entry of this node's log, which may not be committed yet. */
    default Version last() {
        return Version.NONE;
    }

    /** The records of all entries up to {@link #last}. */
    default List<Durable> records() {
        return List.of();
    }
}

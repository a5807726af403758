package dev.anachron.client;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Response;

import org.jspecify.annotations.Nullable;

/** Records the operations of clients; the engine adds the true time. */
public interface OperationLog {
    /** Records the beginning of an operation; returns its number. */
    int invoked(NodeId client, int process, Command command);

    /**
     * Records the end of an operation. {@code done} and {@code servedBy} are null unless the
     * outcome is {@code OK}.
     */
    void returned(
            int operation,
            Outcome outcome,
            Response.@Nullable Done done,
            @Nullable NodeId servedBy);

    /**
     * Whether the network has made a copy of a request of this operation that may still take
     * effect.
     */
    default boolean hasOpenCopy(NodeId client, long serial) {
        return false;
    }

    /**
     * Whether a request that is due is left out, since the cluster is still starting and it would
     * only pile up.
     *
     * @param busy whether the client is already waiting for an answer
     */
    default boolean holdsBack(NodeId client, boolean busy) {
        return false;
    }

    /** Records a request that was due while its client was busy or held back. */
    default void skipped(NodeId client, Command command) {}
}

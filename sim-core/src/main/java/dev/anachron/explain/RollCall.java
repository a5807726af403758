package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Response;
import dev.anachron.trace.CriticalPaths.Kind;
import dev.anachron.trace.CriticalPaths.Part;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step of an outage's story: a node or client ({@code caller}) asked several peers, and this is
 * what became of each request. For example, a leader asked four followers: one answered, one was
 * down, and two requests were lost.
 *
 * @param untilNanos the moment by which the answers count
 * @param what the caller's own words for what it awaited; empty if it gave none
 * @param tooFew whether the caller got fewer answers than it needed
 */
public record RollCall(
        long atNanos, long untilNanos, NodeId caller, String what, List<Peer> peers, boolean tooFew)
        implements OutageClaim {
    /** What became of a request. The constants are ordered by how far the request got. */
    public enum ReplyStatus {
        /** The peer never took the message up. */
        UNDER_WAY,
        DOWN,
        PAUSED,
        LOST,
        QUEUE_FULL,
        /** The message was taken up or answered too late. */
        LATE,
        /** The peer took the message up, and sent the caller nothing in time. */
        SILENT,
        /**
         * The peer took the message up. Whether one of its later messages was the answer is not
         * known.
         */
        RECEIVED,
        ANSWER_LOST,
        REFUSED,
        ANSWERED
    }

    /**
     * One request of the caller, and what became of it.
     *
     * @param fault the strike that lost or delayed the message, or its answer
     * @param why the peer's reason for a refusal, also for a late one; empty for none
     * @param answer the response with which a node refused or redirected a client
     * @param delay the longest part of the time of a late message
     * @param resumed the end of a pause after which the peer took the message up or answered it in
     *     time
     */
    public record Peer(
            Sent message,
            ReplyStatus fate,
            @Nullable FaultChanged fault,
            String why,
            @Nullable Response answer,
            @Nullable Part delay,
            boolean received,
            @Nullable ProcessChanged resumed) {
        /**
         * Whether this peer kept the caller waiting. An answer that was only on its usual way kept
         * no one waiting for long.
         */
        public boolean isObstacle() {
            return fate != ReplyStatus.RECEIVED
                    && fate != ReplyStatus.ANSWERED
                    && (delay == null || delay.kind() != Kind.NETWORK || fault != null);
        }

        public NodeId node() {
            return message.to();
        }
    }

    public boolean hasObstacle() {
        return peers.stream().anyMatch(Peer::isObstacle);
    }
}

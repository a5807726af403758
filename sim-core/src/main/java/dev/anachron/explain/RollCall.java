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
 * The peers that a node or client asked, each with the recorded end of its message.
 *
 * @param untilNanos the moment by which the answers count
 * @param what what the caller said that it waited for; empty if it said nothing
 * @param tooFew whether fewer can have answered than the caller said that it needed
 */
public record RollCall(
        long atNanos, long untilNanos, NodeId caller, String what, List<Peer> peers, boolean tooFew)
        implements OutageClaim {
    /** How far a message came, the least first. */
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
        /** The peer took the message up. Whether one of its later messages was the answer is not known. */
        RECEIVED,
        ANSWER_LOST,
        REFUSED,
        ANSWERED
    }

    /**
     * One message with its end.
     *
     * @param fault the strike that lost or delayed the message, or its answer
     * @param why the peer's reason for a refusal, also for a late one; empty for none
     * @param answer the response with which a node put a client off
     * @param delay the longest part of the time of a late message
     * @param resumed the end of a pause after which the peer took the message up or answered it in time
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
        /** Whether this peer kept the caller waiting. An answer that was only on its usual way kept no one waiting for long. */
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

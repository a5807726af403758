package dev.anachron.client;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.spi.LocalClock;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What one client knows of its nodes: which refused a connection, which nodes left a request
 * unanswered, and when to try these again.
 *
 * <p>A driver tests a silent node in the background. Here a copy of a read does that, which delays
 * no operation. A test by a write risks that write, so it happens less and less often.
 */
final class NodeHealth {
    private static final long BETWEEN_READS_NANOS = SimTime.SECOND;
    private static final long BEFORE_FIRST_WRITE_NANOS = SimTime.seconds(5);
    private static final long BETWEEN_WRITES_AT_MOST_NANOS = SimTime.seconds(60);

    /** The first delay of Cassandra's Java driver (its manual, Reconnection). */
    private static final long RECONNECT_NANOS = SimTime.SECOND;

    /** Why a client avoids a node. */
    private enum State {
        /**
         * The node's machine refused a connection. Trying again risks nothing, since a refused
         * request never runs.
         */
        REFUSING,
        /** The node left a write unanswered, and no read has tested it yet. */
        MISSED_WRITE,
        /** The first read since that write is testing it. */
        TESTING,
        /**
         * The node then answered a read, so only writes fail, as at a coordinator that is cut off
         * from its quorum.
         */
        READ_ONLY,
        /** The node left a read unanswered, so any answer shows that it is back. */
        SILENT
    }

    private static final class Suspicion {
        State state = State.MISSED_WRITE;
        long nextReadNanos;
        long nextWriteNanos;
        long backoffNanos = BEFORE_FIRST_WRITE_NANOS;
    }

    private final LocalClock clock;
    private final Map<NodeId, Suspicion> suspected = new LinkedHashMap<>();

    NodeHealth(LocalClock clock) {
        this.clock = clock;
    }

    boolean suspectsNone() {
        return suspected.isEmpty();
    }

    void refused(NodeId node) {
        Suspicion suspicion = new Suspicion();
        suspicion.state = State.REFUSING;
        suspicion.nextReadNanos = after(RECONNECT_NANOS);
        suspicion.nextWriteNanos = suspicion.nextReadNanos;
        suspected.put(node, suspicion);
    }

    private boolean isConnected(NodeId node) {
        Suspicion suspicion = suspected.get(node);
        return suspicion == null || suspicion.state != State.REFUSING;
    }

    boolean isHealthy(NodeId node, boolean forRead) {
        Suspicion suspicion = suspected.get(node);
        return suspicion == null || (forRead && suspicion.state == State.READ_ONLY);
    }

    /** The healthy ones of these nodes, or else the connected ones, or else all. */
    List<NodeId> best(List<NodeId> nodes, boolean forRead) {
        List<NodeId> healthy = new ArrayList<>();
        List<NodeId> connected = new ArrayList<>();
        for (NodeId node : nodes) {
            if (isHealthy(node, forRead)) {
                healthy.add(node);
            } else if (isConnected(node)) {
                connected.add(node);
            }
        }
        if (!healthy.isEmpty()) {
            return healthy;
        }
        return connected.isEmpty() ? nodes : connected;
    }

    /**
     * Suspects the silent nodes. If no healthy node is left, none is worse than another, so the
     * client starts again with all.
     */
    void suspect(List<NodeId> silent, List<NodeId> all, boolean byRead) {
        for (NodeId node : silent) {
            Suspicion suspicion = suspected.computeIfAbsent(node, _ -> new Suspicion());
            suspicion.nextWriteNanos = after(suspicion.backoffNanos);
            if (byRead || suspicion.state == State.REFUSING) {
                suspicion.state = State.SILENT;
            }
        }
        if (all.stream().noneMatch(node -> isHealthy(node, byRead))) {
            all.forEach(suspected::remove);
        }
    }

    /**
     * Trusts a node again after an answer. If it answered the first read after a failed write, it
     * was never silent, so its writes stay suspect.
     */
    void answered(NodeId node) {
        Suspicion suspicion = suspected.get(node);
        if (suspicion != null
                && (suspicion.state == State.TESTING || suspicion.state == State.READ_ONLY)) {
            suspicion.state = State.READ_ONLY;
        } else if (suspicion != null) {
            trust(node);
        }
    }

    void trust(NodeId node) {
        suspected.remove(node);
    }

    /** Whether this request should test a suspected node. If so, the next test is planned. */
    boolean takeTest(NodeId node, boolean byRead) {
        Suspicion suspicion = suspected.get(node);
        if (suspicion == null
                || isHealthy(node, byRead)
                || clock.nowNanos()
                        < (byRead ? suspicion.nextReadNanos : suspicion.nextWriteNanos)) {
            return false;
        }
        if (byRead) {
            suspicion.state = switch (suspicion.state) {
                case MISSED_WRITE -> State.TESTING;
                case TESTING -> State.SILENT;
                default -> suspicion.state;
            };
            suspicion.nextReadNanos = after(BETWEEN_READS_NANOS);
        } else {
            suspicion.backoffNanos =
                    Math.min(2 * suspicion.backoffNanos, BETWEEN_WRITES_AT_MOST_NANOS);
        }
        suspicion.nextWriteNanos = after(suspicion.backoffNanos);
        return true;
    }

    private long after(long nanos) {
        return SimTime.plus(clock.nowNanos(), nanos);
    }
}

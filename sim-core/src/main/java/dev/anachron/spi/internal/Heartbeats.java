package dev.anachron.spi.internal;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Outbox;

import java.util.List;

/**
 * An outbox that tells a node which peers are silent, as gossiped heartbeats would. No heartbeat is
 * sent, so a run of many days stays quick.
 */
public interface Heartbeats {
    /**
     * A node whose heartbeats do not arrive, neither directly nor through other nodes.
     *
     * @param nanos for how long; at most since the listener started
     * @param sinceStart whether it was already silent when the listener started
     * @param crashed whether its process has crashed, and the reset of its connection could reach
     *     the listener
     */
    record Silent(NodeId node, long nanos, boolean sinceStart, boolean crashed) {}

    List<Silent> silentAmong(List<NodeId> nodes);

    /** Records that a silence makes the node act differently, which is an effect of its faults. */
    void treatAsDown(NodeId silent);

    static void treatAsDown(Outbox out, NodeId silent) {
        if (out instanceof Heartbeats heartbeats) {
            heartbeats.treatAsDown(silent);
        }
    }

    static List<Silent> silent(Outbox out, List<NodeId> nodes) {
        return out instanceof Heartbeats heartbeats ? heartbeats.silentAmong(nodes) : List.of();
    }
}

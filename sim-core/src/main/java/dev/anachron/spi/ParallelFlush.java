package dev.anachron.spi;

import dev.anachron.base.NodeId;

/**
 * Lets a node answer some reads and send some messages while its disk flushes; a protocol
 * implements it. All other inputs and effects wait for the flush, so by default a node can neither
 * show nor count anything that a crash could undo.
 */
public interface ParallelFlush {
    Setting SETTING = Setting.flag(
            "parallel-flush",
            "false",
            "Whether the disk works beside the processor: local reads do not wait for flushes, and a leader of Raft, Paxos or ZAB"
                    + " sends its entries while it flushes them.");

    static boolean isOn(Settings settings) {
        return settings.has(SETTING.name()) && settings.flag(SETTING.name());
    }

    /**
     * Whether the node can handle this message from its flushed state. The engine may ask several
     * times; it must change nothing.
     */
    boolean handles(Message message);

    /**
     * Handles such a message during a flush. It may save nothing, and its effects overtake those
     * that wait for the flush.
     */
    void onMessage(NodeId from, Message message, Outbox out);

    /**
     * Whether this message may leave when the flush begins (Raft dissertation, 10.2.1). It still
     * waits if an earlier message to the same receiver does.
     */
    default boolean sendsEarly(Message message) {
        return false;
    }

    /**
     * All that the node has saved is on the disk, and all its effects are applied. This follows
     * steps without a save, too.
     */
    void flushed();
}

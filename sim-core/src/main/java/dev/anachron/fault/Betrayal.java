package dev.anachron.fault;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Message;

/**
 * Changes the messages that a Byzantine node sends. The node's code, state, disk and incoming
 * messages do not change.
 */
public interface Betrayal {
    /**
     * Called for each message that the node wants to send. Only what is passed to {@code voice} is
     * really sent.
     */
    void sends(NodeId to, Message message, Voice voice);

    /** Sends messages to the receiver: none, one or several. */
    interface Voice {
        /** Sends a message that takes this much longer than its link. */
        void say(Message message, long laterNanos);

        void count(String effect);
    }
}

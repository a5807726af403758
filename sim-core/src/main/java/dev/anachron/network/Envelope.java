package dev.anachron.network;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.spi.Message;

/**
 * A message under way.
 *
 * @param id its number in the order of sending; copies of a message share it
 * @param from the sender
 * @param to the receiver
 * @param message the content
 * @param atNanos when it was sent, or sent again after it had been held
 * @param copy 0 for the original, from 1 for copies
 */
public record Envelope(long id, NodeId from, NodeId to, Message message, long atNanos, int copy) {
    /**
     * The random stream of a rule for this message. Each link has one of its own, so that other
     * messages do not affect its draws. Copies have another one, so that they do not affect the
     * draws of originals.
     */
    public RandomStream stream(RandomStream ofRule) {
        return ofRule.child(from + "→" + to + (copy == 0 ? "" : " copy"));
    }

    /**
     * This message as rules see it. If a client has several connections, the client's name replaces
     * the name of the connection.
     */
    Envelope betweenOwners() {
        NodeId sender = from.owner();
        NodeId receiver = to.owner();
        return sender.equals(from) && receiver.equals(to)
                ? this
                : new Envelope(id, sender, receiver, message, atNanos, copy);
    }

    Envelope copied() {
        return new Envelope(id, from, to, message, atNanos, copy + 1);
    }

    Envelope altered(Message other) {
        return new Envelope(id, from, to, other, atNanos, copy);
    }
}

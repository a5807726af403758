package dev.anachron.network;

import dev.anachron.base.NodeId;

import org.jspecify.annotations.Nullable;

/**
 * An effect on messages. Rules form a chain: a message passes them in the order of their
 * installation, unless a rule {@link #comesFirst}. Each rule sees the message as earlier rules have
 * altered it.
 *
 * <p>If only the first matching rule applied, a delayed message could never be lost. Each rule has
 * its own random numbers per link, so adding a fault changes no other draw.
 */
public interface LinkRule {
    /** The effect on a message; null for none. */
    @Nullable
    DeliveryDecision decide(Envelope envelope);

    /** Whether this rule applies before the rules that were installed earlier. */
    default boolean comesFirst() {
        return false;
    }

    /** How strongly it affects the messages from one party to another, for pictures of links. */
    default Grip grip(NodeId from, NodeId to) {
        return Grip.NOTHING;
    }

    /** Whether no message gets from one party to another, for failure detectors. */
    default boolean cuts(NodeId from, NodeId to) {
        return grip(from, to) == Grip.CUT;
    }

    /** The strength of a rule's effect on a link. */
    enum Grip {
        NOTHING,
        /** Some messages are affected, or all of them but not lost. */
        SOME,
        /** All messages are lost. */
        CUT
    }
}

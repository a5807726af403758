package dev.anachron.trace;

/**
 * What kept a message from arriving as it was sent.
 *
 * @param fault the number of the strike that did it, as in {@link TraceEvent.FaultChanged};
 *     {@link TraceEvent#NO_FAULT} if the network or the receiver does this by itself
 */
public record Disturbance(Effect effect, int fault) {
    /** What happened to the message. */
    public enum Effect {
        LOST,
        RECEIVER_DOWN,
        QUEUE_FULL,
        HELD,
        DELAYED,
        /** The message arrived for the second time. */
        DUPLICATED,
        ALTERED
    }
}

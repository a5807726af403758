package dev.anachron.network;

import dev.anachron.base.SimTime;

/**
 * A message between two rules.
 *
 * @param envelope the message after the rules so far
 * @param latencyNanos the latency of its link. It is drawn before any rule applies, so that rules
 *     do not affect the draws of links
 * @param extraNanos the additional time from the rules so far
 * @param inOrder whether it keeps its place on a link that keeps the order
 */
public record Flight(Envelope envelope, long latencyNanos, long extraNanos, boolean inOrder) {
    public Flight(Envelope envelope, long latencyNanos) {
        this(envelope, latencyNanos, 0, true);
    }

    /** The time from sending to arrival. */
    public long nanos() {
        return SimTime.plus(latencyNanos, extraNanos);
    }

    /** This message, sent again at this instant. */
    public Flight again(long atNanos) {
        Envelope old = envelope;
        Envelope resent =
                new Envelope(old.id(), old.from(), old.to(), old.message(), atNanos, old.copy());
        return new Flight(resent, latencyNanos, extraNanos, inOrder);
    }

    Flight delayed(DeliveryDecision.Delay delay) {
        return new Flight(
                envelope,
                latencyNanos,
                SimTime.plus(extraNanos, delay.byNanos()),
                inOrder && !delay.overtaken());
    }

    Flight spared(DeliveryDecision.Spare spare) {
        return new Flight(envelope, Math.min(latencyNanos, spare.withinNanos()), 0, inOrder);
    }

    public Flight copied(long laterNanos) {
        return new Flight(
                envelope.copied(), latencyNanos, SimTime.plus(extraNanos, laterNanos), inOrder);
    }

    Flight altered(DeliveryDecision.Alter alter) {
        return new Flight(envelope.altered(alter.into()), latencyNanos, extraNanos, inOrder);
    }
}

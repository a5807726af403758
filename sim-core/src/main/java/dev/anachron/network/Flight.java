package dev.anachron.network;

import dev.anachron.base.SimTime;

import org.jspecify.annotations.Nullable;

/**
 * A message on its way through the network's rules, with the delays that it has collected so far.
 * Each effect of a rule makes a new flight.
 *
 * @param envelope the message after the rules so far
 * @param latencyNanos the latency of its link. It is drawn before any rule applies, so that rules
 *     do not affect the draws of links
 * @param extraNanos the additional time from the rules so far
 * @param inOrder whether it keeps its place on a link that keeps the order
 * @param normalNanos its latency with the delays that belong to the network for the whole run
 * @param cause the hop that sent it; null for none
 */
public record Flight(
        Envelope envelope,
        long latencyNanos,
        long extraNanos,
        boolean inOrder,
        long normalNanos,
        @Nullable Hop cause) {
    public Flight(Envelope envelope, long latencyNanos) {
        this(envelope, latencyNanos, 0, null);
    }

    /** A message before the first rule. One that its sender has delayed does not keep its place. */
    public Flight(Envelope envelope, long latencyNanos, long extraNanos, @Nullable Hop cause) {
        this(envelope, latencyNanos, extraNanos, extraNanos == 0, latencyNanos, cause);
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
        return new Flight(resent, latencyNanos, extraNanos, inOrder, normalNanos, cause);
    }

    Flight delayed(DeliveryDecision.Delay delay, boolean normal) {
        return new Flight(
                envelope,
                latencyNanos,
                SimTime.plus(extraNanos, delay.byNanos()),
                inOrder && !delay.overtaken(),
                SimTime.plus(normalNanos, normal ? delay.byNanos() - delay.queuedNanos() : 0),
                cause);
    }

    Flight spared(DeliveryDecision.Spare spare) {
        long nanos = Math.min(latencyNanos, spare.withinNanos());
        return new Flight(envelope, nanos, 0, inOrder, nanos, cause);
    }

    public Flight copied(long laterNanos) {
        return new Flight(
                envelope.copied(),
                latencyNanos,
                SimTime.plus(extraNanos, laterNanos),
                inOrder,
                normalNanos,
                cause);
    }

    Flight altered(DeliveryDecision.Alter alter) {
        return new Flight(
                envelope.altered(alter.into()),
                latencyNanos,
                extraNanos,
                inOrder,
                normalNanos,
                cause);
    }
}

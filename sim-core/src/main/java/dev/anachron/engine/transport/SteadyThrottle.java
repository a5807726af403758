package dev.anachron.engine.transport;

import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.Envelope;
import dev.anachron.network.LinkRule;
import dev.anachron.network.Throttle;
import dev.anachron.network.Topology;
import dev.anachron.scenario.Setup.Quality;

import org.jspecify.annotations.Nullable;

/** A link rule that limits the bandwidth of one link during the whole run. */
record SteadyThrottle(Topology.Link link, Throttle throttle) implements LinkRule {
    static SteadyThrottle of(Topology.Link link, Quality quality) {
        long rate = quality.bytesPerSecond();
        String reason = link + " carries " + Throttle.text(rate);
        return new SteadyThrottle(link, new Throttle(rate, quality.queueBytes(), reason));
    }

    @Override
    public @Nullable DeliveryDecision decide(Envelope envelope) {
        boolean onLink = envelope.from().equals(link.from()) && envelope.to().equals(link.to());
        return onLink ? throttle.decide(envelope) : null;
    }
}

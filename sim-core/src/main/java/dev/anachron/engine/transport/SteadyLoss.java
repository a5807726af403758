package dev.anachron.engine.transport;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.Envelope;
import dev.anachron.network.LinkRule;
import dev.anachron.network.Topology;
import dev.anachron.scenario.Setup.Quality;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A link rule that drops messages at random during the whole run. Each link draws from its own
 * random stream, and a link without loss draws nothing.
 *
 * @param share the loss of links without a setting of their own
 */
record SteadyLoss(double share, Map<Topology.Link, Quality> single, RandomStream random)
        implements LinkRule {
    @Override
    public @Nullable DeliveryDecision decide(Envelope envelope) {
        double chance = share(envelope.from(), envelope.to());
        boolean lost = chance > 0 && envelope.stream(random).chance(chance);
        return lost ? DeliveryDecision.Drop.byChance("lost by the link", chance) : null;
    }

    @Override
    public boolean cuts(NodeId from, NodeId to) {
        return share(from, to) >= 1;
    }

    private double share(NodeId from, NodeId to) {
        Quality quality = single.isEmpty() ? null : single.get(new Topology.Link(from, to));
        return quality == null ? share : quality.loss();
    }
}

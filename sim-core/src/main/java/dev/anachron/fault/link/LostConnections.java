package dev.anachron.fault.link;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Shares;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.Envelope;
import dev.anachron.network.LinkRule;
import dev.anachron.trace.FaultType;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A switch fails for some connections: between two parties all messages are lost, or none.
 *
 * @param probability that a connection fails
 */
record LostConnections(double probability) implements LinkEffect {
    @Override
    public String text() {
        return "loss of " + Shares.percent(probability) + " of connections";
    }

    @Override
    public String label() {
        return "lost on " + Shares.percent(probability) + " of the connections";
    }

    @Override
    public FaultType type() {
        return FaultType.LOSS;
    }

    @Override
    public LinkRule rule(RandomStream random, String what) {
        return new Rule(probability, random, what);
    }

    private static final class Rule implements LinkRule {
        private final double probability;
        private final RandomStream random;
        private final String what;
        private final SortedMap<String, Boolean> lost = new TreeMap<>();

        Rule(double probability, RandomStream random, String what) {
            this.probability = probability;
            this.random = random;
            this.what = what;
        }

        @Override
        public @Nullable DeliveryDecision decide(Envelope envelope) {
            return cuts(envelope.from(), envelope.to()) ? new DeliveryDecision.Drop(what) : null;
        }

        @Override
        public boolean cuts(NodeId from, NodeId to) {
            return lost.computeIfAbsent(
                    pair(from, to), name -> random.child(name).chance(probability));
        }

        /** The name of the connection, which is the same in both directions. */
        private static String pair(NodeId node, NodeId other) {
            return node.compareTo(other) < 0 ? node + "-" + other : other + "-" + node;
        }
    }
}

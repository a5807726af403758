package dev.anachron.fault.link;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Shares;
import dev.anachron.network.Envelope;
import dev.anachron.network.Fate;
import dev.anachron.network.LinkRule;
import dev.anachron.spi.FailureMode;
import dev.anachron.trace.FaultType;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A switch fails for some connections: between two parties all messages are lost, or none.
 *
 * @param share the probability for each connection
 */
record LostConnections(double share) implements Trouble {
    @Override
    public String text() {
        return "loss of " + Shares.percent(share) + " of connections";
    }

    @Override
    public FaultType type() {
        return FaultType.LOSS;
    }

    @Override
    public List<FailureMode> failureModes() {
        return List.of(FailureMode.LOSS);
    }

    @Override
    public LinkRule rule(RandomStream random, String what) {
        return new Rule(share, random, what);
    }

    private static final class Rule implements LinkRule {
        private final double share;
        private final RandomStream random;
        private final String what;
        private final SortedMap<String, Boolean> lost = new TreeMap<>();

        Rule(double share, RandomStream random, String what) {
            this.share = share;
            this.random = random;
            this.what = what;
        }

        @Override
        public @Nullable Fate decide(Envelope envelope) {
            String pair = pair(envelope.from(), envelope.to());
            return lost.computeIfAbsent(pair, name -> random.child(name).chance(share))
                    ? new Fate.Drop(what)
                    : null;
        }

        /** The name of the connection, which is the same in both directions. */
        private static String pair(NodeId one, NodeId other) {
            return one.compareTo(other) < 0 ? one + "-" + other : other + "-" + one;
        }
    }
}

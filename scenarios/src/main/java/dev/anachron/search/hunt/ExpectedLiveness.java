package dev.anachron.search.hunt;

import dev.anachron.client.ReadPolicies;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.spi.Liveness;

import java.util.Comparator;

/**
 * When a hunt may expect a set-up to keep answering, by what its protocol states and what its
 * clients do.
 */
final class ExpectedLiveness {
    private ExpectedLiveness() {}

    /** The liveness that the protocol states for the shard that can spare the fewest nodes. */
    static Liveness of(Setup setup) {
        Cluster cluster = setup.cluster();
        return cluster.shards().all().stream()
                .map(shard -> cluster.protocol().liveness(cluster.deployment(shard)))
                .min(Comparator.comparingInt(Liveness::spareNodes))
                .orElseThrow();
    }

    /** How many nodes may stay away. None may unless every client can turn to the others. */
    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    static int spareNodes(Setup setup) {
        boolean clientsFailOver = setup.clients().stream()
                .allMatch(client -> retries(client)
                        && client.settings().policy() != ReadPolicies.STICKY
                        && client.settings().sees().size()
                                == setup.cluster().nodes().size());
        return Math.min(of(setup).spareNodes(), clientsFailOver ? Integer.MAX_VALUE : 0);
    }

    /** Whether a client sends a request again before its timeout. */
    static boolean retries(ClientPlan client) {
        return client.settings().retryNanos() < client.settings().timeoutNanos();
    }
}

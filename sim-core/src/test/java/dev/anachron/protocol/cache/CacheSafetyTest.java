package dev.anachron.protocol.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Latency;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.measure.Percentile;
import dev.anachron.check.measure.StalenessTime;
import dev.anachron.client.ClientSettings;
import dev.anachron.client.ReadPolicies;
import dev.anachron.client.SessionRules;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.testing.Brief;
import dev.anachron.testing.RandomFaults;
import dev.anachron.testing.SampleSize;
import dev.anachron.testing.Setups;
import dev.anachron.workload.register.RegisterWorkload;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * No answer is older than the time to live, whatever is cut, crashes, pauses or is lost. Between
 * caches the time that a message takes is added: with one among 1,000 seeds and two layers it was
 * 61 ms. With {@code -Danachron.seeds=1000} over as many seeds.
 */
@Tag("long")
class CacheSafetyTest {
    private static final long SEEDS = Long.getLong("anachron.seeds", SampleSize.of(3, 40));
    private static final long TTL_MILLIS = 300;

    private static ClientSettings client(String name, String node) {
        return new ClientSettings(
                new NodeId(name),
                List.of(new NodeId(node)),
                new ClientSettings.Pace.Rate(30),
                new ClientSettings.Levels(ConsistencyLevel.STRONG, ConsistencyLevel.STRONG),
                ReadPolicies.STICKY,
                SessionRules.NONE,
                SimTime.millis(200),
                SimTime.millis(200));
    }

    private static Map<String, Object> asking(double reads) {
        return Map.of("keys", 2L, "reads", reads, "skew", 0.0, "deletes", 0.0);
    }

    /** The greatest age of an answer beyond the time to live, in milliseconds. */
    private static double excess(
            boolean layers, boolean invalidate, long gossipMillis, String bug, boolean faults) {
        double excess = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            Setups setups = Setups.of(new CacheProtocol(), 3)
                    .latency(Latency.lognormal(SimTime.millis(2), SimTime.millis(15)))
                    .set("ttl", SimTime.millis(TTL_MILLIS))
                    .set("layers", layers)
                    .set("fetch-timeout", SimTime.millis(100))
                    .set("serve-stale", false)
                    .set("invalidate", invalidate)
                    .set("gossip", SimTime.millis(gossipMillis))
                    .set("bugs", bug.isEmpty() ? List.of() : List.of(bug))
                    .client(client("c1", "n1"), RegisterWorkload.KIND, asking(0))
                    .client(client("c2", "n2"), RegisterWorkload.KIND, asking(1))
                    .client(client("c3", "n3"), RegisterWorkload.KIND, asking(1))
                    .seconds(5);
            if (faults) {
                RandomFaults.onto(setups, seed);
            }
            Run run = Simulation.run(setups.build(), seed);
            double oldest = new StalenessTime(Percentile.MAX)
                    .measure(new Dossier(run.history(), run.trace()));
            excess = Math.max(excess, Double.isNaN(oldest) ? 0 : oldest - TTL_MILLIS);
        }
        return excess;
    }

    /** What a message between caches took is all that is added. */
    @Brief(rows = 2)
    @ParameterizedTest(name = "layers {0}, invalidate {1}, gossip {2} ms")
    @CsvSource({"false, false, 0", "true, false, 0", "false, true, 0", "false, false, 50"})
    void noAnswerIsOlderThanTheTimeToLive(boolean layers, boolean invalidate, long gossipMillis) {
        double latest = layers || gossipMillis > 0 ? 1000 : 0;
        assertThat(excess(layers, invalidate, gossipMillis, "", true)).isLessThanOrEqualTo(latest);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"forget-age, true, 0", "renew-by-gossip, false, 50"})
    void everyMistakeMakesOlderAnswers(String bug, boolean layers, long gossipMillis) {
        assertThat(excess(layers, false, gossipMillis, bug, false)).isGreaterThan(150);
    }
}

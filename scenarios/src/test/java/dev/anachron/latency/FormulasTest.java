package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.anachron.Sample;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.latency.Experiment.Numbers;
import dev.anachron.network.Topology;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Experiments whose right values come from a formula, or from a Monte Carlo model that shares no
 * code. Times are in ms.
 */
@Tag("long")
class FormulasTest {
    /** Two flushes and three handlers. */
    private static final double WORK = 0.66;

    private static void near(double measured, double right, double percent) {
        assertThat(measured).isCloseTo(right, withinPercentage(percent));
    }

    /** The time at which a distribution function reaches 99 %. */
    private static double p99(DoubleUnaryOperator distribution) {
        double time = 0;
        while (distribution.applyAsDouble(time) < 0.99) {
            time += 0.005;
        }
        return time;
    }

    private static double atLeast(int k, int n, double p) {
        return k <= 0
                ? 1
                : k > n ? 0 : p * atLeast(k - 1, n - 1, p) + (1 - p) * atLeast(k, n - 1, p);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void aQuorumWaitsForAnOrderStatistic(int n) throws Exception {
        Numbers run = Experiment.of(
                        "quorum-order", "base", "cluster.settings.stores=" + n, "duration=400s")
                .run(1);
        near(
                run.of("latency.read.mean"),
                IntStream.rangeClosed(0, n / 2).mapToDouble(i -> 10.0 / (n - i)).sum(),
                3);
        near(
                run.of("latency.read.p99"),
                p99(time -> atLeast(n / 2 + 1, n, 1 - Math.exp(-time / 10))),
                5);
    }

    /** The WARS model of Bailis and others. A replica that is saving answers after that. */
    @ParameterizedTest
    @CsvSource({"r1w1, 1, 1, 0", "r2w1, 2, 1, 0", "r1w2, 1, 2, 0", "slowdisk, 1, 1, 5"})
    @Sample.OneRowIn(4)
    void visibilityIsThatOfWars(String variant, int r, int w, double disk) throws Exception {
        Numbers run =
                Experiment.of("visibility", variant, "clients.c1.think=200ms").run(1);
        near(run.of("fresh-at.0ms"), wars(r, w, disk, 0), 2);
        near(run.of("fresh-at.10ms"), wars(r, w, disk, 10), 1);
        assertThat(wars(r, w, disk, run.of("fresh-after.p999"))).isBetween(99.85, 99.95);
    }

    private static double wars(int r, int w, double disk, double after) {
        SplittableRandom random = new SplittableRandom(1);
        int trials = 200_000;
        int fresh = 0;
        for (int trial = 0; trial < trials; trial++) {
            double[] written = new double[3];
            double[] acknowledged = new double[3];
            Arrays.setAll(written, i -> 10 * random.nextExponential());
            Arrays.setAll(acknowledged, i -> written[i] + disk + 2 * random.nextExponential());
            Arrays.sort(acknowledged);
            TreeMap<Double, Boolean> answers = new TreeMap<>();
            for (double write : written) {
                double read = acknowledged[w - 1] + after + 2 * random.nextExponential();
                answers.put(
                        (read < write ? read : Math.max(read, write + disk))
                                + 2 * random.nextExponential(),
                        read >= write);
            }
            fresh += answers.values().stream().limit(r).anyMatch(has -> has) ? 1 : 0;
        }
        return 100.0 * fresh / trials;
    }

    /**
     * The mean by Pollaczek and Khinchine, and the p99 by Lindley's recursion. A high load needs
     * long runs.
     */
    @ParameterizedTest
    @CsvSource({"0.1, 1", "0.5, 1", "0.8, 3", "0.9, 10"})
    @Sample.OneRowIn(2)
    void anOpenClientAndOneServerAreMd1(double load, int seeds) throws Exception {
        Experiment queue = Experiment.of(
                "open-load",
                "one-client",
                "clients.c.arrivals=open",
                "clients.c.rate=" + Math.round(1000 * load) + "/s",
                "duration=200s");
        double mean = 0;
        double p99 = 0;
        for (int seed = 1; seed <= seeds; seed++) {
            Numbers run = queue.run(seed);
            mean += run.of("latency.read.mean") / seeds;
            p99 += run.of("latency.read.sent.p99") / seeds;
            near(run.of("throughput"), 1000 * load, 2);
            near(run.of("utilisation.processor"), 100 * load, 2);
            assertThat(run.of("requests.skipped") + run.of("queue-growth")).isZero();
        }
        SplittableRandom random = new SplittableRandom(1);
        double[] times = DoubleStream.iterate(
                        1, last -> Math.max(0, last - random.nextExponential() / load) + 1)
                .limit(5_000_000)
                .sorted()
                .toArray();

        near(mean, 1 + load / (2 * (1 - load)), 5);
        near(p99, times[times.length / 100 * 99], 5);
    }

    @Test
    void aThousandSlowClientsAreNearlyOpen() throws Exception {
        near(
                Experiment.of("load-curve", "base").mean("latency.read.mean", 3),
                1 + 0.5 / (2 * 0.5),
                5);
    }

    @Test
    void anOverloadedQueueGrowsByTheSurplus() throws Exception {
        Numbers run = Experiment.of(
                        "open-load",
                        "one-client",
                        "clients.c.arrivals=open",
                        "clients.c.rate=1200/s",
                        "clients.c.retry=9s",
                        "clients.c.timeout=9s")
                .run(1);
        near(run.of("queue-growth"), 1200 - 1000, 20);
        near(run.of("throughput"), 1000, 1);
    }

    @Test
    void oneWaitingClientSendsLessThanItsRate() throws Exception {
        Numbers run = Experiment.of("open-load", "one-client").run(1);
        near(run.of("throughput"), 800 / (1 + 0.8), 2);
        near(run.of("requests.offered"), 8000, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 9})
    void aLeaderHandlesOneMessagePerNodeAndWrite(int n) throws Exception {
        Numbers run = Experiment.of(
                        "leader-bottleneck", "base", "cluster.nodes=" + n, "measure.from=1200ms")
                .run(1);
        near(run.of("throughput"), 1000 / (n * 0.1), 3);
        near(run.of("latency.write.mean"), 32 * n * 0.1, 3);
        near(run.of("utilisation.processor"), 100, 1);
    }

    /** The round trip to the leader, and that from there to its second-nearest follower. */
    @ParameterizedTest
    @CsvSource({
        "in-us, n1, 237",
        "in-eu, n2, 351",
        "in-jp, n3, 322",
        "in-br, n4, 366",
        "in-au, n5, 386"
    })
    void eachRegionPaysItsDistance(String variant, NodeId leader, double meanOfRegions)
            throws Exception {
        Experiment regions = Experiment.of("five-regions", variant, "measure.from=12s");
        Topology links = regions.setup().network().topology();
        ToDoubleFunction<NodeId> trip = other ->
                SimTime.toMillis(links.latency(new Topology.Link(leader, other)).typicalNanos()
                        + links.latency(new Topology.Link(other, leader)).typicalNanos());
        double majority = regions.setup().cluster().nodes().stream()
                .mapToDouble(trip)
                .sorted()
                .toArray()[2];
        Numbers run = regions.run(1);
        double sum = 0;
        for (String client : List.of("us", "eu", "jp", "br", "au")) {
            near(
                    run.of("latency.write.mean@" + client),
                    trip.applyAsDouble(new NodeId(client)) + majority + WORK,
                    0.5);
            sum += run.of("latency.write.mean@" + client);
        }
        near(sum / 5, meanOfRegions, 0.5);
        assertThat(run.of("latency.write.mean@japan-east"))
                .isEqualTo(run.of("latency.write.mean@jp"));
    }

    @Test
    void hedgingCutsTheTailOfPauses() throws Exception {
        near(
                Experiment.of("hedged-reads", "base").measure("latency.read.p99"),
                1.02 + 50 * (1 - 0.01 / 0.05),
                5);
        near(Experiment.of("hedged-reads", "hedged").measure("latency.read.p99"), 5 + 1.02, 1);
    }

    @ParameterizedTest
    @CsvSource({
        "one, 1, 8",
        "base, 2, 8",
        "all, 3, 8",
        "rare, 2, 40",
        "rare1s, 2, 40",
        "rare30s, 2, 40"
    })
    @Sample.OneRowIn(3)
    void availabilityIsBinomialAtAnyRate(String variant, int needed, int seeds) throws Exception {
        assertThat(Experiment.of("up-and-down", variant).mean("availability", seeds))
                .isCloseTo(atLeast(needed, 3, 0.8), within(0.015));
    }

    @ParameterizedTest
    @CsvSource({"0.2/s, 4000", "1/s, 200", "10/s, 10"})
    void aMajorityThatIsDownForATenthCostsATenth(String rate, int seeds) throws Exception {
        assertThat(Experiment.of("availability-rate", "base", "clients.c.rate=" + rate)
                        .mean("availability", seeds))
                .isCloseTo(0.9, within(0.005));
    }

    /**
     * The client waits for less than an election takes, so its rate decides how many requests meet
     * one.
     */
    @ParameterizedTest
    @CsvSource({"1/s, 60", "5/s, 20"})
    void raftIsAsAvailableToARareClientAsToABusyOne(String rate, int seeds) throws Exception {
        assertThat(Experiment.of("availability-raft", "base", "clients.c.rate=" + rate)
                        .mean("availability", seeds))
                .isCloseTo(
                        Experiment.of("availability-raft", "base").mean("availability", 10),
                        within(0.015))
                .isBetween(0.85, 0.905);
    }

    /**
     * Each shard sees only a few of the client's requests, but the client is served all the time
     * between them.
     */
    @ParameterizedTest
    @ValueSource(ints = {1, 4, 30})
    void aSecondWithoutAnswersCostsABusyClientATenthWithAnyNumberOfShards(int shards)
            throws Exception {
        Experiment experiment = Experiment.ofText("""
                name: shards
                duration: 12s
                measure: { from: 2s, deadline: 150ms }
                cluster: { protocol: raft, nodes: %d, shards: %d }
                clients:
                  - { name: c, workload: { register: { keys: 200 } }, rate: 50/s, retry: 5s, timeout: 5s, from: 1s }
                faults:
                  - { at: 6s, for: 1s, jam: { from: c } }
                """.formatted(3 * shards, shards));
        assertThat(experiment.mean("availability", 5)).isCloseTo(0.9, within(0.005));
    }

    /**
     * Each node pushes to a random other one every 100 ms, from a random phase. Readers look every
     * 22 ms.
     */
    @ParameterizedTest
    @ValueSource(ints = {4, 16, 64})
    @Sample.OneRowIn(3)
    void aRumourSpreadsAsPushGossipDoes(int n) throws Exception {
        SplittableRandom random = new SplittableRandom(1);
        double mean = 0;
        for (int trial = 0; trial < 2000; trial++) {
            double[] phases = random.doubles(n, 0, 100).sorted().toArray();
            BitSet informed = new BitSet();
            informed.set(random.nextInt(n));
            int turn = -1;
            while (informed.cardinality() < n) {
                turn++;
                if (informed.get(turn % n)) {
                    informed.set((turn + 1 + random.nextInt(n - 1)) % n);
                }
            }
            mean += (100 * Math.floorDiv(turn, n) + phases[turn % n]) / 2000;
        }
        near(
                Experiment.of("rumour", "base", "cluster.nodes=" + n)
                        .mean("staleness.max", 1280 / n),
                mean - 11,
                10);
    }

    @Test
    void aCacheIsStaleFromTheFirstWriteToTheExpiry() throws Exception {
        near(
                Experiment.of("ttl-grid", "base").mean("stale-share", 20),
                100 * 20 * Math.exp(-1) / 21,
                5);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 200})
    void aReplicaIsStaleIfAWriteFallsIntoItsLag(int lag) throws Exception {
        Experiment replica = Experiment.of("replica-lag", "base", "network.latency=" + lag + "ms");
        near(replica.mean("stale-share@r", 10), 100 * (1 - Math.exp(-5 * lag / 1000.0)), 8);
        assertThat(replica.measure("staleness.max")).isBetween(0.9 * lag, 1.0 * lag);
    }

    @Test
    void aLevelCostsRoundTripsOrFreshness() throws Exception {
        Numbers eventual = Experiment.of("levels", "eventual").run(1);
        near(eventual.of("latency.read.p50"), 1.02, 0.1);
        assertThat(eventual.of("staleness.max")).isBetween(40.0, 40.0 + 50);
        near(Experiment.of("levels", "strong").measure("latency.read.p50"), 80 + 1.06, 0.1);
    }

    @Test
    void aWindowLeavesOutTheFirstElection() throws Exception {
        Numbers warm = Experiment.of("warm-up", "base", "measure.from=2s").run(1);
        near(warm.of("latency.write.p50"), 4 + WORK, 0.1);
        near(warm.of("latency.write.p99"), 4.95, 2);
        assertThat(warm.of("availability")).isEqualTo(1);
        assertThat(Experiment.of("warm-up", "base", "measure.from=0s", "measure.until=2s")
                        .measure("availability"))
                .isLessThan(0.95);
    }

    @Test
    void aReadMissesAWriteWithTheChanceOfASlowMessage() throws Exception {
        near(Experiment.of("known-chance", "base").mean("stale-reads", 4000), Math.exp(-1), 5);
    }
}

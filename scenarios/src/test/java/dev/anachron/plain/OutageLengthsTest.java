package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.measure.Availability;
import dev.anachron.check.measure.Outage;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.measure.UnavailableFor;
import dev.anachron.engine.Run;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each range follows from the fault, with room for a timeout and a pause of the client. It holds
 * for closed and open clients.
 */
class OutageLengthsTest {
    private static Dossier run(
            String cluster, String client, String faults, String more, String arrivals, long seed)
            throws Exception {
        Run run = Case.all("""
                        { duration: 10s, cluster: { %s }, faults: [%s], %s
                          clients: [{ name: c, arrivals: %s, %s }] }
                        """.formatted(
                        cluster, faults, more.isEmpty() ? "" : more + ",", arrivals, client))
                .get(0)
                .run(seed);
        return new Dossier(run.history(), run.trace());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        late answers             | protocol: quorum, nodes: 3 | { at: 3s, for: 3s, delay: { by: 250ms, to: c } } | '' | 2800 | 3400 | ''
        reads go on              | protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 3 } | { at: 3s, for: 4s, crash: n3 } | '' | 3700 | 4600 | (writes)
        writes go on             | protocol: quorum, nodes: 3, settings: { read-quorum: 3, write-quorum: 1 } | { at: 3s, for: 4s, crash: n3 } | '' | 3700 | 4600 | (reads)
        reads recover first      | protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 3 } | { at: 3s, for: 1s, pause: all }, { at: 3s, for: 4s, crash: n3 } | '' | 3300 | 4600 | (writes)
        one shard is cut off     | protocol: primary-backup, nodes: 2, shards: 2 | { at: 3s, for: 3s, partition: [[c], [n2]] } | '' | 2600 | 3600 | (s2)
        every shard is cut off   | protocol: primary-backup, nodes: 2, shards: 2 | { at: 3s, for: 3s, partition: [[c], [all]] } | '' | 2800 | 3500 | ''
        an unused distant backup | protocol: primary-backup, nodes: 2, settings: { replication: async, failover: none } | { at: 3s, for: 600ms, pause: n1 } | network: { links: { n1-n2: 120ms } } | 500 | 900 | ''
        a distant majority       | protocol: quorum, nodes: 3 | { at: 3s, for: 600ms, pause: [n2, n3] } | network: { latency: 40ms, clients: 1ms } | 500 | 1200 | ''
        distant, but healthy     | protocol: quorum, nodes: 3 | '' | network: { latency: 60ms, clients: 1ms } | 0 | 0 | ''
        a primary from the start | protocol: primary-backup, nodes: 3, settings: { failover-after: 1s } | { at: 3s, pause: n1 } | '' | 900 | 1700 | ''
        a failed first election  | protocol: raft, nodes: 3, settings: { election-timeout: 1s..1500ms } | { at: 0s, for: 2s, loss: { share: 100%, type: RequestVote } } | '' | 500 | 2700 | ''
        no majority at the start | protocol: raft, nodes: 3, settings: { election-timeout: 1s..1500ms } | { at: 800ms, for: 900ms, pause: [n1, n2] } | '' | 800 | 2500 | ''
        a minority never starts  | protocol: raft, nodes: 3, settings: { election-timeout: 1s..2s } | { at: 0s, crash: n3 } | network: { latency: 40ms, clients: 1ms } | 0 | 0 | ''
        a harmless early delay   | protocol: raft, nodes: 3, settings: { election-timeout: 1s..2s } | { at: 0s, for: 4s, delay: { by: 2ms } } | '' | 0 | 0 | ''
        """)
    void anOutageIsAsLongAsItsCause(
            String what,
            String cluster,
            String faults,
            String more,
            double least,
            double most,
            String kind)
            throws Exception {
        for (String arrivals : List.of("closed", "open")) {
            Dossier run = run(
                    cluster,
                    "rate: 40/s, timeout: 300ms, workload: { register: { keys: 20 } }",
                    faults,
                    more,
                    arrivals,
                    1);
            double millis = new UnavailableFor().measure(run);
            double measuredMillis =
                    10_000 - SimTime.toMillis(run.load().measuring().window().fromNanos());
            assertThat(millis).as(arrivals).isBetween(least, most);
            assertThat(Outages.longest(run).map(Outage::suffix).orElse("").strip())
                    .as(arrivals)
                    .isEqualTo(kind);
            assertThat((1 - new Availability().measure(run)) * measuredMillis)
                    .as("the unavailable time, %s", arrivals)
                    .isBetween(millis - 1e-3, most);
        }
    }

    @ParameterizedTest(name = "{0}, {1}")
    @CsvSource(delimiter = '|', textBlock = """
        protocol: raft, nodes: 3, disk: { write: 4ms }, settings: { election-timeout: 1s..2s } | count: 300, rate: 30/min | ''
        protocol: raft, nodes: 6, shards: 2, settings: { election-timeout: 1s..2s }            | count: 20, rate: 10/s    | ''
        protocol: raft, nodes: 5, settings: { election-timeout: 1s..2s }                       | rate: 100/s              | network: { latency: 50ms }
        protocol: zab, nodes: 3                                                                | count: 10, rate: 10/s    | network: { latency: 50ms }
        protocol: paxos, nodes: 3                                                              | count: 10, rate: 10/s    | network: { latency: 50ms }
        protocol: paxos, nodes: 3                                                              | rate: 200/s              | ''
        """)
    void aHealthyStartIsNoOutage(String cluster, String pace, String more) throws Exception {
        String client = pace + ", workload: { register: { keys: 20, reads: 20% } }";
        for (long seed : Case.seeds()) {
            Dossier open = run(cluster, client, "", more, "open", seed);
            assertThat(Outages.measured(open)).isEmpty();
            assertThat(open.load().skipped()).isEmpty();
            assertThat(Outages.measured(run(cluster, client, "", more, "closed", seed)))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cache, nodes: 2",
                "quorum, nodes: 3",
                "primary-backup, nodes: 2",
                "gossip, nodes: 3"
            })
    void aStoreWithoutAnElectionIsMeasuredWholeAtItsFullRate(String store) throws Exception {
        Dossier run = run(
                "protocol: " + store,
                "rate: 300/s, workload: { register: { reads: 100% } }",
                "{ at: 9s, for: 100ms, crash: all }",
                "network: { latency: 20ms }",
                "open",
                1);
        assertThat(run.load().measuring().window().fromNanos()).isZero();
        assertThat(run.history().operations()).hasSizeGreaterThan(2800);
    }

    @Test
    void readsThatSometimesHangDoNotCutAnOutageOfWritesShort() throws Exception {
        Dossier run = run(
                "protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 3 }",
                "rate: 60/s, routing: roaming, retry: 2s, timeout: 2s, workload: { register: { reads: 90% } }",
                "{ at: 2s, for: 6s, crash: n3 }, { at: 2s, for: 6s, pause: n2 }",
                "",
                "open",
                1);
        assertThat(new UnavailableFor().measure(run)).isBetween(5500.0, 6600.0);
    }

    @Test
    void aClientThatFirstAsksDuringAnOutageDoesNotDateItBackToTheStart() throws Exception {
        Dossier run = run(
                "protocol: primary-backup, nodes: 1",
                "count: 60, rate: 30/min, workload: register",
                "{ at: 4s, partition: [[clients], [n1]] }",
                "",
                "open",
                1);
        assertThat(new UnavailableFor().measure(run)).isBetween(5500.0, 6100.0);
    }

    @Test
    void aMeasuredStartCountsForTheClientsThatHeldBack() throws Exception {
        Dossier run = run(
                "protocol: raft, nodes: 3, settings: { election-timeout: 4s..4100ms }",
                "count: 40, rate: 10/s, workload: register",
                "",
                "measure: { from: 0s }",
                "open",
                1);
        assertThat(new Availability().measure(run)).isBetween(0.5, 0.62);
    }
}

package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Digits;
import dev.anachron.history.Operation;
import dev.anachron.latency.Experiment.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A healthy cluster needs the textbook's number of round trips, near and far. All links are alike,
 * and work takes no time.
 */
@Tag("long")
class RoundTripsTest {
    private static final String RAFT = "election-timeout: 2s..4s";

    /**
     * The trips include the one between client and node. Timeouts of nodes fit the distance;
     * clients keep their retry. A client is closed where overlapping requests cost more: a sync
     * waits for writes, ballots duel, and reads repair.
     */
    @ParameterizedTest(name = "{0} {1} {2}")
    @CsvSource(delimiter = '|', textBlock = """
            protocol: raft           | RAFT                                  |                                                  | 2   | 2
            protocol: raft           | RAFT, reads: log                      |                                                  | 2   | 2
            protocol: raft           | RAFT, reads: lease                    |                                                  | 1   | 2
            protocol: raft           | RAFT, reads: local                    |                                                  | 1   | 2
            protocol: raft           | RAFT, pipelining: true, preferred: 3  |                                                  | 2   | 2
            protocol: raft           | RAFT, group-commit: true              |                                                  | 2   | 2
            protocol: raft           | RAFT                                  | consistency: { reads: leader, writes: eventual } | 1   | 1
            protocol: raft           | RAFT                                  | consistency: quorum                              | 2   | 2
            protocol: raft           | RAFT                                  | consistency: session                             | 1   | 2
            protocol: raft           | RAFT, max-staleness: 2s               | consistency: bounded                             | 1   | 2
            protocol: raft           | RAFT                                  | consistency: eventual                            | 1   | 2
            protocol: raft           | RAFT                                  | consistency: eventual, routing: roaming          | 1   | 2
            protocol: raft           | RAFT                                  | consistency: eventual, routing: sticky           | 1   | 2
            protocol: paxos          | timeout: 2s..4s                       |                                                  | 2   | 2
            protocol: zab            | sync-limit: 3s                        | sees: n4                                         | 1   | 2
            protocol: zab            | sync-limit: 3s                        | sees: n1                                         | 1   | 3
            protocol: zab            | sync-limit: 3s                        | sees: n1, consistency: leader, arrivals: closed  | 2   | 3
            protocol: zab            | sync-limit: 3s                        | sees: n4, consistency: strong                    | 2   | 2
            protocol: pbft           | timeout: 3s                           |                                                  | 2.5 | 2.5
            protocol: primary-backup |                                       |                                                  | 1   | 1
            protocol: primary-backup | replication: semi-sync                |                                                  | 1   | 2
            protocol: primary-backup | replication: sync                     | consistency: eventual, routing: roaming          | 1   | 2
            protocol: quorum         |                                       |                                                  | 2   | 2
            protocol: quorum         | order: clock                          | consistency: { reads: one, writes: one }         | 1   | 1
            protocol: quorum         | order: clock                          | consistency: { reads: two, writes: three }       | 2   | 2
            protocol: quorum         | order: clock                          | consistency: { reads: all, writes: quorum }      | 2   | 2
            protocol: quorum         | order: clock                          | consistency: { reads: serial }, arrivals: closed | 3   | 2
            protocol: gossip         |                                       |                                                  | 1   | 1
            protocol: multi-primary  |                                       |                                                  | 1   | 1
            protocol: cache          |                                       | sees: n1                                         | 1   | 1
            system: lab-store        |                                       |                                                  | 1   | 2
            system: cassandra        |                                       |                                                  | 1   | 1
            system: cassandra        |                                       | consistency: QUORUM, arrivals: closed            | 2   | 2
            system: cockroachdb      |                                       |                                                  | 1   | 2
            system: consul           |                                       |                                                  | 1   | 2
            system: consul           |                                       | consistency: consistent                          | 2   | 2
            system: consul           |                                       | consistency: stale                               | 1   | 2
            system: cosmos-db        |                                       |                                                  | 1   | 1
            system: couchdb          |                                       |                                                  | 2   | 3
            system: dynamodb         | RAFT                                  | sees: n1                                         | 1   | 2
            system: dynamodb         | RAFT                                  | sees: n2                                         | 1   | 3
            system: etcd             |                                       | sees: n1                                         | 2   | 2
            system: etcd             |                                       | sees: n2                                         | 3   | 3
            system: etcd             |                                       | sees: n2, consistency: serializable              | 1   | 3
            system: hbase            |                                       |                                                  | 1   | 1
            system: mongodb          |                                       |                                                  | 1   | 2
            system: mongodb          |                                       | consistency: linearizable                        | 2   | 2
            system: mysql            |                                       |                                                  | 1   | 1
            system: postgresql       |                                       |                                                  | 1   | 1
            system: redis            | watchers: 3                           |                                                  | 1   | 1
            system: riak             | replicas: 4                           |                                                  | 2   | 2
            system: spanner          | commit-wait: false                    |                                                  | 1   | 2
            system: zookeeper        |                                       | sees: n1                                         | 1   | 3
            """)
    void ofRegisters(
            String cluster,
            @Nullable String settings,
            @Nullable String client,
            double read,
            double write)
            throws Exception {
        List<String> wrong = new ArrayList<>();
        for (int tripMillis : List.of(1, 60, 130, 400)) {
            Numbers run = Experiment.ofText("""
        duration: 60s
        measure: { from: 40s }
        cluster: { %s, nodes: 4, handler-time: 0ms, disk: { write: 1us }, settings: { %s } }
        network: { latency: %dus }
        clients: [ { name: c, from: 30s, workload: register, rate: 3/s, timeout: 5s, %s } ]
        """.formatted(
                                    cluster,
                                    Objects.toString(settings, "").replace("RAFT", RAFT),
                                    500 * tripMillis,
                                    Objects.toString(client, "")))
                    .run(1);
            Map.of("latency.read.mean", read, "latency.write.mean", write)
                    .forEach((measure, trips) -> {
                        if (!(Math.abs(run.of(measure) / tripMillis - trips) < 0.02)
                                || run.of("requests.timed-out") > 0) {
                            wrong.add(measure + " is " + Digits.brief(run.of(measure) / tripMillis)
                                    + " trips of " + tripMillis + " ms");
                        }
                    });
        }
        assertThat(wrong).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "protocol: raft, 1",
        "protocol: raft, 400",
        "system: etcd, 60",
        "system: consul, 400",
        "system: mongodb, 130"
    })
    void thePreferredNodeLeadsEvenIfItIsTheFarthestAndWritesNeverPause(
            String cluster, int tripMillis) throws Exception {
        for (int seed = 1; seed <= 3; seed++) {
            Numbers run =
                    Experiment.ofText("""
        duration: 10s
        cluster: { %s, nodes: 3, settings: { preferred: 3, forward: none, entries-per-message: 9999, election-timeout: 1s..2s } }
        network: { latency: 100us, regions: { here: [n1, n2, c], there: [n3] }, between: { here-there: %dus } }
        clients: [ { name: c, workload: register, think: 1ms, timeout: 5s } ]
        faults: [ { at: 0s, for: 3s, crash: n3 } ]
        """.formatted(cluster, 500 * tripMillis)).run(seed);
            assertThat(run.dossier().history().operations().stream()
                            .filter(Operation::ok)
                            .map(Operation::servedBy))
                    .last()
                    .hasToString("n3");
        }
    }
}

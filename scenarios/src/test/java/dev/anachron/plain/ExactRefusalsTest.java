package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A profile refuses what its model would answer wrongly, and runs the neighbouring cases. An empty
 * last column means that it runs.
 */
class ExactRefusalsTest {
    private static String scenario(String cluster, String client, @Nullable String faults) {
        return """
                duration: 40s
                cluster: { system: %s }
                clients: [{ name: c, %s }]
                faults: [%s]
                """.formatted(cluster, client, faults == null ? "" : faults);
    }

    private static void check(String yaml, @Nullable String refusal) throws Exception {
        if (refusal == null) {
            assertThat(Case.all(yaml)).isNotEmpty();
        } else {
            assertThatThrownBy(() -> Case.all(yaml)).hasMessageContaining(refusal);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cassandra, nodes: 3 | { at: 1s, for: 2s, disk: { on: n1, stall: true } }     |
            cassandra, nodes: 3 | { at: 1s, for: 4900ms, disk: { on: all, stall: true } } |
            cassandra, nodes: 3 | { at: 37s, disk: { on: n1, stall: true } }             |
            cassandra, nodes: 3 | { at: 1s, disk: { on: n1, slow: 2s } }                 |
            cassandra, nodes: 3 | { at: 1s, for: 5s, disk: { on: n1, stall: true } }     | stops writes
            cassandra, nodes: 3 | { at: 1s, disk: { on: n1, stall: true } }              | stops writes
            cassandra, nodes: 3 | { at: 1s, disk: { on: n1, slow: 6s } }                 | stops writes
            cassandra, nodes: 3 | { at: 1s, for: 3s, disk: { on: n1, stall: true } }, { at: 4s, for: 3s, disk: { on: n1, stall: true } } | stops writes
            cassandra, nodes: 3 | { at: 1s, for: 3s, disk: { on: n1, stall: true } }, { at: 4s, for: 3s, disk: { on: n2, stall: true } } |
            cassandra, nodes: 3 | { at: 1s, for: 3s, disk: { on: n1, stall: true } }, { at: 9s, for: 3s, disk: { on: n1, stall: true } } |
            cassandra, nodes: 3, disk: { sync: 1s } | { at: 1s, for: 2s, disk: { on: n1, stall: true } } | stops writes
            cassandra, nodes: 3, settings: { commitlog_sync: batch } | { at: 1s, disk: { on: all, stall: true } } |
            cassandra, nodes: 3, settings: { commitlog_sync: batch } | { at: 1s, disk: { on: n1, slow: 20ms } }   |
            cassandra, nodes: 3, settings: { commitlog_sync: batch } | { at: 1s, disk: { on: n1, stall: true } }  | a coordinator waits
            cassandra, nodes: 3, settings: { commitlog_sync: batch } | { at: 1s, disk: { on: [n1, n2], stall: true } } | a few healthy replicas
            zookeeper, nodes: 3 | { at: 1s, for: 2s, disk: { on: all, slow: 50ms } }       |
            zookeeper, nodes: 3 | { at: 1s, for: 8s, disk: { on: [n1, n2, n3], stall: true } } |
            zookeeper, nodes: 3 | { at: 1s, disk: { on: followers, slow: 50ms } }          |
            zookeeper, nodes: 5 | { at: 1s, disk: { on: majority, slow: 50ms } }           |
            zookeeper, nodes: 1 | { at: 1s, disk: { on: leader, slow: 50ms } }             |
            zookeeper, nodes: 3 | { at: 1s, disk: { on: leader, slow: 50ms } }             | its own disk
            zookeeper, nodes: 5 | { at: 1s, disk: { on: [n1, n2], stall: true } }          | its own disk
            zookeeper, nodes: 3, settings: { session-timeout: 4s } | { at: 1s, disk: { on: all, slow: 50ms } }  |
            zookeeper, nodes: 3, settings: { session-timeout: 4s } | { at: 1s, disk: { on: all, stall: true } } | sessions
            mongodb, nodes: 3   | { at: 1s, disk: { on: n1, slow: 20ms } }                 |
            mongodb, nodes: 3   | { at: 1s, disk: { on: n1, slow: 2s } }                   | journal
            mongodb, nodes: 3, disk: { write: 300ms } |                                    | journal
            redis, nodes: 5     | { at: 1s, disk: { on: n1, stall: true } }                |
            redis, nodes: 5, settings: { appendonly: yes } | { at: 1s, for: 1s, disk: { on: n1, stall: true } } |
            redis, nodes: 5, settings: { appendonly: yes } | { at: 1s, for: 5s, disk: { on: n1, stall: true } } | blocks
            redis, nodes: 5, settings: { appendonly: yes, appendfsync: always } | { at: 1s, disk: { on: n1, stall: true } } |
            cockroachdb, nodes: 3 | { at: 1s, disk: { on: n1, slow: 2s } }                 |
            cockroachdb, nodes: 3, settings: { isolation: SERIALIZABLE } | { at: 1s, disk: { on: n1, slow: 20ms } } |
            cockroachdb, nodes: 3, settings: { isolation: SERIALIZABLE } | { at: 1s, disk: { on: n1, slow: 2s } }   | reads wait
            postgresql, settings: { isolation: serializable }            | { at: 1s, disk: { on: n1, slow: 20ms } } |
            mysql, settings: { isolation: serializable }, disk: { write: 300ms } |                                  | reads wait
            spanner, nodes: 3, settings: { isolation: serializable }     | { at: 1s, disk: { on: n1, stall: true } } | reads wait
            """)
    void slowDisks(String cluster, @Nullable String faults, @Nullable String refusal)
            throws Exception {
        String workload = cluster.contains("isolation") ? "bank" : "register";
        check(scenario(cluster, "workload: " + workload, faults), refusal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | all: { uncertainty: 250ms }, n1: { offset: 300ms } |  | stops itself
            3 | all: { uncertainty: 250ms }, n1: { offset: 200ms } |  |
            3 | all: { uncertainty: 2s }, n1: { offset: 1s }       |  |
            3 | all: { offset: 5s }, n1: { offset: 5390ms }        |  |
            3 | n1: { offset: -410ms }                             |  | stops itself
            3 | all: { uncertainty: 250ms }, n1: { drift: 0.6% }   |  | stops itself
            3 | n1: { drift: 0.6% }                                |  |
            1 | n1: { offset: 5s } | { at: 1s, clock: { on: leader, jump: 5s } } |
            3 | n1: { offset: 250ms }, n2: { offset: -250ms }      |  | stops itself
            5 | n1: { offset: 250ms }, n2: { offset: -250ms }      |  |
            3 | all: { uncertainty: 250ms } | { at: 1s, clock: { on: n1, jump: 300ms } }             | stops itself
            3 | all: { uncertainty: 250ms } | { at: 1s, clock: { on: leader, strobe: 300ms } }       | stops itself
            3 | all: { uncertainty: 250ms } | { at: 1s, for: 300ms, clock: { on: n1, frozen: true } } | stops itself
            3 | all: { uncertainty: 2s }    | { at: 1s, clock: { on: n1, jump: 1s } }                |
            3 |                       | { at: 1s, clock: { on: all, jump: 5s } }                     |
            3 |                       | { at: 1s, clock: { on: c, jump: 5s } }                       |
            3 | | { at: 1s, clock: { on: clients, jump: 5s } }, { at: 2s, clock: { on: n1, jump: 9ms } } |
            3 |                       | { at: 1s, clock: { on: [c, leader], jump: 5s } }             | stops itself
            3 |                       | { at: 1s, clock: { on: c, drift: 1% } }                      | is a client
            3 | n1: { offset: 300ms } | { at: 1s, clock: { on: n1, jump: -300ms } }                  |
            3 | n1: { offset: 300ms } | { at: 1s, clock: { on: n1, jump: 300ms } }                   | stops itself
            3 | | { at: 1s, clock: { on: n1, jump: 300ms } }, { at: 3s, clock: { on: n1, jump: 300ms } }          | stops itself
            3 | | { at: 1s, for: 1s, clock: { on: n1, jump: 300ms } }, { at: 3s, clock: { on: n1, jump: 300ms } } |
            3 | | { at: 1s, for: 3s, clock: { on: n1, drift: 10% } }, { at: 9s, for: 3s, clock: { on: n1, drift: 10% } } | stops itself
            3 | | { at: 1s, for: 9s, every: 1s, clock: { on: one, jump: 300ms } }                    |
            3 | | { at: 1s, for: 9s, every: 1s, clock: { on: one, jump: 300ms, back: stay } }        | stops itself
            """)
    void cockroachDbsLimitFollowsItsUncertainty(
            int nodes, @Nullable String clocks, @Nullable String faults, @Nullable String refusal)
            throws Exception {
        String cluster = "cockroachdb, nodes: " + nodes
                + (clocks == null ? "" : ", clocks: { " + clocks + " }");
        check(scenario(cluster, "workload: register", faults), refusal);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            all: { uncertainty: 250ms }             |
            all: { offset: 1s }                     |
            n1: { offset: 0ms }                     |
            n1: { offset: 1ms }                     | can reorder
            all: { uncertainty: 250ms }, n1: { drift: 10ppm } | can reorder
            """)
    void cockroachDbsTransactionsNeedEqualClocks(String clocks, @Nullable String refusal)
            throws Exception {
        String cluster = "cockroachdb, nodes: 3, settings: { isolation: SERIALIZABLE }, clocks: { "
                + clocks + " }";
        check(scenario(cluster, "workload: bank", null), refusal);
    }

    @ParameterizedTest
    @CsvSource({"n1: { offset: 3ms }", "all: { drift: 10ppm }"})
    void wrongClocksKeepTheSystemsUncertainty(String clocks) throws Exception {
        String yaml = scenario(
                "spanner, nodes: 3, clocks: { " + clocks + " }", "workload: register", null);
        assertThat(Case.all(yaml).get(0).variant().setup().cluster().clocks().values())
                .hasSize(3)
                .allMatch(clock -> clock.uncertaintyNanos() == SimTime.millis(7));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            workload: counter, consistency: SERIAL                            | | rejects
            workload: counter, consistency: { writes: SERIAL }                | | rejects
            workload: counter, consistency: LOCAL_SERIAL                      | | leaves it out
            workload: counter, consistency: { reads: SERIAL, writes: QUORUM } | |
            workload: { counter: { reads: 100% } }, consistency: SERIAL       | |
            consistency: QUORUM | add: { x: 1 }, consistency: SERIAL            | rejects
            consistency: SERIAL | add: { x: 1 }                                 | rejects
            consistency: SERIAL | add: { x: 1 }, consistency: QUORUM            |
            workload: counter, consistency: QUORUM | cas: { x: [1, 2] }, consistency: SERIAL |
            """)
    void cassandraHasNoSerialCounters(
            String client, @Nullable String step, @Nullable String refusal) throws Exception {
        String script = step == null ? "" : "script: [{ at: 1s, client: c, " + step + " }]";
        check(scenario("cassandra, nodes: 3", client, null) + script, refusal);
    }

    @Test
    void aVariantIsRefusedAtItsOwnLine() {
        assertThatThrownBy(() -> Case.all(scenario("cassandra, nodes: 3", "workload: counter", null)
                        + "variants:\n  serial: { clients.c.consistency: SERIAL }"))
                .hasMessageContaining("case.yaml:6:")
                .hasMessageContaining("rejects");
    }

    @Test
    void couchDbCountsNoConflictAsLost() throws Exception {
        String client = "workload: register, consistency: { writes: w=1 }";
        String yaml = scenario("couchdb, nodes: 3", client, null) + "about: lost-writes";
        check(yaml, "conflicting revisions");
        check(yaml.replace("w=1", "quorum"), null);
        check(yaml.replace("nodes: 3", "nodes: 1"), null);
        check(yaml.replace("nodes: 3", "nodes: 3, settings: { versions: dotted }"), null);
    }

    @Test
    void riakKeepsACartWithoutRemovals() throws Exception {
        String yaml = """
                duration: 3s
                cluster: { system: riak, nodes: 3 }
                clients: [{ name: c, count: 2, workload: { cart: { removals: 0% } }, rate: 10/s }]
                """;
        assertThat(Case.all(yaml).get(0).judged(1).verdict("durability").status())
                .isEqualTo(Verdict.Status.VALID);
        check(yaml.replace("0%", "1%"), "would come back");
        check(yaml + "script: [{ at: 1s, client: c1, remove: { cart: 101 } }]", "would come back");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mongodb, nodes: 3 |              | { at: 1s, rolling-restart: { on: all, every: 5s } }       | hands over
            mongodb, nodes: 3 |              | { at: 1s, rolling-restart: { on: followers, every: 5s } } |
            mongodb, nodes: 3 |              | { at: 1s, for: 30s, pause: leader }                       |
            mongodb, nodes: 3 | timeout: 30s | { at: 1s, for: 30s, pause: leader }                       | frozen
            mongodb, nodes: 3 | timeout: 30s | { at: 1s, for: 30s, crash: leader }                       |
            mongodb, nodes: 3 | timeout: 30s | { at: 1s, for: 5s, pause: leader }                        |
            mongodb, nodes: 3 | timeout: 30s | { at: 1s, for: 30s, pause: follower }                     |
            mongodb, nodes: 3 | timeout: 30s | { at: 1s, pause: n1 }                                     | frozen
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, crash: follower } |
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, power-cut: n3 } |
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, partition: [[n1, n2], [n3, c]] } |
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, partition: [[n1], [n2, n3]] } | names no time
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, crash: [n2, n3] } | names no time
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, crash: [n2, leader] } | names no time
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, crash: n2 }, { at: 2s, crash: n3 } | names no time
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG, preferred: 2 } | | { at: 1s, crash: n2 } | names no time
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, gc: { on: n3, pause: 4s, every: 5s } } |
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, gc: { on: leader, pause: 4s, every: 5s } } | names no time
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, loss: { share: 100%, from: n1 } } | names no time
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, loss: { share: 1% } } |
            dynamodb, nodes: 3 |             | { at: 1s, crash: leader }                                 |
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, crash: leader }           | names no time
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, partition: halves }       | names no time
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } | | { at: 1s, delay: { by: 20ms } }     |
            dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG, election-timeout: 1s..2s } | | { at: 1s, crash: leader } |
            """)
    void failovers(String cluster, @Nullable String client, String faults, @Nullable String refusal)
            throws Exception {
        check(
                scenario(
                        cluster,
                        "workload: register" + (client == null ? "" : ", " + client),
                        faults),
                refusal);
    }

    @ParameterizedTest
    @CsvSource({"default", "stale"})
    void consulAnswersReadsWhileItsDiskStalls(String level) throws Exception {
        Run run = Case.all("""
                duration: 8s
                cluster: { system: consul, nodes: 3 }
                clients:
                  - { name: w, workload: { register: { reads: 0%% } }, rate: 10/s }
                  - { name: r, sees: [n1], workload: { register: { reads: 100%% } }, rate: 10/s, consistency: %s }
                faults: [{ at: 2s, for: 5s, disk: { on: n1, stall: true } }]
                """.formatted(level)).get(0).run(1);
        assertThat(Case.operations(run, "w", 3, 5)).isNotEmpty().noneMatch(Operation::ok);
        assertThat(Case.operations(run, "r", 2, 7)).isNotEmpty().allMatch(Operation::ok);
    }

    /** The follower's copy is 3 s and a heartbeat or two old, and may be 10 s old. */
    @Test
    void aCutOffFollowerOfCockroachDbAnswersForSevenSeconds() throws Exception {
        Run run = Case.all("""
                duration: 15s
                cluster: { system: cockroachdb, nodes: 3 }
                clients: [{ name: r, sees: [n3], workload: { register: { reads: 100% } }, rate: 20/s, consistency: bounded-staleness }]
                faults: [{ at: 5s, partition: [[n3], [n1, n2]] }]
                """).get(0).run(1);
        assertThat(Case.operations(run, "r", 11, 11.5)).isNotEmpty().allMatch(Operation::ok);
        assertThat(Case.operations(run, "r", 12.1, 13)).isNotEmpty().noneMatch(Operation::ok);
    }

    @Test
    void mySqlCountsNoAbortsOfSerializableSnapshots() throws Exception {
        String cluster =
                "mysql, settings: { isolation: serializable, innodb_snapshot_isolation: on }";
        String yaml = scenario(cluster, "workload: bank", null);
        check(yaml, null);
        check(yaml + "about: aborts", "also aborts");
        check(yaml.replace("serializable", "repeatable read") + "about: aborts", null);
    }

    @Test
    void mySqlGivesUpWaitingForItsReplicaAfterTenSeconds() throws Exception {
        List<Operation> all = Case.all("""
                duration: 20s
                cluster: { system: mysql, nodes: 2, settings: { replication: semi-sync } }
                clients: [{ name: c, timeout: 15s }]
                script: [{ at: 2s, client: c, write: { x: 1 } }]
                faults: [{ at: 1s, crash: n2 }]
                """).get(0).run(1).history().operations();
        assertThat(all.get(0).ok()).isTrue();
        assertThat(all.get(0).latencyNanos()).isBetween(SimTime.seconds(10), SimTime.seconds(11));
    }
}

package dev.anachron.plain;

import static dev.anachron.plain.ForwardedRequestsTest.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The clients of DynamoDB, etcd, Cassandra and HBase wait, repeat and choose nodes as their
 * vendors' drivers do.
 */
class VendorDriversTest {
    private static Case one(String yaml, String... sets) throws Exception {
        return Case.all(yaml, sets).get(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rate: 5/s   | ''                             | latency: 500us, clients: 220ms
            think: 10ms | ''                             | latency: 500us, clients: 300ms
            rate: 5/s   | ''                             | latency: 250ms, clients: 1ms
            rate: 5/s   | MultiRegionConsistency: STRONG | regions: { us: [n1, c1], eu: [n2, c2], ap: [n3, c3] }, between: { us-eu: 100ms, us-ap: 90ms, eu-ap: 110ms }
            """)
    void dynamoDbRepeatsNoSlowWrite(String pace, String settings, String network) throws Exception {
        Run run = one("""
                duration: 8s
                cluster: { system: dynamodb, nodes: 3, settings: { %s } }
                network: { %s }
                clients: [{ name: c, count: 3, workload: counter, consistency: strong, %s }]
                """.formatted(settings, network, pace)).run(1);
        assertThat(Case.operations(run, "c3", 3, 6)).isNotEmpty().allMatch(Operation::ok);
        assertThat(verdict("linearizable", run).status()).isEqualTo(Verdict.Status.VALID);
    }

    /**
     * The first write meets the first election. A write through another region would take 580 ms.
     */
    @Test
    void aRejectionAtTheStartSendsNoClientToAnotherRegion() throws Exception {
        Run run = one("""
                duration: 5s
                cluster: { system: dynamodb, nodes: 3, settings: { MultiRegionConsistency: STRONG } }
                network: { regions: { us: [n1, c], eu: [n2], ap: [n3] }, between: { us-eu: 100ms, us-ap: 90ms, eu-ap: 110ms } }
                clients: [{ name: c, workload: counter, rate: 5/s, consistency: strong }]
                """).run(1);
        assertThat(Case.operations(run, "c", 2, 4))
                .isNotEmpty()
                .allMatch(one -> one.returnedNanos() - one.invokedNanos() < 200 * SimTime.MILLI);
    }

    /**
     * The leader n1 has committed the addition at 1.03 s, and n2 would pass its answer on at
     * 1.05 s.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timeout: 60s                 | pause: n2, for: 5s  | OK   | 1
            timeout: 60s                 | crash: n2           | OK   | 2
            timeout: 60s, repeats: reads | crash: n2           | INFO | 1
            timeout: 60s, retry: 400ms   | pause: n2, for: 5s  | OK   | 2
            timeout: 1s                  | pause: n2, for: 5s  | INFO | 1
            """)
    void dynamoDbRepeatsAfterABrokenConnection(
            String client, String fault, Outcome outcome, String sum) throws Exception {
        List<Operation> all = one("""
                duration: 11s
                cluster: { system: dynamodb, nodes: 3 }
                network: { latency: 10ms }
                clients: [{ name: c, %s }]
                faults: [{ at: 1045ms, %s }]
                script:
                  - { at: 1s, client: c, asks: n2, add: { x: 1 } }
                  - { at: 10s, client: c, asks: n1, read: x, consistency: strong }
                """.formatted(client, fault)).run(1).history().operations();
        assertThat(all.get(0).outcome()).isEqualTo(outcome);
        assertThat(all.get(1).value().text()).isEqualTo(sum);
    }

    /**
     * With a paused follower, etcd 3.4.16 and jetcd's round robin answered 66 % of the reads and
     * 67 % of the writes.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | rate: 50/s                            | pause: follower                | 0.60 | 0.73
            3 | rate: 50/s, consistency: serializable | pause: follower                | 0.60 | 0.73
            3 | think: 5ms, timeout: 100ms            | pause: follower                | 0.60 | 0.73
            3 | rate: 50/s                            | partition: [[n3], [n1, n2]]    | 0.60 | 0.73
            3 | rate: 50/s                            | partition: [[n3], [n1, n2, c]] | 0.60 | 0.73
            5 | rate: 50/s                            | pause: follower                | 0.74 | 0.86
            5 | rate: 50/s                            | partition: [[n4, n5], [n1, n2, n3]] | 0.53 | 0.67
            3 | rate: 50/s                            | crash: follower                | 0.99 | 1
            3 | rate: 50/s, routing: spread           | pause: follower                | 0.95 | 1
            """)
    void etcdsClientKeepsAskingASilentMember(
            int nodes, String client, String fault, double least, double most) throws Exception {
        Run run = one("""
                duration: 16s
                cluster: { system: etcd, nodes: %d }
                network: { latency: 500us }
                clients: [{ name: c, workload: register, %s }]
                faults: [{ at: 2s, for: 10s, %s }]
                """.formatted(nodes, client, fault)).run(1);
        List<Operation> during = Case.operations(run, "c", 2, 11);
        for (boolean reads : List.of(true, false)) {
            List<Operation> some =
                    during.stream().filter(request -> request.isRead() == reads).toList();
            assertThat(Case.share(some, Operation::ok)).isBetween(least, most);
        }
        List<Operation> after = Case.operations(run, "c", 14, 15.5);
        assertThat(after).allMatch(Operation::ok);
        assertThat(after.stream().map(Operation::servedBy).distinct()).hasSize(nodes);
    }

    @Test
    void etcdsClientRepeatsAReadWhoseConnectionBreaks() throws Exception {
        Run run = one("""
                duration: 3s
                cluster: { system: etcd, nodes: 3 }
                network: { latency: 10ms }
                clients: [{ name: c }]
                script: [{ at: 1s, client: c, asks: n2, read: x }]
                faults: [{ at: 1015ms, crash: n2 }]
                """).run(1);
        assertThat(run.history().operations()).singleElement().matches(Operation::ok);
    }

    @ParameterizedTest
    @CsvSource({"1500ms, true", "2500ms, false"})
    void cassandrasDriverWaitsTwoSeconds(String pause, boolean answered) throws Exception {
        Run run = one("""
                duration: 5s
                cluster: { system: cassandra, nodes: 3 }
                clients: [{ name: c, workload: register, rate: 50/s, consistency: ALL }]
                faults: [{ at: 1s, for: %s, pause: n3 }]
                """.formatted(pause)).run(1);
        assertThat(Case.operations(run, "c", 0, 4).stream().allMatch(Operation::ok))
                .isEqualTo(answered);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            register | client      | n1: { offset: 500ms }  | ''                                          | false
            register | client      | n2: { offset: -2s }    | ''                                          | false
            cart     | client      | n1: { offset: 500ms }  | ''                                          | false
            register | client      | ''                     | { at: 1s, clock: { on: n1, jump: 1s } }     | false
            register | client      | c: { offset: 500ms }   | ''                                          | false
            counter  | client      | c1: { offset: 500ms }  | ''                                          | false
            register | client      | c1: { offset: 500ms }  | ''                                          | true
            register | client      | ''                     | { at: 1s, clock: { on: c1, jump: 1s } }     | true
            register | client      | ''                     | { at: 1s, clock: { on: clients, jump: 1s } } | false
            register | coordinator | ''                     | { at: 1s, clock: { on: c1, jump: 1s } }     | false
            register | coordinator | n1: { offset: 500ms }  | ''                                          | true
            register | coordinator | c1: { offset: 500ms }  | ''                                          | false
            """)
    void onlyTheClockThatStampsAWriteLosesIt(
            String workload, String timestamps, String clocks, String fault, boolean loses)
            throws Exception {
        Run run = one("""
                duration: 3s
                cluster: { system: cassandra, nodes: 3, clocks: { %s } }
                clients: [{ name: c, count: 2, workload: %s, rate: 20/s, consistency: QUORUM%s }]
                faults: [%s]
                """.formatted(
                                clocks,
                                workload,
                                timestamps.equals("client") ? "" : ", timestamps: coordinator",
                                fault))
                .run(1);
        assertThat(LevelTrial.measure("lost-writes", run) > 0).isEqualTo(loses);
    }

    @Test
    void twoWritesWithOneTimestampKeepTheirOwnVersions() throws Exception {
        Run run = one("""
                duration: 2s
                cluster: { system: cassandra, nodes: 3 }
                clients: [{ name: a }, { name: b }]
                script:
                  - { at: 1s, client: a, asks: n1, write: { x: 1 } }
                  - { at: 1s, client: b, asks: n1, write: { y: 1 } }
                """).run(1);
        assertThat(run.history().operations())
                .extracting(Operation::version)
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | 1ms..5ms   | 2 | 10 | { at: 1s, for: 1s, pause: [n1, n2] }                      | 0.95
            5 | 1ms..5ms   | 4 | 5  | { at: 1s, for: 3s, pause: [n1, n2, n3] }                  | 0.95
            3 | 10ms..20ms | 3 | 1  | { at: 1s, for: 3s, pause: all }                           | 0.9
            3 | 1ms..5ms   | 2 | 10 | { at: 1s, for: 3s, partition: [[n1, c1], [n2, n3, c2]] }  | 0.95
            3 | 1ms..5ms   | 2 | 50 | { at: 1s, for: 3s, partition: [[n1, c1], [n2, n3, c2]] }  | 0.25
            """)
    void competingPaxosRoundsBackOff(
            int nodes, String latency, int clients, int rate, String fault, double least)
            throws Exception {
        Case contended = one("""
                duration: 16s
                cluster: { system: cassandra, nodes: %d }
                network: { latency: %s }
                clients: [{ name: c, count: %d, workload: { register: { cas: 100%% } }, rate: %d/s, consistency: SERIAL }]
                faults: [%s]
                """.formatted(nodes, latency, clients, rate, fault));
        for (long seed = 1; seed <= 3; seed++) {
            Run run = contended.run(seed);
            assertThat(Case.share(Case.operations(run, "c1", 6, 14), Operation::ok))
                    .isGreaterThanOrEqualTo(least);
            assertThat(verdict("linearizable", run).status()).isEqualTo(Verdict.Status.VALID);
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 150ms", "10, 5ms"})
    void aCoordinatorDropsNoRequestOfAClientThatStillWaits(int clients, String latency)
            throws Exception {
        Run run = one("""
                duration: 30s
                cluster: { protocol: quorum, nodes: 3 }
                network: { latency: %s }
                clients: [{ name: c, count: %d, workload: { register: { cas: 100%% } }, think: 20ms, timeout: 20s }]
                """.formatted(latency, clients)).run(1);
        assertThat(run.history().operations())
                .filteredOn(operation -> operation.invokedNanos() < 10e9)
                .isNotEmpty()
                .allMatch(operation -> operation.ok() || operation.latencyNanos() < 20e9);
    }

    /** A round takes 160 ms, so six of the ten writes per second can succeed. */
    @Test
    void aCoordinatorDoesNotOutbidItself() throws Exception {
        Run run = one("""
                duration: 10s
                cluster: { protocol: quorum, nodes: 3 }
                network: { regions: { eu: [n1, w], us: [n2], ap: [n3] }, between: { eu-us: 40ms, us-ap: 60ms, eu-ap: 100ms } }
                clients: [{ name: w, workload: { register: { reads: 0% } }, rate: 10/s, consistency: { writes: serial } }]
                """).run(1);
        assertThat(Case.share(Case.operations(run, "w", 0, 8), Operation::ok)).isGreaterThan(0.35);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sees: n2
            sees: [n3, n2]
            sees: n2, routing: leader-first
            routing: spread
            """)
    void aReadOfAnHbaseReplicaTakesOneRoundTrip(String client) throws Exception {
        Run run = one("""
                duration: 5s
                cluster: { system: hbase, nodes: 3, settings: { REGION_REPLICATION: 3 } }
                network: { latency: 5ms }
                clients:
                  - { name: w, workload: { register: { reads: 0%% } }, rate: 5/s }
                  - { name: r, consistency: TIMELINE, workload: { register: { reads: 100%% } }, rate: 5/s, %s }
                """.formatted(client)).run(1);
        assertThat(Case.operations(run, "r", 0.1, 4))
                .anyMatch(Case.servedBy("n1").negate())
                .allMatch(read -> read.ok() && read.latencyNanos() < SimTime.millis(12));
    }
}

package dev.anachron.plain;

import static dev.anachron.plain.ForwardedRequestsTest.verdict;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** DynamoDB behaves as its developer guide says. */
class DynamoDbTest {
    /**
     * A change that the SDK repeats may take effect twice, so only clients that do not repeat are
     * linearizable.
     */
    private static final String LEVELS = """
            MultiRegionConsistency: STRONG, election-timeout: 2s..2500ms | workload: register, consistency: eventual               | durability
            MultiRegionConsistency: STRONG, election-timeout: 2s..2500ms | workload: register, consistency: strong                 | durability
            MultiRegionConsistency: STRONG, election-timeout: 2s..2500ms | workload: register, consistency: strong, repeats: reads | linearizable
            MultiRegionConsistency: STRONG, election-timeout: 2s..2500ms | workload: counter, consistency: strong, repeats: reads  | linearizable
            """;

    private static final String ONE_REGION = """
            duration: 20s
            cluster: { system: dynamodb, nodes: 3 }
            network: { latency: 500us }
            clients: [{ name: c, workload: { register: { keys: 1 } }, think: 2ms }]
            """;

    static Stream<LevelTrial> trials() {
        return LevelTrial.all(LEVELS);
    }

    @ParameterizedTest
    @MethodSource("trials")
    void eachLevelOfAGlobalTableKeepsItsPromise(LevelTrial trial) throws Exception {
        for (Run run : trial.checkedRuns("dynamodb")) {
            assertThat(Case.operations(run, "ben", 24, 29)).isNotEmpty().allMatch(Operation::ok);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''
            { at: 4s, for: 8s, crash: n1 }
            { at: 4s, for: 8s, pause: n1 }
            { at: 4s, for: 8s, partition: [[n1], [n2, n3]] }
            { at: 4s, for: 3s, power-cut: [n1, n2, n3] }
            """)
    void eachLevelKeepsItsPromiseInOneRegion(String fault) throws Exception {
        for (String level : List.of("eventual", "strong")) {
            Case one = Case.all(
                            ONE_REGION,
                            "faults=[" + fault + "]",
                            "clients.c.think=50ms",
                            "clients.c.consistency=" + level)
                    .get(0);
            for (long seed : Case.seeds()) {
                Run run = one.run(seed);
                assertThat(verdict("durability", run).status()).isEqualTo(Verdict.Status.VALID);
                assertThat(Case.operations(run, "c", 14, 19)).isNotEmpty().allMatch(Operation::ok);
                if (level.equals("strong")) {
                    assertThat(LevelTrial.measure("stale-reads", run)).isZero();
                }
            }
        }
    }

    @Test
    void fewDefaultReadsAreStale() throws Exception {
        Run run = Case.all(ONE_REGION).get(0).run(1);
        assertThat(LevelTrial.measure("stale-share", run)).isBetween(0.1, 1.0);
    }

    @ParameterizedTest
    @CsvSource({"seed=1, 2", "clients.c.repeats=reads, 1"})
    void aRetriedAdditionCountsTwice(String set, String sum) throws Exception {
        List<Operation> all = Case.all("""
                duration: 4s
                cluster: { system: dynamodb, nodes: 3 }
                clients: [{ name: c }]
                network: { latency: 10ms }
                faults: [{ at: 1045ms, crash: n2 }]
                script:
                  - { at: 1s, client: c, asks: n2, add: { x: 1 } }
                  - { at: 3s, client: c, read: x, consistency: strong }
                """, set).get(0).run(1).history().operations();
        assertThat(all.get(1).value().text()).isEqualTo(sum);
    }

    @Test
    void onlyAStronglyConsistentTableHasSeveralRegions() {
        assertThatThrownBy(() ->
                        Case.all(LevelTrial.scenario("dynamodb", "", "workload: register", "")))
                .hasMessageContaining("multi-primary");
        assertThatThrownBy(() -> Case.all(
                        ONE_REGION,
                        "cluster.settings.MultiRegionConsistency=STRONG",
                        "network.regions={ us: [n1, n2, c], eu: [n3] }",
                        "network.between={ us-eu: 40ms }"))
                .hasMessageContaining("three regions");
    }

    @Test
    void aWriteThatIsOnlySlowIsNotRepeated() throws Exception {
        var judged = Case.all("""
                duration: 5s
                cluster: { system: dynamodb, nodes: 3 }
                network: { latency: 60ms, clients: 2ms }
                clients: [{ name: c, count: 2, workload: register, rate: 10/s, consistency: strong }]
                expect: { linearizable: holds, stale-reads: "= 0" }
                """).get(0).judged(1);
        assertThat(judged.met()).isTrue();
    }
}

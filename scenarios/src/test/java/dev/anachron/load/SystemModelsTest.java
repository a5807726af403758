package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The profiles do what the real systems were measured to do, or what their documents say. */
class SystemModelsTest {
    static Run run(String yaml, long seed) throws InvalidScenarioException {
        Source source = new Source("s.yaml", "name: s\n" + yaml);
        return Simulation.run(
                ScenarioLoader.load(source, Overrides.NONE)
                        .scenario()
                        .variants()
                        .get(0)
                        .setup(),
                seed);
    }

    private static List<Noted> roles(Run run, boolean leading, long afterMillis) {
        return run.trace()
                .of(Noted.class)
                .filter(noted -> noted.atNanos() > SimTime.millis(afterMillis))
                .filter(noted -> noted.fact() instanceof Fact.Role role && role.leads() == leading)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        { at: 4s, crash: leader }                                                        | 200   | 300
        { at: 4s, power-cut: leader }                                                    | 10000 | 10300
        { at: 4s, partition: [[leader], [others]] }                                      | 10000 | 10300
        { at: 4s, partition: [[leader], [others]] }, { at: 5s, crash: n3 }               | 10000 | 10300
        """)
    void zooKeeperNoticesOnlyAClosedConnectionAtOnce(String faults, long fromMillis, long toMillis)
            throws Exception {
        Run run = run("""
            duration: 16s
            cluster: { system: zookeeper, nodes: 3 }
            network: { latency: 500us }
            clients: [{ name: c1, sees: [n1, n2], workload: { register: { reads: 0%% } }, think: 20ms }]
            faults: [%s]
            """.formatted(faults), 1);
        assertThat(roles(run, true, 4000).get(0).atNanos() - SimTime.seconds(4))
                .isBetween(SimTime.millis(fromMillis), SimTime.millis(toMillis));
    }

    @ParameterizedTest
    @CsvSource({"1s, 2500ms, false", "1s, 7s, true", "300s, 35s, false", "300s, 45s, true"})
    void zooKeeperGrantsSessionsOfTwoToTwentyTicks(String asked, String pause, boolean ends)
            throws Exception {
        Run run = run("""
            duration: 50s
            cluster: { system: zookeeper, nodes: 3, settings: { session-timeout: %s } }
            clients: [{ name: c, count: 2, workload: election }]
            faults: [{ at: 1s, for: %s, pause: c1 }]
            """.formatted(asked, pause), 1);
        assertThat(run.trace()
                        .of(Noted.class)
                        .anyMatch(noted -> noted.fact() instanceof Fact.SessionEnds))
                .isEqualTo(ends);
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 0"})
    void aFollowerOfEtcdHasAWriteSoonAfterItsAcknowledgement(boolean tellCommit, int fresh)
            throws Exception {
        Run run = run("""
            duration: 4s
            cluster: { system: etcd, nodes: 3, settings: %s }
            network: { latency: 500us }
            clients: [{ name: w, sees: n1 }, { name: r, sees: n3, consistency: { reads: serializable } }]
            script:
              - { at: 3020ms, client: w, write: { x: 1 } }
              - { at: 3030ms, client: r, read: x }
            faults: [{ at: 10ms, timeout: n1 }]
            """.formatted(tellCommit ? "{}" : "{ tell-commit: false }"), 1);
        assertThat(run.history().operations())
                .filteredOn(
                        one -> one.isRead() && one.ok() && one.value().text().equals("1"))
                .hasSize(fresh);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aLeaderOfConsulStepsDownBeforeAnotherIsElected(long seed) throws Exception {
        Run run = run("""
            duration: 40s
            cluster: { system: consul, nodes: 3 }
            faults: [{ at: 20s, partition: [[leader], [others]] }]
            """, seed);
        long stepsDownNanos = roles(run, false, 20_000).get(0).atNanos();
        assertThat(stepsDownNanos).isBetween(SimTime.millis(22_000), SimTime.millis(22_510));
        assertThat(roles(run, true, 20_000).get(0).atNanos()).isGreaterThan(stepsDownNanos);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void sentinelCountsFromTheFirstPingWithoutAnAnswer(long seed) throws Exception {
        Run run = run("""
                duration: 8s
                cluster: { system: redis, nodes: 6, settings: { failover-after: 2s..3s } }
                faults: [{ at: 4s, pause: n1 }]
                """, seed);

        assertThat(roles(run, true, 4000).get(0).atNanos())
                .isBetween(SimTime.seconds(6), SimTime.millis(7010));
    }

    @Test
    void aMasterOfRedisWithoutReplicasRefusesOnlyWrites() throws Exception {
        Run run = run("""
                duration: 15s
                cluster: { system: redis, nodes: 6, settings: { min-replicas-to-write: 1 } }
                clients: [{ name: c, sees: n1 }]
                script:
                  - { at: 11s, client: c, write: { x: 1 } }
                  - { at: 12500ms, client: c, write: { x: 2 } }
                  - { at: 14s, client: c, read: x }
                faults: [{ at: 2s, crash: [n2, n3] }]
                """, 1);

        assertThat(run.history().operations())
                .map(Operation::textWithoutClient)
                .containsExactly("write x=1", "write x=2 (fail)", "read x → 1");
    }

    @Test
    void anOldMasterOfRedisTakesWritesForTenSecondsAfterThePartition() throws Exception {
        Run run = run("""
            duration: 25s
            cluster: { system: redis, nodes: [m, r1, r2, s1, s2, s3], settings: { failover-after: 2s..3s } }
            clients: [{ name: near, sees: m, workload: { register: { reads: 0% } }, think: 20ms }]
            faults: [{ at: 4s, for: 6s, partition: [[m], [others]] }]
            """, 1);
        assertThat(run.history().operations().stream()
                        .filter(Operation::ok)
                        .mapToLong(Operation::returnedNanos)
                        .max()
                        .orElseThrow())
                .isBetween(SimTime.millis(19_950), SimTime.seconds(21));
    }

    /**
     * A round trip takes 20 ms, and so does replication. The commit wait is twice the uncertainty.
     */
    @ParameterizedTest
    @CsvSource({
        "1, 0ms, 42",
        "1, 7ms, 42",
        "1, 30ms, 82",
        "2, 0ms, 104",
        "2, 7ms, 104",
        "2, 30ms, 144"
    })
    void spannerWaitsForItsClockWhileItReplicates(int shards, String uncertainty, long millis)
            throws Exception {
        Run run = run("""
            duration: 3s
            cluster:
              system: spanner
              nodes: %d
              shards: %d
              clocks: { all: { uncertainty: %s } }
              settings: { isolation: serializable, election-timeout: 150ms..300ms }
            network: { latency: 10ms }
            clients: [{ name: c1, retry: 500ms }]
            script:
              - { at: 1500ms, client: c1, transaction: [write s1-x=1, write s2-x=1] }
              - { at: 2500ms, client: c1, transaction: [write s1-x=2, write s2-x=2] }
            """.formatted(3 * shards, shards, uncertainty), 1);
        assertThat(run.history().operations().get(1).latencyNanos())
                .isBetween(SimTime.millis(millis - 1), SimTime.millis(millis + 2));
    }

    /**
     * Neither a repeated request, nor a participant's inquiry, nor a new leader cuts the wait of
     * two seconds short.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {"", "{ at: 1200ms, crash: leader:s1 }", "{ at: 1200ms, crash: leader:s2 }"})
    void aCommitOfSpannerStaysHiddenUntilItsTimeIsPast(String fault) throws Exception {
        Run run = run("""
            duration: 6s
            cluster:
              system: spanner
              nodes: 6
              shards: 2
              clocks: { all: { uncertainty: 1s } }
              settings: { isolation: serializable, election-timeout: 150ms..300ms }
            clients: [{ name: c, count: 2, retry: 50ms, timeout: 5s }]
            script:
              - { at: 1s, client: c1, transaction: [write s1-x=1, write s2-x=1] }
              - { at: 1300ms, client: c2, transaction: [read s2-x] }
            faults: [%s]
            """.formatted(fault), 1);
        assertThat(run.history().operations())
                .hasSize(2)
                .allMatch(one -> one.ok() && one.returnedNanos() > SimTime.seconds(3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"one-server", "joint"})
    void raftGivesUpAddingADeadServerAndGoesOnWithTheNextChange(String change) throws Exception {
        Run run = run("""
            duration: 3s
            cluster: { protocol: raft, nodes: 4, settings: { members: 3, membership-change: %s } }
            faults:
              - { at: 10ms, crash: n4 }
              - { at: 1s, membership: { add: n4 } }
              - { at: 1100ms, membership: { remove: n3 } }
            """.formatted(change), 1);
        assertThat(run.trace().of(Noted.class).map(noted -> noted.fact().text()))
                .anyMatch(text -> text.endsWith("configuration n1 n2"))
                .noneMatch(text -> text.contains("configuration") && text.contains("n4"));
    }
}

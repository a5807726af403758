package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.anachron.base.SimTime;
import dev.anachron.latency.Experiment.Numbers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class GroupCommitTest {
    private static Experiment writers(String cluster, String settings, int clients, String faults)
            throws Exception {
        return Experiment.ofText("""
        duration: 2s
        cluster: { %s, nodes: 4, disk: { write: 5ms }, settings: { %s } }
        network: { latency: { uniform: 200us..400us }, fifo: true }
        clients:
          - { name: c, count: %d, from: 1s, think: 1us, retry: 1s, workload: { register: { keys: 1000, reads: 0%% } } }
        faults: [ %s ]
        """.formatted(cluster, settings, clients, faults));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: raft           | group-commit: true
            protocol: raft           | group-commit: true, pipelining: true
            protocol: paxos          | group-commit: true
            protocol: zab            | group-commit: true
            protocol: pbft           | group-commit: true
            protocol: primary-backup | group-commit: true, replication: sync
            protocol: quorum         | group-commit: true
            system: etcd             | election-timeout: 300ms..600ms
            system: zookeeper        | ''
            system: postgresql       | ''
            system: mysql            | ''
            """)
    void manyWritersShareFlushesAndNoneIsAnsweredBeforeIts(String cluster, String settings)
            throws Exception {
        Numbers many = writers(cluster, settings, 64, "").run(1);
        assertThat(many.of("throughput"))
                .isGreaterThan(15 * writers(cluster, settings, 1, "").measure("throughput"));
        assertThat(many.dossier().history().operations())
                .allMatch(one -> one.latencyNanos() > SimTime.millis(5));

        Numbers cut = writers(cluster, settings, 16, "{ at: 1203ms, for: 10ms, power-cut: all }")
                .run(1);
        assertThat(cut.of("lost-writes")).isZero();
    }

    @Test
    void withoutItEachWriteHasItsOwnFlush() throws Exception {
        Numbers run = writers("protocol: primary-backup", "", 16, "").run(1);
        assertThat(run.of("throughput")).isCloseTo(1000 / 5.0, withinPercentage(3));
        assertThat(run.of("utilisation.disk")).isGreaterThan(97);
    }

    @Test
    void aLeaderSendsWaitingEntriesInOneMessage() throws Exception {
        assertThat(writers("protocol: raft", "group-commit: true", 64, "")
                        .measure("messages-per-operation"))
                .isLessThan(3);
    }

    /**
     * Its makers measured etcd 2.1:
     * https://etcd.io/docs/v3.3/benchmarks/etcd-2-1-0-alpha-benchmarks/.
     */
    @Test
    void etcdFittedToOneAnd256ClientsPredicts64() throws Exception {
        assertThat(etcd(1)).isCloseTo(60, withinPercentage(3));
        assertThat(etcd(256)).isCloseTo(3982, withinPercentage(3));
        assertThat(etcd(64)).isBetween(1742 / 1.5, 1742 * 1.5);
    }

    private static double etcd(int clients) throws Exception {
        return Experiment.of(
                        "no-group-commit",
                        "base",
                        "clients.c.count=" + clients,
                        "clients.c.sees=[n1]", // the benchmark asked the leader
                        "measure.from=4500ms",
                        // etcd got the parallel flush later, in pull request 4753.
                        "cluster.settings.parallel-flush=false",
                        "cluster.disk.write=7ms",
                        "cluster.handler-time=188us")
                .measure("throughput");
    }
}

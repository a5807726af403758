package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HBase's primary needs ZooKeeper and HDFS, and no other region server. */
class HbaseTest {
    /**
     * The shares of reads and writes that succeed before the session's timeout, and of all
     * operations after it.
     */
    @ParameterizedTest(name = "{0} nodes, {1}")
    @CsvSource(delimiter = '|', textBlock = """
            3 | { at: 5s, crash: backups }                                       | 1 | 1 | 1
            3 | { at: 5s, pause: [n2, n3], for: 50s }                            | 1 | 1 | 1
            3 | { at: 5s, partition: [[n1, n2, c], [n3]] }                       | 1 | 1 | 1
            2 | { at: 5s, partition: [[n1, c], [n2]] }                           | 1 | 1 | 1
            2 | { at: 5s, crash: n1 }                                            | 0 | 0 | 1
            2 | { at: 5s, partition: [[n1], [n2, c]] }                           | 0 | 0 | 1
            3 | { at: 5s, crash: [n1, n2] }                                      | 0 | 0 | 1
            3 | { at: 5s, pause: n1, for: 97s }                                  | 0 | 0 | 1
            3 | { at: 5s, partition: [[n1], [n2, n3, c]] }                       | 0 | 0 | 1
            3 | { at: 5s, partition: [[n1, c], [n2, n3]] }                       | 1 | 0 | 0
            3 | { at: 5s, partition: [[n1, c], [n2], [n3]] }                     | 1 | 0 | 0
            3 | { at: 5s, for: 1s, power-cut: all }                              | 1 | 1 | 1
            3 | { at: 5s, transfer: n3 }                                         | 1 | 1 | 1
            2 | { at: 1s, for: 5s, crash: n2 }, { at: 5s, crash: n1 }            | 0 | 0 | 1
            1 | { at: 5s, for: 2s, crash: n1 }, { at: 6s, disk: { on: n1, rollback: 1h } } | 1 | 1 | 1
            """)
    void noAcknowledgedWriteIsLost(
            int nodes, String faults, double reads, double writes, double later) throws Exception {
        Judged judged = Case.all("""
                duration: 125s
                cluster: { system: hbase, nodes: %d }
                clients: [{ name: c, workload: counter, rate: 2/s }]
                faults: [%s]
                expect: { linearizable: holds, lost-writes: "= 0", stale-reads: "= 0" }
                """.formatted(nodes, faults)).get(0).judged(1);
        assertThat(judged.expectations()).hasSize(3).allMatch(Judged.Met::met);
        List<Operation> early = Case.operations(judged.run(), "c", 15, 80);
        assertThat(Case.share(early.stream().filter(Operation::isRead).toList(), Operation::ok))
                .isEqualTo(reads);
        assertThat(Case.share(early.stream().filter(one -> !one.isRead()).toList(), Operation::ok))
                .isEqualTo(writes);
        assertThat(Case.share(Case.operations(judged.run(), "c", 110, 120), Operation::ok))
                .isEqualTo(later);
    }

    @ParameterizedTest
    @CsvSource({"1", "2", "3", "4"})
    void overlappingFaultsLoseNothing(long seed) throws Exception {
        Judged judged = Case.all("""
                duration: 14s
                cluster: { system: hbase, nodes: 3, settings: { failover-after: 700ms..900ms } }
                network: { latency: { uniform: 1ms..20ms } }
                clients: [{ name: c, count: 3, workload: counter, rate: 30/s }]
                faults:
                  - { at: 1s, for: 2s, partition: [[primary, c1], [others]] }
                  - { at: 2500ms, for: 1500ms, power-cut: n2 }
                  - { at: 5s, for: 2s, pause: primary }
                  - { at: 6500ms, for: 300ms, crash: [n1, n3] }
                  - { at: 8s, transfer: n3 }
                  - { at: 8020ms, for: 1s, crash: n3 }
                  - { at: 10s, for: 100ms, power-cut: all }
                expect: { linearizable: holds, lost-writes: "= 0", election-safety: holds }
                """).get(0).judged(seed);
        assertThat(judged.expectations()).hasSize(3).allMatch(Judged.Met::met);
        assertThat(Case.share(Case.operations(judged.run(), "c1", 12, 13), Operation::ok))
                .isOne();
    }

    @ParameterizedTest(name = "{0} copies, {1} away, {2}")
    @CsvSource(delimiter = '|', textBlock = """
            3 | 2ms  | ''                                            | 20  | n1
            3 | 40ms | ''                                            | 20  | n3
            1 | 40ms | ''                                            | 20  | n1
            1 | 2ms  | { at: 5s, crash: n1 }                         | 20  | none
            2 | 2ms  | { at: 5s, crash: n1 }                         | 20  | n2
            2 | 2ms  | { at: 5s, crash: [n1, n2] }                   | 20  | none
            3 | 2ms  | { at: 5s, power-cut: [n1, n2] }               | 20  | n3
            3 | 2ms  | { at: 5s, for: 5s, pause: n1 }                | 20  | n1
            3 | 2ms  | { at: 5s, for: 100s, crash: n1 }              | 120 | n2
            """)
    void aTimelineReadAsksThePrimaryFirst(
            int copies, String distance, String faults, int seconds, String node) throws Exception {
        Case one = Case.all("""
                duration: %ds
                cluster: { system: hbase, nodes: 3, settings: { REGION_REPLICATION: %d } }
                network: { latency: 500us, regions: { far: [n1, n2], near: [n3, c] }, remote: %s }
                clients: [{ name: c, workload: { register: { reads: 100%% } }, rate: 2/s, consistency: TIMELINE }]
                faults: [%s]
                """.formatted(seconds, copies, distance, faults)).get(0);
        assertThat(Case.operations(one.run(1), "c", seconds - 8, seconds - 2))
                .isNotEmpty()
                .allMatch(node.equals("none") ? read -> !read.ok() : Case.servedBy(node));
    }
}

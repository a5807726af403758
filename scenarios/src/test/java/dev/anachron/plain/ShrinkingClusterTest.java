package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.history.Outcome;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Five servers become three during a partition, so that each side is a majority of one
 * configuration.
 */
class ShrinkingClusterTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        membership-change: joint, bugs: [skip-joint-consensus] | true
        membership-change: joint                               | false
        membership-change: one-server                          | false
        """)
    void bothSidesCommitOnlyIfTheJointStepIsSkipped(String settings, boolean both)
            throws Exception {
        Run run = Case.all("""
            duration: 6s
            cluster: { protocol: raft, nodes: 5, settings: { preferred-starts: true, %s } }
            clients:
              - { name: left, workload: register, rate: 20/s }
              - { name: right, workload: register, rate: 20/s }
            faults:
              - { at: 2s, for: 2s, partition: [[n1, n2, left], [n3, n4, n5, right]] }
              - { at: 2010ms, membership: { remove: [n4, n5] } }
            """.formatted(settings)).get(0).run(1);
        assertThat(commits(run, "right")).isTrue();
        assertThat(commits(run, "left")).isEqualTo(both);
    }

    private static boolean commits(Run run, String client) {
        return Case.operations(run, client, 2.1, 4).stream()
                .anyMatch(one -> !one.command().readsOnly()
                        && one.outcome() == Outcome.OK
                        && one.returnedNanos() < 4 * SimTime.SECOND);
    }
}

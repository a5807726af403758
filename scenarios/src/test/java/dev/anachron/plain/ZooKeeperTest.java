package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.SessionMessage;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Ordinary questions to {@code system: zookeeper} and {@code system: lab-store}, with the real
 * answers.
 */
class ZooKeeperTest {
    private static Run run(String yaml, long seed) throws Exception {
        return Case.all(yaml).get(0).run(seed);
    }

    /** The answers to an addition are lost for a moment, or every message is copied. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        system: zookeeper | ''                            | loss      | INFO | 1
        system: zookeeper | retry: 500ms                  | loss      | OK   | 2
        system: zookeeper | repeats: all                  | loss      | OK   | 2
        system: zookeeper | retry: 500ms, repeats: reads  | loss      | INFO | 1
        system: zookeeper | ''                            | duplicate | OK   | 1
        protocol: zab     | retry: 500ms                  | loss      | OK   | 1
        system: lab-store | ''                            | loss      | INFO | 1
        system: lab-store | retry: 500ms                  | loss      | OK   | 2
        system: lab-store | ''                            | duplicate | OK   | 1
        """)
    void anAdditionCountsTwiceOnlyIfTheUserRepeatsIt(
            String store, String client, String fault, Outcome outcome, long sum) throws Exception {
        Run run = run(
                """
            duration: 15s
            cluster: { %s, nodes: 3 }
            network: { latency: 10ms }
            clients: [{ name: c, sees: [n1], %s }]
            script:
              - { at: 9s, client: c, add: { x: 1 } }
              - { at: 14s, client: c, read: x }
            faults: [%s]
            """.formatted(
                                store,
                                client,
                                fault.equals("loss")
                                        ? "{ at: 9015ms, for: 200ms, partition: [[c], [n1, n2, n3]] }"
                                        : "{ at: 8s, for: 2s, duplicate: { share: 100% } }"),
                1);
        List<Operation> steps = Case.operations(run, "c", 9, 15);
        assertThat(steps.get(0).outcome()).isEqualTo(outcome);
        assertThat(steps.get(1).value()).isEqualTo(Value.of(sum));
    }

    @Test
    void aFollowerThatLosesItsLeaderEndsTheChangesOfItsClients() throws Exception {
        Run run = run("""
            duration: 9s
            cluster: { system: zookeeper, nodes: 3 }
            network: { latency: 10ms }
            clients: [{ name: c, sees: [n1, n2] }]
            script: [{ at: 4s, client: c, write: { x: 1 } }]
            faults: [{ at: 4015ms, crash: n3 }]
            """, 1);
        Operation write = Case.operations(run, "c", 4, 5).get(0);
        assertThat(write.outcome()).isEqualTo(Outcome.INFO);
        assertThat(write.latencyNanos()).isLessThan(SimTime.millis(100));
    }

    @ParameterizedTest
    @CsvSource({"crash, 0, 10", "power-cut, 3000, 7000"})
    void aClientWithASessionLeavesACrashedServerAtOnce(String fault, long fromMillis, long toMillis)
            throws Exception {
        Run run = run("""
            duration: 12s
            cluster: { system: zookeeper, nodes: 3, settings: { session-timeout: 10s } }
            clients: [{ name: c, sees: [n1, n2], workload: election }]
            faults: [{ at: 4s, %s: n1 }]
            """.formatted(fault), 1);
        long atNanos = run.trace()
                .of(Sent.class)
                .filter(sent -> sent.message() instanceof SessionMessage.Connect)
                .mapToLong(sent -> sent.atNanos() - SimTime.seconds(4))
                .filter(nanos -> nanos >= 0)
                .findFirst()
                .orElseThrow();
        assertThat(atNanos).isBetween(SimTime.millis(fromMillis), SimTime.millis(toMillis));
    }

    /** The profile's measurement, with the range of the real failovers. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        crash: leader                     | 380   | 1480
        partition: [[n3], [n1, n2, w]] | 10300 | 12000
        """)
    void aFailoverTakesAsLongAsTheRealOne(String fault, long fromMillis, long toMillis)
            throws Exception {
        Case one = Case.all("""
            duration: 18s
            cluster: { system: zookeeper, nodes: 3 }
            network: { latency: 500us }
            clients: [{ name: w, sees: [n1, n2], workload: { register: { reads: 0%% } }, rate: 15/s, arrivals: closed }]
            faults: [{ at: 5s, %s }]
            """.formatted(fault)).get(0);
        long[] firstNanos = LongStream.rangeClosed(1, 5)
                .map(seed -> Case.operations(one.run(seed), "w", 5, 18).stream()
                        .filter(Operation::ok)
                        .findFirst()
                        .orElseThrow()
                        .returnedNanos())
                .sorted()
                .toArray();
        assertThat(firstNanos[2] - SimTime.seconds(5))
                .isBetween(SimTime.millis(fromMillis), SimTime.millis(toMillis));
    }

    @Test
    void aSlowDiskIsRefused() {
        assertThatThrownBy(() -> run("""
            duration: 9s
            cluster: { system: zookeeper, nodes: 3 }
            clients: [{ name: c, workload: register }]
            faults: [{ at: 4s, disk: { on: n3, slow: 5s } }]
            """, 1))
                .hasMessageContaining("a server waits for its own disk here");
    }

    @ParameterizedTest
    @CsvSource({"crash, 0, 20", "power-cut, 1000, 1020"})
    void theLabsLeaderDoesNotWaitForAStoppedFollower(String fault, long fromMillis, long toMillis)
            throws Exception {
        Run run = run("""
            duration: 12s
            cluster: { system: lab-store, nodes: 3 }
            clients: [{ name: c }]
            script: [{ at: 9s, client: c, write: { x: 1 } }]
            faults: [{ at: 8s, %s: n3 }]
            """.formatted(fault), 1);
        Operation write = Case.operations(run, "c", 9, 10).get(0);
        assertThat(write.outcome()).isEqualTo(Outcome.OK);
        assertThat(write.latencyNanos())
                .isBetween(SimTime.millis(fromMillis), SimTime.millis(toMillis));
    }
}

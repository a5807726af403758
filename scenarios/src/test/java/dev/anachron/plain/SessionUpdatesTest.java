package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.report.Judged;
import dev.anachron.subject.Promise;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The level {@code session} is refused if changes of its object can overwrite each other. */
class SessionUpdatesTest {
    private static final String COUNTER = """
            duration: 2s
            cluster: { protocol: quorum, nodes: 3 }
            network: { latency: 1ms..10ms }
            clients: [{ name: c, workload: counter, rate: 50/s, consistency: session, routing: roaming }]
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "seed=1",
                "clients=[{ name: c, count: 2, workload: cart, think: 5ms, consistency: session }]",
                "clients=[{ name: c, count: 2, workload: counter, think: 5ms, consistency: session }]",
                "clients=[{ name: a, workload: counter, rate: 50/s }, { name: b, workload:"
                        + " { counter: { reads: 100% } }, think: 5ms, consistency: session }]"
            })
    void refused(String set) {
        assertThatThrownBy(() -> Case.all(COUNTER, set))
                .hasMessageContainingAll("'session'", "can overwrite each other", "'serial'");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clients.c.consistency={ reads: session, writes: serial }",
                "clients.c.arrivals=closed",
                "cluster.protocol=raft"
            })
    void acceptedAndKept(String set) throws Exception {
        Judged judged = Case.all(COUNTER, set).getFirst().judged(1);

        assertThat(judged.brokenPromises())
                .doesNotContain(Promise.READ_YOUR_WRITES, Promise.DURABILITY);
    }

    @Test
    void aScriptIsRefusedOnlyForTheCounterThatItsSessionReads() throws Exception {
        String script = """
                duration: 1s
                cluster: { protocol: quorum, nodes: 3 }
                clients: [{ name: ann }, { name: ben }]
                script:
                  - { at: 100ms, client: ann, add: { x: 1 } }
                  - { at: 100ms, client: ben, add: { x: 1 } }
                  - { at: 200ms, client: ann, read: x, consistency: session }
                """;

        assertThatThrownBy(() -> Case.all(script)).hasMessageContainingAll("case.yaml:7:", "'x'");
        assertThat(Case.all(script, "script.3.read=y")).hasSize(1);
    }
}

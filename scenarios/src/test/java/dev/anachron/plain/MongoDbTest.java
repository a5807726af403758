package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** MongoDB's read and write concerns behave as its manual says. */
class MongoDbTest {

    /**
     * The primary n1 is cut off from its secondaries, but not from the client, until another one
     * has been elected.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            write: { x: 2 } | w:1        | local     | true  | 2
            write: { x: 2 } | w:1        | available | true  | 2
            write: { x: 2 } | w:1        | nearest   | true  | 2
            write: { x: 2 } | w:1        | majority  | true  | 1
            write: { x: 2 } | w:majority | local     | false | 2
            write: { x: 2 } | w:majority | majority  | false | 1
            add: { x: 5 }   | w:1        | local     | true  | 6
            add: { x: 5 }   | w:majority | majority  | false | 1
            delete: x       | w:1        | majority  | true  | 1
            """)
    void aChangeAtACutOffPrimaryIsRolledBack(
            String change, String writes, String reads, boolean acknowledged, String seen)
            throws Exception {
        List<Operation> all = Case.all("""
            duration: 30s
            cluster: { system: mongodb, nodes: 3 }
            clients: [{ name: c, timeout: 500ms }]
            faults: [{ at: 2s, for: 20s, partition: [[n1], [n2, n3]] }]
            script:
              - { at: 1s, client: c, write: { x: 1 } }
              - { at: 3s, client: c, %s, consistency: "%s" }
              - { at: 4s, client: c, read: x, consistency: %s, asks: n1 }
              - { at: 28s, client: c, read: x, consistency: nearest, asks: n1 }
            """.formatted(change, writes, reads))
                .get(0)
                .run(1)
                .history()
                .operations();
        assertThat(all.get(1).ok()).isEqualTo(acknowledged);
        assertThat(all.get(2).value().text()).isEqualTo(seen);
        assertThat(all.get(3).value().text()).isEqualTo("1");
    }

    @ParameterizedTest
    @CsvSource({"register", "counter", "'{ register: { cas: 50% } }'"})
    void aHealthyPrimaryAnswersAtOnceAndInOrderDespiteRetries(String workload) throws Exception {
        Case one = Case.all("""
                duration: 5s
                cluster: { system: mongodb, nodes: 3 }
                network: { latency: 40ms, clients: 1ms }
                clients: [{ name: c, count: 3, workload: %s, think: 10ms, retry: 20ms, from: 1s, consistency: { writes: "w:1" } }]
                faults: [{ at: 3s, loss: { share: 20%%, to: c1 } }]
                """.formatted(workload)).get(0);
        assertThat(one.judged(1).verdict("linearizable").status()).isEqualTo(Verdict.Status.VALID);
        Run run = one.run(1);
        assertThat(Case.operations(run, "c2", 2, 4))
                .isNotEmpty()
                .allMatch(operation -> operation.latencyNanos() < SimTime.millis(20));
    }

    @Test
    void itRefusesWhatDependsOnTheJournal() throws Exception {
        String yaml = """
                duration: 5s
                cluster: { system: mongodb, nodes: 1 }
                clients: [{ name: c, workload: register, consistency: { writes: "w:1" } }]
                faults: [{ at: 2s, for: 1s, power-cut: n1 }]
                """;
        assertThatThrownBy(() -> Case.all(yaml)).hasMessageContaining("last 100 ms");
        assertThat(Case.all(yaml, "cluster.nodes=3")).hasSize(1);
        assertThat(Case.all(yaml, "clients.c.consistency=local")).hasSize(1);
        assertThatThrownBy(() -> Case.all(
                        yaml, "faults=[{ at: 2s, for: 1s, disk: { on: n1, stall: true } }]"))
                .hasMessageContaining("use a pause");
    }
}

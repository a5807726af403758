package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Value;
import dev.anachron.history.Operation;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepeatedChangeInRaftTest {
    /**
     * The second copy arrives after the first was executed (n1->c), or while it waits for its
     * commit (n2->n1).
     */
    @ParameterizedTest
    @CsvSource({
        "'deduplicate: true',   n1->c,  1",
        "'deduplicate: true',   n2->n1, 1",
        "'deduplicate: false',  n1->c,  2",
        "'deduplicate: false',  n2->n1, 2",
        "'bugs: [no-sessions]', n2->n1, 2"
    })
    void aRepeatedAdditionCountsTwiceWithoutDeduplication(String setting, String slow, long sum)
            throws Exception {
        String yaml = """
                duration: 4s
                cluster: { protocol: raft, nodes: 2, settings: { preferred-starts: true, election-timeout: 1s..2s, %s } }
                network: { latency: 1ms, links: { %s: 150ms } }
                clients: [{ name: c, sees: [n1], retry: 100ms }]
                script:
                  - { at: 1s, client: c, add: { x: 1 } }
                  - { at: 2s, client: c, read: x }
                """.formatted(setting, slow);
        List<Operation> all = Case.all(yaml).get(0).run(1).history().operations();
        assertThat(all).allMatch(Operation::ok);
        assertThat(all.get(1).value()).isEqualTo(new Value.Int(sum));
    }
}

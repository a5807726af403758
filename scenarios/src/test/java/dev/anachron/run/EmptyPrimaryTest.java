package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.load.EditableScenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The primary loses x in a restart, and then gets y. What does its backup have in the end? */
class EmptyPrimaryTest {
    @ParameterizedTest(name = "{0} with [{1}]: {3}")
    @CsvSource(delimiter = '|', textBlock = """
            system: redis, nodes: 5 | '' | replica | [nil, 2]
            system: redis, nodes: 5 | { at: 2s, for: 10s, crash: n2 } | replica | [nil, 2]
            system: redis, nodes: 5, settings: { appendonly: yes } | { at: 2s, for: 15s, crash: n2 }, { at: 13s, restart: n1 } | replica | [nil, 2]
            system: redis, nodes: 5 | { at: 9s, crash: n1 } | replica | [nil, nil]
            system: hbase, nodes: 3, settings: { REGION_REPLICATION: 3 } | '' | TIMELINE | [1, 2]
            system: mysql, nodes: 2 | '' | replica | [1, nil]
            system: postgresql, nodes: 2 | '' | standby | [1, nil]
            system: postgresql, nodes: 2 | { at: 2s, for: 10s, partition: [[n1], [n2]] } | standby | [1, nil]
            system: postgresql, nodes: 2 | { at: 15s, restart: n2 } | standby | [1, nil]
            """)
    void aBackupDoesWhatItsSystemDoes(String cluster, String faults, String level, String values) {
        String scenario = """
                name: empty-master
                duration: 30s
                cluster: { %s }
                clients: [ { name: app }, { name: reader, consistency: %s } ]
                script:
                  - { at: 1s, client: app, write: { x: 1 } }
                  - { at: 10s, client: app, write: { y: 2 } }
                  - { at: 21s, client: reader, read: x, asks: n2 }
                  - { at: 22s, client: reader, read: y, asks: n2 }
                faults: [ { at: 3s, for: 2s, crash: n1 }, { at: 4s, disk: { on: n1, rollback: 1h } }, %s ]
                """.formatted(cluster, level, faults);
        Run run = Simulation.run(EditableScenario.of(scenario).setup().orElseThrow(), 1);
        assertThat(run.history().operations().stream()
                        .filter(read -> read.isRead() && read.ok())
                        .map(read -> read.value().text())
                        .toList())
                .hasToString(values);
    }
}

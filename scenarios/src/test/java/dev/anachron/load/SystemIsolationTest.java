package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.load.systems.SystemIsolation;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Tree.Entry;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.text.SourcePosition;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each isolation level of a system, by the system's own name, keeps what its documentation promises
 * and no more.
 */
@Tag("long")
class SystemIsolationTest {
    private static final String YAML = """
            name: by-name
            duration: 5s
            cluster: { system: %s, %s, settings: { isolation: %s %s } }
            network: { latency: { lognormal: { median: 1ms, p99: 8ms } } }
            clients:
              - { name: c1, workload: { list-append: { keys: 4 } }, think: 3ms, retry: 20ms, repeats: reads }
              - { name: c2, workload: { list-append: { keys: 4 } }, think: 3ms, retry: 21ms, repeats: reads }
              - { name: c3, workload: { list-append: { keys: 4 } }, think: 3ms, retry: 22ms, repeats: reads }
            """;

    private static Judged judged(String system, String level) throws Exception {
        boolean alone = system.equals("postgresql") || system.equals("mysql");
        String yaml = YAML.formatted(
                system,
                alone ? "nodes: 1" : "nodes: 6, shards: 2",
                level,
                alone
                        ? ", deadlock-timeout: 10ms"
                        : ", election-timeout: 150ms..300ms, heartbeat: 50ms");
        Variant variant = ScenarioLoader.load(new Source("s.yaml", yaml), Overrides.NONE)
                .scenario()
                .variants()
                .get(0);
        Run run = Simulation.run(variant.setup(), 1);
        return Judgement.check(List.of(new Simulated(variant, run))).get(0);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
        postgresql  | read uncommitted | read-committed       | read-atomic
        postgresql  | Read Committed   | read-committed       | read-atomic
        postgresql  | repeatable read  | snapshot-isolation   | repeatable-read
        postgresql  | serializable     | serializable         |
        mysql       | read uncommitted | read-uncommitted     | read-committed
        mysql       | read committed   | read-committed       | read-atomic
        mysql       | repeatable read  | read-committed       | snapshot-isolation
        mysql       | repeatable read, innodb_snapshot_isolation: ON | strong-snapshot-isolation | repeatable-read
        mysql       | serializable     | strict-serializable  |
        cockroachdb | SERIALIZABLE     | serializable         |
        cockroachdb | read committed   | read-committed       | read-atomic
        spanner     | serializable     | strict-serializable  |
        spanner     | repeatable read  | snapshot-isolation   | repeatable-read
        mongodb     | snapshot         | snapshot-isolation   | repeatable-read
        mongodb     | majority         | read-committed       | snapshot-isolation
        mongodb     | local            | read-committed       | snapshot-isolation
        """)
    void aLevelKeepsWhatItsNameMeansThere(String system, String level, String kept, String broken)
            throws Exception {
        Judged judged = judged(system, level);
        assertThat(judged.verdict(kept).status()).isEqualTo(Status.VALID);
        if (broken != null) {
            assertThat(judged.verdict(broken).status()).isEqualTo(Status.INVALID);
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        system: postgresql, nodes: 1, settings: { isolation: repeatable-read } | 3:65: unknown isolation level of postgresql 'repeatable-read'; expected one of read uncommitted, read committed, repeatable read, serializable; did you mean 'repeatable read'?
        system: mysql, nodes: 1, settings: { isolation: serializable, innodb_snapshot_isolation: maybe } | unknown value 'maybe'; expected one of off, on
        system: cockroachdb, nodes: 3, settings: { isolation: snapshot }       | 3:66: unknown isolation level of cockroachdb 'snapshot'; expected one of SERIALIZABLE, READ COMMITTED
        system: postgresql, nodes: 3, settings: { isolation: serializable }    | 3:39: postgresql runs transactions on one node here, without standbys; expected nodes: 1
        """)
    void aNameOfAnotherSystemIsRefused(String cluster, String problem) {
        String yaml = "name: s\nduration: 1s\ncluster: { " + cluster
                + " }\nclients: [{ name: c1, workload: bank }]\n";
        assertThatThrownBy(() -> ScenarioLoader.load(new Source("s.yaml", yaml), Overrides.NONE))
                .hasMessageContaining(problem);
    }

    /** Without its uncertainty, Spanner would not wait for clocks that a scenario sets wrong. */
    @Test
    void aWrongClockKeepsTheUncertaintyOfTheSystem() throws Exception {
        String yaml = YAML.formatted("spanner", "nodes: 2", "serializable", "")
                .replace("settings:", "clocks: { n1: { offset: 6ms } }, settings:");
        assertThat(ScenarioLoader.load(new Source("s.yaml", yaml), Overrides.NONE)
                        .scenario()
                        .variants()
                        .get(0)
                        .setup()
                        .cluster()
                        .toString())
                .contains("7000000");
    }

    @Test
    void noLevelIsForgottenHere() {
        assertThat(SystemProfile.NAMES.stream()
                        .map(name -> SystemProfile.named(name, SourcePosition.option(name)))
                        .flatMap(profile -> profile.part(SystemIsolation.KEY).entries().stream())
                        .map(Entry::key))
                .hasSize(15);
    }
}

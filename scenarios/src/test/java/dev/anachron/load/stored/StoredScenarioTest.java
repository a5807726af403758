package dev.anachron.load.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each file {@code NAME.yaml} has format 1, and {@code NAME.today.yaml} gives the same runs. */
class StoredScenarioTest {
    private static final Path FOLDER = Path.of("src/test/resources/dev/anachron/load/stored");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "timer",
                "timer-sweep",
                "bounds-and-question",
                "session",
                "zookeeper",
                "zookeeper-variants"
            })
    void oldTextBecomesTodaysText(String name) throws Exception {
        Source today = StoredScenario.of(
                new Source("s.yaml", Files.readString(FOLDER.resolve(name + ".yaml"))));
        assertThat(FOLDER.resolve(name + ".today.yaml")).hasContent(today.text());

        Loaded loaded = ScenarioLoader.load(today, Overrides.NONE);
        assertThat(loaded.notices()).isNotEmpty();
        assertThat(ScenarioLoader.load(new Source("s.yaml", today.text()), Overrides.NONE)
                        .resolvedYaml())
                .isEqualTo(loaded.resolvedYaml());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            settings: { election-timeout: 2s } | crash: n1                                   | zab
            settings: { pipelining: true }     | crash: n1                                   | raft
            settings: { bugs: [forget-vote] }  | crash: n1                                   | raft
            logs: { n1: [1] }                  | crash: n1                                   | raft
            handler-times: { VoteReply: 1ms }  | crash: n1                                   | raft
            settings: {}                       | loss: { share: 5%, type: Heartbeat }        | raft
            settings: {}                       | timeout: { on: n1, timer: Heartbeat }       | zab
            settings: {}                       | timeout: { on: n1, timer: ElectionTimeout } | raft
            settings: { tick: 1s }             | timeout: { on: n1, timer: ElectionTimeout } | zab
            """)
    void zooKeeperRunsOnRaftOnlyIfItNamesAPartOfRaft(String cluster, String fault, String protocol)
            throws Exception {
        Loaded loaded = ScenarioLoader.load(storedZooKeeper(cluster, fault), Overrides.NONE);

        assertThat(loaded.scenario()
                        .variants()
                        .getFirst()
                        .setup()
                        .cluster()
                        .protocol()
                        .name())
                .isEqualTo(protocol);
    }

    @Test
    void aLaterRefusalDoesNotChangeTheProtocol() {
        Source today = storedZooKeeper("settings: {}", "disk: { on: n1, stall: true }");

        assertThat(today.text()).contains("system: zookeeper");
        assertThatThrownBy(() -> ScenarioLoader.load(today, Overrides.NONE))
                .hasMessageContaining("a server waits for its own disk");
    }

    @Test
    void aPromiseThatTheModelOfASystemGetsWrongIsLeftOut() throws Exception {
        Source today = StoredScenario.of(new Source("s.yaml", """
                duration: 1s
                cluster: { system: couchdb, nodes: 3 }
                clients: [{ name: c, workload: register }]
                faults: [{ at: 100ms, for: 300ms, partition: one }]
                expect: { durability: holds, convergence: holds }
                """));

        assertThat(ScenarioLoader.load(today, Overrides.NONE).resolvedYaml())
                .contains("convergence")
                .doesNotContain("durability");
    }

    private static Source storedZooKeeper(String cluster, String fault) {
        return StoredScenario.of(new Source("s.yaml", """
                duration: 1s
                cluster: { system: zookeeper, nodes: 3, %s }
                clients: [{ name: c, workload: register }]
                faults: [{ at: 100ms, %s }]
                """.formatted(cluster, fault)));
    }

    @Test
    void aScenarioThatLoadsKeepsItsComments() {
        Source stored = new Source(
                "s.yaml", "duration: 1s # short\ncluster: { protocol: raft, nodes: 1 }\n");
        assertThat(StoredScenario.of(stored)).isEqualTo(stored);
    }
}

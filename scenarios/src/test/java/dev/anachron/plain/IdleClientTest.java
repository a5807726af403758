package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.client.ReadPolicies;
import dev.anachron.client.ReadPolicy;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.scenario.Setup;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A client that sends nothing changes no other client's history, wherever it is in the list. */
class IdleClientTest {
    private static final String CRASH = "faults: [{ at: 1s, for: 1500ms, crash: [n1, n2] }]";

    static Stream<String> routings() {
        return ReadPolicies.ALL.stream().map(ReadPolicy::name);
    }

    @ParameterizedTest
    @MethodSource("routings")
    void withAnyRouting(String routing) throws Exception {
        String keys = "workload: register, rate: 20/s, consistency: eventual, routing: " + routing;
        assertUnchanged("protocol: raft", keys, "name: idle, routing: " + routing, CRASH);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            system: etcd     | workload: register, rate: 30/s        | name: idle                    | seed: 1
            system: etcd     | routing: in-turn                      | name: idle                    | script: [{ at: 2s, client: c3, read: x }, { at: 2s, client: c7, read: x }]
            protocol: quorum | workload: register, sees: round-robin | name: idle, sees: round-robin | seed: 1
            protocol: quorum | workload: counter                     | name: idle, count: 2          | seed: 2
            protocol: quorum | workload: register, rate: 20/s        | name: c1                      | final-reads: { heal: 2s, wait: 500ms }
            protocol: gossip | workload: cart                        | name: idle                    | faults: [{ at: 1s, partition: halves }]
            protocol: zab, settings: { session-timeout: 1s } | workload: election                    | name: idle                    | faults: [{ at: 1s, crash: leader }]
            protocol: raft   | workload: register                    | name: idle                    | faults: [{ at: 1s, for: 1s, pause: clients }]
            protocol: transactions | workload: list-append           | name: idle                    | faults: [{ at: 1s, loss: { share: 20% } }]
            """)
    void inAnyStore(String cluster, String keys, String idle, String rest) throws Exception {
        assertUnchanged(cluster, keys, idle, rest);
    }

    private static void assertUnchanged(String cluster, String keys, String idle, String rest)
            throws InvalidScenarioException {
        List<String> busy = List.of("{ name: c3, " + keys + " }", "{ name: c7, " + keys + " }");
        List<Operation> alone = history(cluster, busy, rest);
        assertThat(alone).isNotEmpty();
        for (int place = 0; place <= busy.size(); place++) {
            List<String> clients = new ArrayList<>(busy);
            clients.add(place, "{ " + idle + " }");
            assertThat(history(cluster, clients, rest)).as("%s", clients).isEqualTo(alone);
        }
    }

    private static List<Operation> history(String cluster, List<String> clients, String rest)
            throws InvalidScenarioException {
        String yaml = """
                duration: 3s
                cluster: { %s, nodes: 3 }
                network: { latency: { uniform: 1ms..3ms } }
                clients: %s
                %s
                """.formatted(cluster, clients, rest);
        Setup setup = ScenarioLoader.load(new Source("s.yaml", yaml), Overrides.NONE)
                .scenario()
                .variants()
                .getFirst()
                .setup();
        return Simulation.run(setup, 1).history().operations();
    }
}

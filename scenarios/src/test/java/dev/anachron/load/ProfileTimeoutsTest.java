package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.client.ClientSettings;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.load.yaml.Tree;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Setting;
import dev.anachron.spi.Settings;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A default client is still waiting when a timeout or retry of its request rescues or ends that
 * request.
 */
class ProfileTimeoutsTest {
    /** The times for which a node keeps a request waiting before it takes the next step for it. */
    private static final List<String> OF_A_REQUEST = List.of(
            "deadlock-timeout",
            "degrade-after",
            "lock-timeout",
            "peer-timeout",
            "read-batch",
            "replica-timeout",
            "session-wait",
            "statement");

    /**
     * The times of failure detectors, leases and background work, which run without any request.
     */
    private static final List<String> OF_THE_CLUSTER = List.of("""
        anti-entropy closed-lag commit-timeout down-after election-timeout failover-after failover-wait finalize-wait handoff
        heartbeat hint-expiry hint-window joining-at lagging-by lease max-lag max-staleness reconnect-every replay-after retry-failover-after ring-delay
        session-timeout ship-every step-down-after sync-limit tell-after tick tilt-for tombstone-expiry""".split("\\s+"));

    /** It only frees the coordinator's memory, and the client hears nothing of it. */
    private static final String SILENT = "request-timeout";

    static List<String> systems() {
        return SystemProfile.NAMES;
    }

    /** The profile with each of its levels, options and isolation levels. */
    private static List<String> scenarios(String system) {
        SystemProfile profile = SystemProfile.named(system, SourcePosition.option(system));
        String usual = """
            duration: 1s
            cluster: { system: %s, nodes: %d, settings: { %s } }
            network: { regions: { here: [n1] } }
            clients: [{ name: c, %s }]
            """;
        List<String> all = new ArrayList<>();
        for (String level : profile.levels("reads")) {
            all.add(usual.formatted(system, 5, "", "consistency: { reads: '" + level + "' }"));
        }
        for (Tree.Entry option : profile.part("options").entries()) {
            for (String value : Tree.keysOf(option.value())) {
                if (profile.refused().stream()
                        .noneMatch(line -> names(line, option.key(), value))) {
                    all.add(usual.formatted(system, 5, option.key() + ": '" + value + "'", ""));
                }
            }
        }
        int nodes = profile.part("transactions").find("nodes") == null ? 3 : 1;
        for (String level : Tree.keysOf(profile.part("isolation"))) {
            all.add(usual.formatted(system, nodes, "isolation: " + level, ""));
        }
        if (system.equals("riak")) {
            all.add(usual.formatted(system, 5, "sloppy: true", ""));
        }
        return all.stream()
                .map(yaml -> yaml.replace(
                        "[n1]", yaml.contains("nodes: 5") ? "[n1, n2, n3, n4, n5]" : "[n1]"))
                .toList();
    }

    private static boolean names(Tree.Mapping refused, String key, String value) {
        return Tree.itemsOf(Tree.mappingOf(refused.value("if"), refused.place()).value(key))
                .stream()
                .anyMatch(name -> Tree.textOf(name).equals(value));
    }

    private static Loaded load(String yaml) throws InvalidScenarioException {
        return ScenarioLoader.load(new Source("s.yaml", yaml), Overrides.NONE);
    }

    private static Setup setup(String yaml) throws InvalidScenarioException {
        return load(yaml).scenario().variants().get(0).setup();
    }

    private static long longestNanos(Setting setting, Settings settings) {
        String name = setting.name();
        // Under a strict quorum this time only begins a hint, for which no client waits.
        if (!settings.has(name) || (name.equals("replica-timeout") && !settings.flag("sloppy"))) {
            return 0;
        }
        if (name.equals("degrade-after") && settings.choice("replication").equals("async")) {
            return 0; // no request waits for a backup
        }
        return setting.kind() == Setting.Kind.LATENCY
                ? settings.latency(name).typicalNanos()
                : settings.duration(name);
    }

    @ParameterizedTest
    @MethodSource("systems")
    void theWaitsOfARequestFitWithinTheTimeoutOfADefaultClient(String system) throws Exception {
        for (String yaml : scenarios(system)) {
            Setup setup = setup(yaml);
            ClientSettings client = setup.clients().get(0).settings();
            // A client of a store without a leader repeats only reads, after a few round trips.
            long waitsNanos =
                    client.insistence().speculates() || client.retryNanos() == client.timeoutNanos()
                            ? 0
                            : 2 * client.retryNanos();
            for (Setting setting : setup.cluster().protocol().settings()) {
                if (OF_A_REQUEST.contains(setting.name())) {
                    waitsNanos += longestNanos(setting, setup.cluster().settings());
                } else if (setting.kind() == Setting.Kind.DURATION
                        || setting.kind() == Setting.Kind.DURATION_RANGE) {
                    assertThat(setting.name())
                            .as("a time that is in neither list")
                            .matches(name -> OF_THE_CLUSTER.contains(name) || name.equals(SILENT));
                }
            }
            assertThat(waitsNanos).as(yaml).isLessThan(client.timeoutNanos());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        system: riak     | 1ms  | ''                     | 100
        system: riak     | 80ms | ''                     | 322
        protocol: quorum | 80ms | ''                     | 322
        system: riak     | 80ms | replica-timeout: 100ms | 100
        system: cassandra | 80ms | ''                    | 2000
        """)
    void aCoordinatorAllowsForDistantReplicas(
            String store, String latency, String settings, long millis) throws Exception {
        Setup setup = setup("""
            duration: 1s
            cluster: { %s, nodes: 5, disk: { write: 1ms }, settings: { %s } }
            network: { latency: %s }
            """.formatted(store, settings, latency));
        assertThat(setup.cluster().settings().duration("replica-timeout"))
                .isEqualTo(SimTime.millis(millis));
    }

    @Test
    void aNoticeSaysWhenStandInsComeTooLate() throws Exception {
        String yaml = """
            duration: 1s
            cluster: { system: riak, nodes: 5, settings: { sloppy: true, replica-timeout: %s } }
            clients: [{ name: c, workload: register%s }]
            """;
        assertThat(load(yaml.formatted("1s", "")).notices().toString())
                .contains("leaves no time for stand-ins");
        assertThat(load(yaml.formatted("1s", ", timeout: 3s")).notices()).isEmpty();
        assertThat(load(yaml.formatted("500ms", "")).notices()).isEmpty();
    }

    @Test
    void aClientWithItsOwnTimeoutIsWarnedIfADistantNodeDelaysTheStandIns() throws Exception {
        String yaml = """
            duration: 1s
            cluster: { protocol: quorum, nodes: 5, settings: { sloppy: true, replicas: 3 } }
            network: { regions: { eu: [n1, n2, n3, n4, c], us: [n5] }, between: { eu-us: 80ms } }
            clients: [{ name: c, workload: register, sees: [n2], timeout: %s }]
            """;
        assertThat(load(yaml.formatted("300ms")).notices().toString())
                .contains(
                        "the 'timeout' of 300 ms leaves no time for stand-ins",
                        "'replica-timeout'");
        assertThat(load(yaml.formatted("400ms")).notices().toString())
                .contains("may leave no time");
        assertThat(load(yaml.formatted("1s")).notices()).isEmpty();
    }
}

package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A variant lists only the departures from its vendor's defaults that apply to it. */
class SystemDeparturesTest {
    private static String departures(String system, int nodes, String settings)
            throws InvalidScenarioException {
        String yaml = "name: s\nduration: 1s\ncluster: { system: %s, nodes: %d, settings: { %s } }"
                .formatted(system, nodes, settings);
        return String.join(
                " ",
                ScenarioLoader.load(new Source("s.yaml", yaml), Overrides.NONE)
                        .scenario()
                        .variants()
                        .get(0)
                        .departures());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        postgresql  | 3 | synchronous_standby_names | ''                         | synchronous_commit: local
        cockroachdb | 3 | check-quorum              | ''                         | check-quorum: true
        mongodb     | 3 | heartbeatIntervalMillis   | ''                         | heartbeat: 2s
        riak        | 4 | sloppy                    | ''                         | sloppy: true
        spanner     | 3 | serializable-by           | isolation: serializable    | ''
        mysql       | 1 | innodb_snapshot_isolation | isolation: repeatable read | isolation: repeatable read, innodb_snapshot_isolation: on
        """)
    void theSettingIsNamedWhileItDeparts(
            String system, int nodes, String named, String departing, String other)
            throws Exception {
        assertThat(departures(system, nodes, departing)).contains(named);
        assertThat(departures(system, nodes, other)).doesNotContain(named);
    }

    @Test
    void aSingleServerWaitsForNoStandby() throws InvalidScenarioException {
        assertThatThrownBy(() -> departures("postgresql", 1, "replication: semi-sync"))
                .hasMessageContaining("replication: async");
        assertThat(departures("postgresql", 1, "")).doesNotContain("synchronous_standby_names");
    }
}

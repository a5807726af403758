package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.load.EditableScenario;
import dev.anachron.load.Source;
import dev.anachron.load.stored.StoredScenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A number whose unit is in doubt is refused, and a stored scenario keeps its reading. */
class DoubtfulUnitsTest {
    private static final String RAFT = """
            duration: 2s
            cluster: { protocol: raft, nodes: 3 }
            clients: [{ name: c, workload: register, rate: 20/s }]
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            expect.fresh-at.0ms=">= 0.99"                  | could mean 0.99% or 99%
            expect.stale-share="sometimes > 5"             | could mean 5% or 500%
            expect.stale-share@c="0.2 ± 10%"               | could mean 0.2% or 20%
            published={ source: paper, stale-share: 0.5 }  | could mean 0.5% or 50%
            expect.latency.write.p50="< 50m"               | did you mean 50ms? If not, write 3000s
            clients.c.timeout=500m                         | did you mean 500ms?
            clients.c.retry=100m                           | did you mean 100ms?
            measure.deadline=150m                          | did you mean 150ms?
            cluster.settings.election-timeout=150ms..300m  | did you mean 300ms?
            """)
    void refused(String set, String message) {
        assertThatThrownBy(() -> Case.all(RAFT, set)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "expect.stale-share=\"= 0\"",
                "expect.stale-share=\"< 0.5%\"",
                "expect.availability=\">= 0.99\"",
                "expect.ok-fraction=\">= 0.99\"",
                "expect.latency.write.p50=\"< 3000s\"",
                "clients.c.timeout=1h",
                "cluster={ system: cosmos-db, nodes: 3 }"
            })
    void accepted(String set) throws Exception {
        assertThat(Case.all(RAFT, set)).hasSize(1);
    }

    @Test
    void aLimitInMinutesMayLastAsLongAsTheRunAndSurvivesItsShortening() throws Exception {
        String yaml = RAFT.replace("2s", "1m").replace("rate:", "timeout: 1m, rate:");

        assertThat(Case.all(yaml)).hasSize(1);
        assertThat(EditableScenario.of(yaml)
                        .with("duration", "1s")
                        .load()
                        .scenario()
                        .variants())
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 4})
    void aStoredScenarioKeepsItsReadings(int format) throws Exception {
        String stored = """
                duration: 2s # The comment stays.
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: c, workload: register, think: 50ms, timeout: 2m }]
                expect: { stale-share: "< 0.5", availability: "> 0.5", unavailable-for: "< 1.5m" }
                published: { source: paper, fresh-at.10ms: 97 }
                variants:
                  more: { expect.stale-share: "150 ± 0.1" }
                  none: { expect: { stale-share: "= 0" } }
                """;

        String text = StoredScenario.of(new Source("old.yaml", stored), format).text();

        assertThat(text)
                .isEqualTo(stored.replace("2m }", "120s }")
                        .replace("< 0.5", "< 0.5%")
                        .replace("1.5m", "90s")
                        .replace("97", "97%")
                        .replace("150 ", "150% "));
        assertThat(Case.all(text)).hasSize(3);
    }
}

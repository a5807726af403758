package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.load.knob.Knob;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings that a page offers to turn. */
class KnobsTest {
    private static final String PLAIN = """
            name: small
            duration: 10s
            cluster: { protocol: raft, nodes: 3, settings: { election-timeout: 150ms..300ms } }
            clients: [{ name: c1, workload: register, rate: 20/s }]
            network: { latency: 2ms }
            faults:
              - { at: 1s, crash: n1 }
              - { at: 2s, for: 4s, partition: [[n1], [others]] }
            """;

    private static List<Knob> knobs(String yaml, String... sets) throws InvalidScenarioException {
        return ScenarioKnobs.of(new Source("small.yaml", yaml), Fakes.sets(sets));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "faults.2.for | 1s..5s | 4s | 1s 1200ms 1400ms 1600ms 1800ms 2s 2200ms 2400ms 2600ms"
                        + " 2800ms 3s 3200ms 3400ms 3600ms 3800ms 4s 4200ms 4400ms 4600ms 4800ms 5s",
                "network.latency | 1ms..300ms | 2ms | 1ms 1500us 2ms 3ms 5ms 7ms 10ms 15ms 20ms 30ms"
                        + " 50ms 70ms 100ms 150ms 200ms 300ms",
                "cluster.nodes | 2..5 | 3 | 2 3 4 5",
                "clients.c1.rate | 15/s..21/s | 20/s | 15/s 16/s 17/s 18/s 19/s 20/s 21/s"
            })
    void aRangeHasRoundValues(String path, String range, String own, String values)
            throws InvalidScenarioException {
        List<Knob> knobs =
                knobs(PLAIN + "knobs: [{ path: " + path + ", label: It, range: " + range + " }]");
        assertThat(knobs)
                .containsExactly(new Knob(path, "It", "", own, List.of(values.split(" ")), true));
    }

    @Test
    void choicesStayInTheirOrder() throws InvalidScenarioException {
        assertThat(knobs(PLAIN + """
                        knobs:
                          - path: cluster.settings.election-timeout
                            label: Patience
                            choices: [1s..2s, 150ms..300ms, 50ms..60ms]
                        """)).singleElement().satisfies(knob -> {
            assertThat(knob.values()).containsExactly("1s..2s", "150ms..300ms", "50ms..60ms");
            assertThat(knob.value()).isEqualTo("150ms..300ms");
            assertThat(knob.scale()).isFalse();
        });
    }

    @Test
    void someAreDerivedWhereTheScenarioNamesNone() throws InvalidScenarioException {
        assertThat(knobs(PLAIN))
                .extracting(knob -> knob.path() + ", " + knob.label() + ": " + knob.value())
                .containsExactly(
                        "faults.2.for, Length of the partition: 4s",
                        "cluster.settings.reads, How strong reads are answered: read-index",
                        "network.latency, Latency of the network: 2ms");
    }

    @Test
    void theWayOfStrongReadsIsOfferedOnlyIfAVariantHasSome() throws InvalidScenarioException {
        String yaml = PLAIN.replace(
                "workload: register,",
                "workload: { register: { reads: 0% } }, rate: 5/s }, { name: c2, workload: register, consistency: eventual,");
        assertThat(knobs(yaml))
                .extracting(Knob::path)
                .containsExactly("faults.2.for", "network.latency");
        assertThat(knobs(yaml + "variants: { strong: { clients.c2.consistency: strong } }"))
                .extracting(Knob::path)
                .contains("cluster.settings.reads");
    }

    /** A scenario whose variants read in different ways has a choice of them already. */
    @Test
    void whatVariantsVaryIsNotDerived() throws InvalidScenarioException {
        assertThat(knobs(PLAIN + "variants: { lease: { cluster.settings.reads: lease } }"))
                .extracting(Knob::path)
                .containsExactly("faults.2.for", "network.latency");
    }

    @Test
    void aKnobWhoseValueTheCommandLineTookAwayIsLeftOut() throws InvalidScenarioException {
        String yaml = PLAIN + """
                knobs:
                  - { path: faults.2.for, label: Length, range: 1s..5s }
                  - { path: network.latency, label: Latency, range: 1ms..9ms }
                """;
        assertThat(knobs(yaml, "faults=[]"))
                .extracting(Knob::path)
                .containsExactly("network.latency");
        Overrides without = Fakes.sets("faults=[]");
        assertThat(ScenarioLoader.load(new Source("s", yaml), without)
                        .scenario()
                        .variants())
                .hasSize(1);
    }

    @Test
    void aKnobStartsWhereTheCommandLinePutIt() throws InvalidScenarioException {
        String yaml = PLAIN + "knobs: [{ path: faults.2.for, label: Length, range: 1s..5s }]";
        assertThat(knobs(yaml, "faults.2.for=4500ms")).singleElement().satisfies(knob -> {
            assertThat(knob.value()).isEqualTo("4500ms");
            assertThat(knob.values()).contains("4400ms", "4500ms", "4600ms");
        });
    }

    /**
     * They are for a page: what ran, and what a result keeps of it, is the same with them and
     * without.
     */
    @Test
    void knobsChangeNothing() throws InvalidScenarioException {
        String knobs = "knobs: [{ path: faults.2.for, label: Length, range: 1s..5s }]";
        assertThat(ScenarioLoader.load(new Source("s", PLAIN + knobs), Overrides.NONE))
                .isEqualTo(ScenarioLoader.load(new Source("s", PLAIN), Overrides.NONE));
    }
}

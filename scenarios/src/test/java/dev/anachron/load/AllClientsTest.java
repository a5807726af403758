package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.answer.SweepLabels;
import dev.anachron.load.knob.Knob;
import dev.anachron.load.variant.SetOption;
import dev.anachron.text.SourcePosition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Paths such as {@code clients.*.timeout}. */
class AllClientsTest {
    private static Source scenario(String variant) {
        return new Source("s.yaml", """
                duration: 1s
                cluster: { protocol: raft, nodes: 3 }
                clients:
                  - { name: a, workload: { register: { keys: 2 } }, timeout: 1s }
                  - { name: b, count: 2, workload: { register: { reads: 10%% } }, timeout: 1s }
                variants:
                  v: { %s }
                knobs: [{ path: clients.*.timeout, label: Timeout, range: 1s..9s }]
                """.formatted(variant));
    }

    private static Loaded load(String variant, String sets) throws InvalidScenarioException {
        return ScenarioLoader.load(
                scenario(variant), Fakes.sets(sets.isEmpty() ? new String[0] : sets.split(" ")));
    }

    /** The seconds of each client of the variant. */
    private static String timeouts(Loaded loaded) {
        return loaded.scenario().variants().get(1).setup().clients().stream()
                .map(one -> String.valueOf(one.settings().timeoutNanos() / 1_000_000_000))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clients.*.timeout: 2s                                              | ''  | 2 2 2
            clients.a.timeout: 3s, clients.*.timeout: 2s                       | ''  | 3 2 2
            clients.*.timeout: 2s, clients.2.timeout: 3s                       | ''  | 2 3 3
            clients.*.timeout: 2s, clients.+: { name: c }                      | ''  | 2 2 2 2
            clients.+: [{ name: c, timeout: 3s }], clients.*.timeout: 2s       | ''  | 2 2 2 3
            clients.a: { name: a, timeout: 3s }, clients.*.timeout: 2s         | ''  | 3 2 2
            clients.*.timeout: 2s, clients: [{ name: c }]                      | ''  | 2
            clients.a.timeout: 3s | clients.*.timeout=2s                             | 3 2 2
            clients.*.timeout: 3s | clients.a.timeout=2s                             | 3 3 3
            ''                    | clients.a.timeout=3s clients.*.timeout=2s        | 3 2 2
            clients.a.timeout: 3s | variants.v.clients.*.timeout=2s                  | 2 2 2
            clients.*.timeout: 3s | variants.v.clients.a.timeout=2s                  | 2 3 3
            """)
    void aStarChangesAllClientsButThoseWithTheirOwnValue(
            String variant, String sets, String seconds) throws InvalidScenarioException {
        Loaded loaded = load(variant, sets);
        assertThat(timeouts(loaded)).isEqualTo(seconds);
        Source stored = new Source("scenario.yaml", loaded.resolvedYaml());
        assertThat(timeouts(ScenarioLoader.load(stored, Overrides.NONE))).isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clients.a.timeout: 3s                       | 3 2 2
            clients.*.timeout: 3s                       | 3 3 3
            clients: [{ name: c, timeout: 3s }]         | 2
            clients.a: { name: a, timeout: 3s }         | 2 2 2
            clients.+: [{ name: c, timeout: 3s }]       | 2 2 2 2
            """)
    void aSweepVariesAllClientsUnlessTheVariantHasThatPath(String variant, String seconds)
            throws InvalidScenarioException {
        assertThat(swept(variant, "clients.*.timeout=2s")).isEqualTo(seconds);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clients.+: { name: c }                   | 4 2 2 2
            clients: [{ name: a }, { name: c }]      | 4 2
            clients.a: { name: a }                   | 4 2 2
            """)
    void aVariedClientWinsOverAVariedStar(String variant, String seconds)
            throws InvalidScenarioException {
        assertThat(swept(variant, "clients.a.timeout=4s", "clients.*.timeout=2s"))
                .isEqualTo(seconds);
    }

    private static String swept(String variant, String... combination)
            throws InvalidScenarioException {
        List<String> sets = List.of(combination);
        Map<String, SourcePosition> varied = new LinkedHashMap<>();
        sets.forEach(set -> varied.put(SetOption.path(set), SetOption.place(set)));
        SweepLoader loader = new SweepLoader(scenario(variant), varied, Map.of());
        loader.reachVariants(List.of(sets), List.of());
        return timeouts(loader.load(sets, List.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            clients.*.timeout: soon            | 7:27 | soon
            clients.*.timeuot: 1s              | 7:8  | unknown key
            clients.*.timeout.x: 1s            | 7:8  | where clients.*.timeout is
            clients.*.timeout: 1s, clients: [] | 7:8  | no list of clients
            clients.*: { timeout: 1s }         | 7:8  | cannot have a * there
            faults.*.for: 1s                   | 7:8  | cannot have a * there
            cluster.clocks.*.drift: 1%         | 7:8  | cannot have a * there
            """)
    void aMistakeIsReportedOnceAtItsPlace(String variant, String place, String words) {
        assertThatThrownBy(() -> load(variant, ""))
                .isInstanceOfSatisfying(
                        InvalidScenarioException.class,
                        e -> assertThat(e.problems()).singleElement().satisfies(one -> {
                            assertThat(one.line() + ":" + one.column()).isEqualTo(place);
                            assertThat(one.text()).contains(words);
                        }));
    }

    @Test
    void theLostSettingsOfEveryClientAreNamed() throws InvalidScenarioException {
        assertThat(load("clients.*.workload: { register: {} }", "").notices())
                .singleElement()
                .asString()
                .contains("'register.keys: 2', 'register.reads: 10%'");
    }

    @Test
    void aKnobNeedsTheSameValueInAllClients() throws InvalidScenarioException {
        assertThat(ScenarioKnobs.of(scenario(""), Overrides.NONE))
                .extracting(Knob::path)
                .containsExactly("clients.*.timeout");
        assertThat(ScenarioKnobs.of(scenario(""), Fakes.sets("clients.b.timeout=2s")))
                .extracting(Knob::path)
                .doesNotContain("clients.*.timeout");
    }

    @ParameterizedTest
    @CsvSource({
        "clients.*.consistency, consistency of all clients",
        "clients.*.rate, request rate of all clients",
        "clients.*.workload.register.reads, share of reads of all clients",
        "clients.*.count, number of clients in each group"
    })
    void aSweepNamesThePathInWords(String path, String words) {
        assertThat(SweepLabels.ofPath(path)).isEqualTo(words);
    }
}

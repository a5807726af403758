package dev.anachron.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Simulation;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioKnobs;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.knob.Knob;
import dev.anachron.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No knob of the catalogue teaches something false. */
@Tag("long")
class CatalogueKnobsTest {
    private static final Library LIBRARY = new Library();

    static List<Arguments> choicesAndEnds() throws Exception {
        List<Arguments> all = new ArrayList<>();
        for (String name : LIBRARY.names()) {
            Source source = LIBRARY.find(name);
            if (source.text().contains("\nknobs:")) {
                for (Knob knob : ScenarioKnobs.of(source, Overrides.NONE)) {
                    List<String> values = knob.values();
                    (knob.scale() ? List.of(values.get(0), values.get(values.size() - 1)) : values)
                            .stream()
                                    .filter(value -> !value.equals(knob.value()))
                                    .forEach(value ->
                                            all.add(Arguments.of(name, knob.path() + "=" + value)));
                }
            }
        }
        return all;
    }

    private static Loaded load(String name, String change) throws Exception {
        return ScenarioLoader.load(
                LIBRARY.find(name), new Overrides(List.of(change), null, List.of()));
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("choicesAndEnds")
    void everyFaultFindsItsTarget(String name, String change) throws Exception {
        Scenario scenario = load(name, change).scenario();
        for (Scenario.Variant variant : scenario.variants()) {
            if (!variant.setup().faults().isEmpty()) {
                assertThat(Simulation.of(variant.setup(), scenario.seed())
                                .withoutTrace()
                                .run()
                                .faults())
                        .as(variant.name())
                        .allSatisfy(fault -> assertThat(fault.nobody()).isEmpty());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "lww-clock-skew, cluster.clocks.n1.offset=-2s, false",
        "dethroned-leader, faults.1.for=3100ms, true",
        "dethroned-leader, faults.1.for=9s, false",
        "dethroned-leader, cluster.settings.election-timeout=600ms..1200ms, true",
        "dethroned-leader, cluster.settings.election-timeout=2s..4s, false"
    })
    void anAnswerSurvivesOnlyWithinTheRangeOfItsKnob(String name, String change, boolean survives)
            throws Exception {
        Loaded changed = load(name, change);
        Loaded stored = ScenarioLoader.load(
                new Source("scenario.yaml", changed.resolvedYaml()), Overrides.NONE);
        assertThat(List.of(changed, stored))
                .allMatch(one -> one.scenario().told().unanswered().isEmpty() == survives);
    }
}

package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Run;
import dev.anachron.engine.SecondLook;
import dev.anachron.engine.Simulation;
import dev.anachron.generated.ScenarioGenerator;
import dev.anachron.library.Library;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Met;
import dev.anachron.report.vacuity.Vacuity;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.trace.InsightEvents;
import dev.anachron.trace.TraceStore;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sweep keeps less of a run than a report, and judges in short: what comes out is the same. */
@Tag("long")
class BriefJudgementTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "dethroned-leader",
                "broken-promises",
                "two-primaries",
                "src/test/resources/dev/anachron/shown/busy-cart.yaml",
                "like-counter",
                "last-ticket"
            })
    void saysTheSame(String name) throws Exception {
        for (Variant variant : ScenarioLoader.load(new Library().find(name), Overrides.NONE)
                .scenario()
                .variants()) {
            Run run = Simulation.run(variant.setup(), 2);
            Run kept = SecondLook.onDemand(TraceStore::inMemory, variant.setup(), 2, events -> {});
            Judged whole = Judgement.check(List.of(new Simulated(variant, run))).get(0);
            Judged brief = Judgement.inShort(new Simulated(variant, kept));
            assertThat(told(brief)).as(variant.name()).isEqualTo(told(whole));
            assertThat(new Vacuity(brief).reasons()).isEqualTo(new Vacuity(whole).reasons());
        }
    }

    static LongStream numbers() {
        return LongStream.rangeClosed(1, 250);
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void saysTheSameOfAGeneratedScenario(long number) {
        try {
            Scenario scenario = ScenarioGenerator.numbered(number).load().scenario();
            Variant variant = scenario.variants().get(0);
            Simulated run =
                    new Simulated(variant, Simulation.run(variant.setup(), scenario.seed()));
            assertThat(told(Judgement.inShort(run)))
                    .containsExactlyInAnyOrderEntriesOf(
                            told(Judgement.check(List.of(run)).get(0)));
        } catch (InvalidScenarioException refused) {
            Assumptions.abort("the generator also writes invalid scenarios");
        }
    }

    /** Otherwise each run of a sweep costs twice as much. */
    @Test
    void usualMeasuresNeedNoWholeTrace() throws Exception {
        for (Variant variant : ScenarioLoader.load(
                        new Library().find("dethroned-leader"), Overrides.NONE)
                .scenario()
                .variants()) {
            Run kept = SecondLook.onDemand(TraceStore::inMemory, variant.setup(), 2, events -> {});
            Judgement.inShort(new Simulated(variant, kept));
            assertThat(((InsightEvents) kept.trace().events()).wasTooLittle())
                    .as(variant.name())
                    .isFalse();
        }
    }

    private static SortedMap<String, String> told(Judged judged) {
        SortedMap<String, String> told = new TreeMap<>();
        judged.findings()
                .forEach(finding -> told.put(
                        finding.subject().key(),
                        finding.verdict().status().text()
                                + (finding.verdict().tested() ? "" : ", untested")));
        judged.measures()
                .forEach(number ->
                        told.put(number.measure().key(), Double.toString(number.value())));
        for (Met met : judged.expectations()) {
            told.put(met.expectation().text(), met.met() + " " + met.measured());
        }
        return told;
    }
}

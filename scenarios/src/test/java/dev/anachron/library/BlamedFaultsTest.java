package dev.anachron.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.measure.Waits;
import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.report.Blame;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.run.blame.Blaming;
import dev.anachron.scenario.Expectation;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A newcomer takes the faults of a scenario for the cause. So {@code blame} must name one for a violation that it shows. */
class BlamedFaultsTest {
    static List<String> scenarios() {
        return new Library().names();
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void anExpectedViolationNeedsAFault(String name) throws Exception {
        Scenario scenario = ScenarioLoader.load(
                        new Library().find(name), new Overrides(List.of(), null, List.of()))
                .scenario();
        if (Waits.isAbout(scenario.told().about())) {
            return; // its faults are there for the outage, which FaultsMatterTest covers
        }
        List<String> needless = new ArrayList<>();
        for (Variant variant : scenario.variants()) {
            if (variant.setup().faults().isEmpty()
                    || variant.expectations().stream()
                            .noneMatch(one -> one.demand() instanceof Expectation.Violated)) {
                continue;
            }
            Judged judged = Judgement.check(List.of(new Simulated(
                            variant, Simulation.run(variant.setup(), scenario.seed()))))
                    .get(0);
            Blame blame = Blaming.of(judged).blame();
            if (blame != null && !blame.needsNone()) {
                return;
            } else if (blame != null) {
                needless.add(variant.name() + ": " + blame.promise());
            }
        }
        assertThat(needless).as("violations that happen without any fault, too").isEmpty();
    }
}

package dev.anachron.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Simulation;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.StepRule;
import dev.anachron.step.StepMonitor;
import dev.anachron.trace.CheckedSteps;
import dev.anachron.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Correct protocols keep their rules of single steps in any scenario. {@code -Danachron.steps=5000}
 * tries more of them.
 */
@Tag("long")
class GeneratedStepsTest {
    @Test
    void toleratedFaultsBreakNoRuleAndChecksChangeNoHash() {
        Map<StepRule, Long> tests = new TreeMap<>();
        List<String> wrong = new ArrayList<>();
        for (int number = 1; number <= Integer.getInteger("anachron.steps", 300); number++) {
            Document plain = ScenarioGenerator.numbered(number);
            Setup setup = plain.yaml().contains("bugs")
                    ? null
                    : plain.with("expect", Map.of("terms-never-fall", "holds")).setup();
            if (setup == null || !hasRules(setup)) {
                continue;
            }
            Trace trace = Simulation.of(setup, number).withoutTrace().run().trace();
            CheckedSteps steps = trace.aftermath().steps();
            steps.tests().forEach((rule, count) -> tests.merge(rule, count, Long::sum));
            if (!steps.broken().isEmpty() || steps.contradiction() != null) {
                wrong.add(number + ": " + steps.broken() + steps.contradiction());
            }
            assertThat(trace.hash())
                    .isEqualTo(Simulation.of(Objects.requireNonNull(plain.setup()), number)
                            .withoutTrace()
                            .run()
                            .trace()
                            .hash());
        }

        assertThat(wrong).isEmpty();
        assertThat(tests.values()).filteredOn(count -> count > 0).hasSizeGreaterThan(10);
    }

    private static boolean hasRules(Setup setup) {
        Setup.Cluster cluster = setup.cluster();
        return !StepMonitor.rules(cluster, cluster.shards().all().get(0))
                        .rules()
                        .isEmpty()
                && cluster.work().flushEveryNanos() == 0
                && setup.faults().stream()
                        .allMatch(one ->
                                FailureMode.BENIGN.containsAll(one.fault().failureModes()));
    }
}

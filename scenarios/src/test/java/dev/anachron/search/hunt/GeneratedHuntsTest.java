package dev.anachron.search.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.RandomStream;
import dev.anachron.generated.ScenarioGenerator;
import dev.anachron.load.EditableScenario;
import dev.anachron.run.bounded.FailureSignature;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A hunt takes any scenario, and each finding repeats from its text. {@code -Danachron.hunts=500}
 * tries more of them.
 */
@Tag("long")
class GeneratedHuntsTest {

    static IntStream numbers() {
        return IntStream.rangeClosed(1, Integer.getInteger("anachron.hunts", 25));
    }

    @ParameterizedTest(name = "scenario {0}")
    @MethodSource("numbers")
    void itsExperimentsAreValidAndItsFindingsRepeat(int number) throws Exception {
        EditableScenario draft =
                EditableScenario.of(ScenarioGenerator.numbered(number).yaml());
        Assumptions.assumeTrue(draft.setup().isPresent());
        HuntedScenario hunted = new HuntedScenario(draft, Scope.OPEN);
        RandomStream random = RandomStream.root(number);
        for (int i = 0; i < 5; i++) {
            Experiment experiment = new FaultSampler(
                            Configuration.draw(hunted, random),
                            hunted.calibration.vocabulary,
                            random)
                    .fresh();
            Setup whole =
                    Objects.requireNonNull(experiment.draft(hunted).content(1).setup());
            assertThat(new ExperimentReader(hunted).setup(experiment)).contains(whole);
        }
        for (FailedRun found : new RoundRunner(hunted, Round.of(1, 0, 3, Long.MAX_VALUE))
                .run(() -> true, new Hunt.Watcher() {})
                .failedRuns()) {
            Scenario again = EditableScenario.of(found.yaml()).load().scenario();
            FailureSignature symptom = new Oracle(hunted)
                    .judge(again.variants().get(0).setup(), again.seed(), null)
                    .symptom();
            assertThat(symptom).as(found.yaml()).isEqualTo(found.symptom());
        }
    }
}

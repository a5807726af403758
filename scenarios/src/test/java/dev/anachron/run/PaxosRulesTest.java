package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** It is the rule that a variant leaves out, and not its schedule, that breaks the promises. */
class PaxosRulesTest {
    private static final List<String> SAFETY = List.of(
            "agreement",
            "durability",
            "integrity",
            "linearizable",
            "state-machine-safety",
            "validity");

    @ParameterizedTest
    @ValueSource(strings = {"when-chosen", "five-acceptors", "gap-in-the-log"})
    void withAllRulesTheSameScheduleIsHarmless(String scenario) throws Exception {
        List<Variant> variants = ScenarioLoader.load(new Library().find(scenario), Overrides.NONE)
                .scenario()
                .variants();
        List<String> broken = new ArrayList<>();
        for (Variant variant : variants) {
            Run run = Simulation.run(withAllRules(variant.setup()), 1);
            Dossier dossier = new Dossier(run.history(), run.trace());
            for (Checker checker : Checkers.GENERAL) {
                if (SAFETY.contains(checker.promise().key())
                        && checker.judge(dossier).status() != Status.VALID) {
                    broken.add(variant.name() + ": " + checker.promise().key());
                }
            }
        }
        assertThat(variants).hasSizeGreaterThan(1);
        assertThat(broken).isEmpty();
    }

    private static Setup withAllRules(Setup setup) {
        Setup.Cluster with = setup.cluster();
        Setup.Cluster without = new Setup.Cluster(
                with.protocol(),
                with.nodes(),
                with.regions(),
                with.shards(),
                with.settings().with("bugs", List.of()),
                with.clocks(),
                with.work());
        return new Setup(
                setup.durationNanos(),
                without,
                setup.network(),
                setup.clients(),
                setup.script(),
                setup.faults());
    }
}

package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Version;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Status;
import dev.anachron.engine.Simulation;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.scenario.Scenario.Variant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Models that ask for some order of changes are judged by the answers alone: without the versions
 * that a store gave its values, the verdict is the same. {@code -Danachron.seeds=50} tries more
 * seeds.
 */
@Tag("long")
class AnyOrderTest {
    private static final long SEEDS = Long.getLong("anachron.seeds", 4);
    private static final List<String> MODELS =
            List.of("sequential", "causal", "causal-convergence", "pram");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "merged-profile",
                "slow-clock-primary",
                "version-numbers",
                "eventual-t0-t4",
                "broken-promises"
            })
    void versionsDoNotDecide(String scenario) throws Exception {
        for (Variant variant : ScenarioLoader.load(new Library().find(scenario), Overrides.NONE)
                .scenario()
                .variants()) {
            for (long seed = 1; seed <= SEEDS; seed++) {
                compare(variant, seed);
            }
        }
    }

    private static void compare(Variant variant, long seed) {
        History history = Simulation.run(variant.setup(), seed).history();
        History bare = new History(
                history.operations().stream().map(AnyOrderTest::bare).toList());
        for (Checker checker : Checkers.GENERAL) {
            Status alone = MODELS.contains(checker.promise().key())
                    ? checker.judge(Dossier.of(bare)).status()
                    : Status.UNKNOWN;
            if (alone != Status.UNKNOWN) {
                assertThat(checker.judge(Dossier.of(history)).status())
                        .as("%s of %s with seed %d", checker.promise().key(), variant.name(), seed)
                        .isEqualTo(alone);
            }
        }
    }

    private static Operation bare(Operation o) {
        return new Operation(
                o.id(),
                o.client(),
                o.process(),
                o.command(),
                o.invokedNanos(),
                o.returnedNanos(),
                o.outcome(),
                o.value(),
                Version.NONE,
                Version.NONE,
                o.servedBy());
    }
}

package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Version;
import dev.anachron.check.Checker;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.CheckerRunner;
import dev.anachron.check.lattice.Lattice;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.subject.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Of a run more is known than of a history: the order in which the store put changes. That may show
 * a breach which clients could not see; it never explains away one that they could, such as an
 * addition that was lost.
 */
class ToldAloneTest {
    /** Promises about the versions that a client sees, whatever has been lost from these. */
    private static final List<String> ABOUT_VERSIONS =
            List.of("monotonic-reads", "read-your-writes");

    /** Their objects are more than registers, and their stores lose additions. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "like-counter",
                "src/test/resources/dev/anachron/shown/busy-cart.yaml",
                "two-primaries",
                "last-ticket"
            })
    void explainsNothingAway(String name) throws Exception {
        List<String> opposite = new ArrayList<>();
        for (Variant variant : ScenarioLoader.load(new Library().find(name), Overrides.NONE)
                .scenario()
                .variants()) {
            Run run = Simulation.run(variant.setup(), 1);
            List<Checker> models = Checkers.GENERAL.stream()
                    .filter(checker -> Lattice.has(checker.promise()) && !checker.needsTrace())
                    .filter(checker ->
                            !ABOUT_VERSIONS.contains(checker.promise().key()))
                    .toList();
            Map<Promise, Verdict> known =
                    CheckerRunner.judge(models, new Dossier(run.history(), run.trace()));
            Map<Promise, Verdict> told =
                    CheckerRunner.judge(models, Dossier.of(told(run.history())));
            known.forEach((model, verdict) -> {
                Verdict other = told.get(model);
                if (other != null
                        && verdict.status() == Status.VALID
                        && other.status() == Status.INVALID) {
                    opposite.add(variant.name() + " " + model.key() + ": " + verdict.reason()
                            + " / " + other.reason());
                }
            });
        }
        assertThat(opposite).isEmpty();
    }

    private static History told(History history) {
        return new History(history.operations().stream()
                .map(one -> new Operation(
                        one.id(),
                        one.client(),
                        one.process(),
                        one.command(),
                        one.invokedNanos(),
                        one.returnedNanos(),
                        one.outcome(),
                        one.value(),
                        Version.NONE,
                        Version.NONE,
                        one.servedBy()))
                .toList());
    }
}

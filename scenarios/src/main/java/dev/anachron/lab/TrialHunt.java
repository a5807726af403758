package dev.anachron.lab;

import dev.anachron.load.EditableScenario;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.report.search.Doubt;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Rendering;
import dev.anachron.run.Runs;
import dev.anachron.search.hunt.FailedRun;
import dev.anachron.search.hunt.Hunt;
import dev.anachron.search.hunt.Scope;
import dev.anachron.search.hunt.UnhuntableException;
import dev.anachron.search.parallel.ThisMachine;
import dev.anachron.search.shrink.Specimen;
import dev.anachron.store.TraceStores;
import dev.anachron.sweep.Design.Part;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs a hunt for a test, and describes its finding in the message of the failure. */
record TrialHunt(EditableScenario draft, List<String> promises) {

    void assertNoFinding(long seed, long runs) {
        if (runs < 1) {
            throw new IllegalArgumentException("a hunt of " + runs + " runs; expected 1 or more");
        }
        try {
            Hunt hunt = new Hunt(draft, Scope.of(promises));
            Hunt.Result result = hunt.run(
                    seed,
                    new Hunt.Budget(runs, Hunt.Budget.UNLIMITED, Part.WHOLE),
                    new ThisMachine(),
                    null,
                    null,
                    new Hunt.Watcher() {});
            if (result.outcome() == SearchOutcome.NOT_MET) {
                throw new AssertionError(
                        failureMessage(hunt, result.failedRuns().getFirst(), seed));
            }
            if (result.outcome() == SearchOutcome.UNDECIDED) {
                throw new AssertionError("The hunt of " + runs + " runs is undecided: "
                        + Doubt.joined(result.doubts()));
            }
        } catch (UnhuntableException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("the hunt was interrupted", e);
        }
    }

    private static String failureMessage(Hunt hunt, FailedRun failedRun, long seed) {
        EditableScenario smallest = hunt.smallest(
                failedRun, Runtime.getRuntime().availableProcessors(), (runs, yaml) -> {});
        String found = failedRun.symptom().title() + " in run " + failedRun.run()
                + " of the hunt with seed " + seed + ".\n";
        try (TraceStores stores = TraceStores.temporary()) {
            Specimen specimen = hunt.told(failedRun, smallest, stores).orElse(null);
            if (specimen == null) {
                return found + failedRun.symptom().reason() + "\n" + smallest.yaml();
            }
            Path folder = TrialRunner.folder()
                    .resolve(specimen.loaded().scenario().name())
                    .resolve("hunt-" + seed);
            specimen.write(folder, Rendering.PAGE, new Runs.Maker("", "a test"));
            return found + specimen.loaded().resolvedYaml() + "The run as a page: "
                    + folder.resolve("report.html").toUri();
        } catch (IOException | CannotWriteException | InvalidScenarioException e) {
            return found + smallest.yaml() + "The page cannot be written: " + e.getMessage();
        }
    }
}

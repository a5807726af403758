package dev.anachron.search.shrink;

import dev.anachron.base.SimTime;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.section.ClusterReader;
import dev.anachron.load.section.FinalReadsReader;
import dev.anachron.observation.SimulationException;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Limits;
import dev.anachron.report.content.Report;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Rendering;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.ResultWriter;
import dev.anachron.run.Runs;
import dev.anachron.run.Shell;
import dev.anachron.run.blame.Blaming;
import dev.anachron.run.blame.StoryCauses;
import dev.anachron.store.TraceStores;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs a scenario that a hunt or shrink has found, adds its story and causes, and writes it as a
 * result folder.
 */
public record Specimen(Loaded loaded, Judged judged) {

    /** Runs a scenario without variants. */
    public static Specimen of(EditableScenario draft, TraceStores stores)
            throws InvalidScenarioException {
        return of(draft, Runs.Simulator.keeping(stores));
    }

    private static Specimen of(EditableScenario draft, Runs.Simulator simulator)
            throws InvalidScenarioException {
        Loaded loaded = draft.load();
        return new Specimen(
                loaded,
                Judgement.check(Runs.simulate(loaded.scenario(), simulator, Progress.NONE))
                        .getFirst());
    }

    /**
     * Runs a scenario twice: once to get the story of a broken promise, then with that story in it.
     * Adds the faults that it needs.
     */
    public static Specimen told(EditableScenario draft, Subject promise, TraceStores stores)
            throws InvalidScenarioException {
        Specimen plain = of(draft, stores);
        Finding finding = plain.finding(promise);
        Specimen told = of(draft.withStory(Shrink.story(plain.judged, finding)), stores);
        return new Specimen(told.loaded, Blaming.of(StoryCauses.of(told.judged), finding));
    }

    /**
     * Repeats a run that a node's failure has ended, now with a crash in its place. Empty if the
     * failure does not repeat in that way.
     */
    public static Optional<Specimen> crashing(
            EditableScenario draft, SimulationException failure, TraceStores stores)
            throws InvalidScenarioException {
        EditableScenario crashing = draft.without("about")
                .without("question")
                .without("story")
                .without("expect")
                .with("cluster." + ClusterReader.ON_EXCEPTION, "crash")
                .withText("expect." + Promise.NO_EXCEPTIONS.key(), "holds");
        EditableScenario shorter = crashing.without(FinalReadsReader.KEY)
                .with("duration", (failure.atNanos() / SimTime.MILLI + 1) + "ms");
        for (EditableScenario simpler : List.of(shorter, crashing)) {
            try {
                Specimen run = simpler.setup().isPresent()
                        ? of(simpler, Runs.Simulator.watching(stores, 1))
                        : null;
                if (run != null
                        && !run.judged.run().trace().aftermath().exceptions().isEmpty()) {
                    return Optional.of(run);
                }
            } catch (SimulationException e) {
                break;
            }
        }
        return Optional.empty();
    }

    public Finding finding(Subject checker) {
        return Stream.concat(judged.findings().stream(), Limits.brokenIn(judged).stream())
                .filter(finding -> finding.subject().equals(checker))
                .findFirst()
                .orElseThrow();
    }

    /** Writes the result, with the command that runs its stored scenario. */
    public void write(Path folder, Rendering rendering) throws CannotWriteException {
        write(folder, rendering, Shell.found(folder));
    }

    public void write(Path folder, Rendering rendering, Runs.Maker maker)
            throws CannotWriteException {
        List<Judged> runs = rendering.equals(Rendering.NOTHING)
                ? List.of(judged)
                : Runs.watched(List.of(judged));
        Report report = Runs.compose(loaded.scenario(), runs, maker);
        ResultWriter.write(report, loaded, folder, rendering);
    }
}

package dev.anachron.search.shrink;

import dev.anachron.load.Draft;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Report;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Rendering;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.ResultWriter;
import dev.anachron.run.Runs;
import dev.anachron.run.blame.Blaming;
import dev.anachron.run.blame.StoryCauses;
import dev.anachron.store.TraceStores;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A scenario that a search has found, with its run. */
public record Specimen(Loaded loaded, Judged judged) {

    /** Runs a scenario without variants. */
    public static Specimen of(Draft draft, TraceStores stores) throws InvalidScenarioException {
        Loaded loaded = draft.load();
        return new Specimen(
                loaded,
                Judgement.check(Runs.simulate(
                                loaded.scenario(), Runs.Simulator.keeping(stores), Progress.NONE))
                        .get(0));
    }

    /** Runs it twice: once to get the story of a broken promise, then with that story in it. Adds the faults that it needs. */
    public static Specimen told(Draft draft, String promise, TraceStores stores)
            throws InvalidScenarioException {
        Specimen plain = of(draft, stores);
        Finding finding = plain.finding(promise);
        Specimen told = of(draft.withStory(Shrink.story(plain.judged, finding)), stores);
        return new Specimen(told.loaded, Blaming.of(StoryCauses.of(told.judged), finding));
    }

    public Finding finding(String checker) {
        return Stream.concat(judged.findings().stream(), judged.limits().stream())
                .filter(finding -> finding.checker().equals(checker))
                .findFirst()
                .orElseThrow();
    }

    public void write(Path folder, Rendering rendering, Runs.Maker made)
            throws CannotWriteException {
        Report report = Runs.compose(
                loaded.scenario(),
                rendering.equals(Rendering.NOTHING)
                        ? List.of(judged)
                        : Runs.watched(List.of(judged)),
                made);
        ResultWriter.write(report, loaded, "", folder, rendering);
    }
}

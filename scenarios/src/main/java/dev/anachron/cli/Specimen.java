package dev.anachron.cli;

import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.Report;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Rendering;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.ResultWriter;
import dev.anachron.run.Runs;
import dev.anachron.store.TraceStores;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A scenario that a search has found, with its run. */
record Specimen(Loaded loaded, Judged judged) {
    static Specimen of(String yaml, TraceStores stores) throws Exception {
        Loaded loaded = ScenarioLoader.load(new Source("what was found", yaml), Overrides.NONE);
        return new Specimen(
                loaded,
                Judgement.check(Runs.simulate(
                                loaded.scenario(), Runs.Simulator.keeping(stores), Progress.NONE))
                        .get(0));
    }

    Finding finding(String checker) {
        return Stream.concat(judged.findings().stream(), judged.limits().stream())
                .filter(finding -> finding.checker().equals(checker))
                .findFirst()
                .orElseThrow();
    }

    void write(Path folder, Rendering rendering) throws CannotWriteException {
        String again =
                "anachron run " + Shell.quoted(folder.resolve("scenario.yaml").toString());
        Report report = Runs.compose(
                loaded.scenario(),
                rendering.equals(Rendering.NOTHING)
                        ? List.of(judged)
                        : Runs.watched(List.of(judged)),
                new Runs.Maker(Version.text(), again));
        ResultWriter.write(report, loaded, "", folder, rendering);
    }
}

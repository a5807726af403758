package dev.anachron.run;

import dev.anachron.load.EditableScenario;
import dev.anachron.load.Loaded;
import dev.anachron.load.document.ScenarioReader;
import dev.anachron.load.section.ToldReader;
import dev.anachron.load.yaml.Tree;
import dev.anachron.report.content.Report;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Rendering;
import dev.anachron.result.ResultDraft;
import dev.anachron.result.ResultFiles;
import dev.anachron.result.ResultFolder;
import dev.anachron.result.ScenarioTexts;
import dev.anachron.scenario.Scenario;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Writes a report to the disk as it is, without simulating. */
public final class ResultWriter {
    private ResultWriter() {}

    /**
     * Writes a result folder whose page cannot run scenarios. The page has the states of nodes only
     * if the report was {@link Runs#shown}.
     */
    public static void write(Report report, Loaded loaded, Path folder, Rendering rendering)
            throws CannotWriteException {
        try (ResultDraft draft = ResultFolder.draft(folder, report.scenario().name())) {
            draft.start(ResultFiles.ofRuns(report, texts(loaded)));
            draft.finish(() -> ResultFiles.ofPage(report, "", rendering));
        }
    }

    /**
     * Writes the rest of a result folder, after {@link #start}.
     *
     * @param request the JSON with which the page runs the scenario itself; empty if it cannot
     */
    public static void finish(
            Report report, Loaded loaded, String request, ResultDraft draft, Rendering rendering)
            throws CannotWriteException {
        draft.start(ResultFiles.ofVerdicts(report, texts(loaded)));
        draft.finish(() -> ResultFiles.ofPage(report, request, rendering));
    }

    /**
     * Begins with traces and histories, which another processor can write while the runs are
     * judged.
     */
    public static void start(List<Simulated> runs, ResultDraft draft) {
        runs.forEach(simulated -> draft.start(
                ResultFiles.ofRun(simulated.run(), simulated.variant().name(), runs.size() > 1)));
    }

    static ScenarioTexts texts(Loaded loaded) {
        Map<String, String> variants = new TreeMap<>();
        for (Scenario.Variant variant : loaded.scenario().variants()) {
            variants.put(variant.name(), loaded.variantYaml(variant.name()));
        }
        if (variants.size() == 1 && !loaded.scenario().told().slides().isEmpty()) {
            variants.replaceAll((name, yaml) -> withSlides(yaml, loaded));
        }
        return new ScenarioTexts(loaded.resolvedYaml(), variants);
    }

    /** The only variant's text is that of the whole result, so it must draw the slides again. */
    private static String withSlides(String yaml, Loaded loaded) {
        Tree slides = EditableScenario.of(loaded.resolvedYaml()).at(ToldReader.SLIDES);
        EditableScenario whole =
                EditableScenario.of(yaml).with(ToldReader.SLIDES, Objects.requireNonNull(slides));
        return loaded.scenario().told().changed().isEmpty()
                ? whole.yaml()
                : whole.with(ScenarioReader.WRITTEN_FOR, "none").yaml();
    }
}

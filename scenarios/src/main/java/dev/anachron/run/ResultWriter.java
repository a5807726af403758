package dev.anachron.run;

import dev.anachron.load.Loaded;
import dev.anachron.report.Report;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Rendering;
import dev.anachron.result.ResultFiles;
import dev.anachron.result.ResultFolder;
import dev.anachron.result.ScenarioTexts;
import dev.anachron.scenario.Scenario;

import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Writes a report to the disk as it is, without simulating. */
public final class ResultWriter {
    private ResultWriter() {}

    /**
     * Writes the result folder.
     *
     * @param request the data with which the page runs the scenario itself, as JSON; empty if it
     *     cannot
     * @param rendering the pictures and pages to draw
     */
    public static void write(
            Report report, Loaded loaded, String request, Path folder, Rendering rendering)
            throws CannotWriteException {
        ScenarioTexts texts = texts(loaded, request);
        ResultFolder.write(
                folder,
                report.scenario().name(),
                ResultFiles.ofRuns(report, texts),
                () -> ResultFiles.ofPage(report, texts.request(), rendering));
    }

    static ScenarioTexts texts(Loaded loaded, String request) {
        Map<String, String> variants = new TreeMap<>();
        for (Scenario.Variant variant : loaded.scenario().variants()) {
            variants.put(variant.name(), loaded.variantYaml(variant.name()));
        }
        return new ScenarioTexts(loaded.resolvedYaml(), variants, request);
    }
}

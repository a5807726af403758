package dev.anachron.result;

import dev.anachron.engine.Run;
import dev.anachron.page.PageView;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Lists the files of a result, as a map from each path within the folder (with {@code /}) to its
 * content; it writes nothing. The same report gives the same content on every machine, except for
 * the bytes of compressed pictures and films.
 */
public final class ResultFiles {
    /** The file by which a folder is recognised as a result. */
    public static final String RESULT = "result.json";

    public static final String SCENARIO = "scenario.yaml";
    static final String HISTORY = "history.jsonl";
    static final String HISTORY_EDN = "history.edn";
    static final String TRACE = "trace.jsonl";
    static final String CHARTS = "charts";
    public static final String PAGE = "report.html";

    /** The data of the page. */
    static final String PAGE_DATA = "report.json";

    private ResultFiles() {}

    /**
     * The files that need no page. If there are several variants, the files of each are in a folder
     * with its name.
     */
    public static SortedMap<String, Content> ofRuns(Report report, ScenarioTexts texts) {
        SortedMap<String, Content> files = ofVerdicts(report, texts);
        boolean several = report.variants().size() > 1;
        for (Judged judged : report.variants()) {
            files.putAll(ofRun(judged.run(), judged.name(), several));
        }
        return files;
    }

    /** The verdicts, and the scenarios that repeat them. */
    public static SortedMap<String, Content> ofVerdicts(Report report, ScenarioTexts texts) {
        SortedMap<String, Content> files = new TreeMap<>();
        files.put(RESULT, Content.of(ResultJson.bytes(report)));
        List<Judged> variants = report.variants();
        if (variants.size() == 1) {
            files.put(
                    SCENARIO, scenario(report, texts.variant(variants.getFirst().name())));
            return files;
        }
        files.put(SCENARIO, scenario(report, texts.whole()));
        for (Judged judged : variants) {
            files.put(
                    judged.name() + "/" + SCENARIO, scenario(report, texts.variant(judged.name())));
        }
        return files;
    }

    private static Content scenario(Report report, String yaml) {
        return Content.of(ScenarioHeader.added(report.version(), yaml));
    }

    /**
     * The page with its data and pictures.
     *
     * @param request the data with which the page runs the scenario itself, as JSON; empty if it
     *     cannot
     */
    public static SortedMap<String, Content> ofPage(
            Report report, String request, Rendering rendering) {
        if (!rendering.page()) {
            return new TreeMap<>();
        }
        PageView page = PageView.of(report);
        SortedMap<String, Content> files = RenderedFiles.of(page, request, rendering);
        files.put(PAGE_DATA, PageDataWriter.content(page, request));
        return files;
    }

    /** The paths of all files that a stored result can have. */
    static List<String> paths(StoredResult result) {
        List<String> paths = new ArrayList<>(List.of(RESULT, SCENARIO, PAGE, PAGE_DATA));
        for (StoredResult.Variant variant : result.variants()) {
            String folder = result.variants().size() > 1 ? variant.name() + "/" : "";
            for (String name : List.of(SCENARIO, HISTORY_EDN, HISTORY, TRACE)) {
                paths.add(folder + name);
            }
        }
        paths.addAll(RenderedFiles.picturePaths(result));
        return paths;
    }

    /**
     * The long files of one variant, which need no verdict.
     *
     * @param several whether the result has other variants
     */
    public static SortedMap<String, Content> ofRun(Run run, String variant, boolean several) {
        String folder = several ? variant + "/" : "";
        return new TreeMap<>(Map.of(
                folder + HISTORY_EDN,
                Content.later(() -> HistoryEdn.of(run)),
                folder + HISTORY,
                Content.later(() -> JsonLines.history(run)),
                folder + TRACE,
                JsonLines.trace(run.trace())));
    }
}

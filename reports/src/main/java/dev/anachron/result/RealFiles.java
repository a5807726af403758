package dev.anachron.result;

import dev.anachron.base.Digits;
import dev.anachron.base.StoredText;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.page.ReportPage;
import dev.anachron.report.real.RealComparison;
import dev.anachron.report.real.RealComparison.Variant;
import dev.anachron.report.real.RunSample;
import dev.anachron.spi.Spelling;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files of a comparison with real servers: its page and numbers, and a folder for each real
 * run.
 */
public final class RealFiles {
    static final String COMPARISON = "comparison.json";
    private static final int FORMAT = 1;
    private static final int DECIMALS = 3;

    private RealFiles() {}

    public static SortedMap<String, Content> of(RealComparison comparison, boolean pages) {
        SortedMap<String, Content> files = new TreeMap<>();
        files.put(COMPARISON, Content.of(json(comparison)));
        for (Variant variant : comparison.variants()) {
            for (int i = 0; i < variant.runs().size(); i++) {
                RealComparison.RealRun run = variant.runs().get(i);
                String folder = variant.folder(i);
                files.put(
                        folder + ResultFiles.HISTORY,
                        JsonLines.history(run.report().judged().history()));
                files.put(folder + ResultFiles.HISTORY_EDN, Content.of(run.historyEdn()));
                run.logs()
                        .forEach((node, log) -> files.put(folder + node + ".log", Content.of(log)));
                if (pages) {
                    HistoryFolder.files(run.report())
                            .forEach((path, content) -> files.put(folder + path, content));
                }
            }
        }
        if (pages) {
            files.put(
                    ResultFiles.PAGE, Content.later(() -> Content.of(ReportPage.html(comparison))));
        }
        return files;
    }

    public static String json(RealComparison comparison) {
        JsonObject json = new JsonObject()
                .put("format", FORMAT)
                .put("anachron", comparison.version())
                .put("scenario", comparison.scenario().name())
                .put("command", comparison.command());
        JsonArray variants = json.putArray("variants");
        for (Variant variant : comparison.variants()) {
            JsonObject entry = variants.addObject()
                    .put("name", variant.name())
                    .put("server", variant.server());
            variant.disagreements().forEach(entry.putArray("disagreements")::add);
            samples(entry.putArray("real"), variant.real());
            samples(entry.putArray("simulated"), variant.simulated());
        }
        return json.pretty();
    }

    private static void samples(JsonArray into, List<RunSample> samples) {
        for (RunSample sample : samples) {
            JsonObject json = into.addObject();
            JsonObject verdicts = json.putObject("verdicts");
            sample.verdicts()
                    .forEach((promise, status) -> verdicts.put(promise.key(), status.text()));
            JsonObject numbers = json.putObject("numbers");
            sample.numbers()
                    .forEach((quantity, value) ->
                            numbers.put(Spelling.of(quantity), Digits.rounded(value, DECIMALS)));
            JsonObject script = json.putObject("script");
            sample.script().forEach((name, scripted) -> {
                JsonArray reads = script.putObject(name)
                        .put("outcome", scripted.outcome().text())
                        .put("aborts", scripted.aborts())
                        .putArray("reads");
                scripted.reads()
                        .forEach(read -> reads.addObject()
                                .put("key", read.key())
                                .put("value", StoredText.of(read.value())));
            });
        }
    }
}

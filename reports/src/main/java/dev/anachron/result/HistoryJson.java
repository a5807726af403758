package dev.anachron.result;

import dev.anachron.codec.json.JsonObject;
import dev.anachron.history.Outcome;
import dev.anachron.report.Judged.Finding;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The verdicts on a history without a run, for programs. The components are those of
 * {@code result.json}.
 *
 * @param format the format of the history's file
 * @param model the model of the history's objects
 * @param counted what the history consists of: {@code operations} or {@code transactions}
 * @param count the number of operations or transactions with each outcome
 */
public record HistoryJson(
        String format, String model, String counted, ToLongFunction<Outcome> count) {
    private static final int FORMAT = 1;

    /**
     * The JSON text.
     *
     * @param version Anachron's version
     * @param notes sentences about how the history was understood, and what was not judged
     */
    public String text(String version, String file, List<Finding> findings, List<String> notes) {
        JsonObject node = new JsonObject();
        node.put("format", FORMAT);
        MadeBy.put(node, version);
        node.put("history", file);
        node.put("writtenAs", format);
        node.put("model", model);
        node.set(counted, ResultJson.outcomes(count));
        if (!notes.isEmpty()) {
            notes.forEach(node.putArray("notes")::add);
        }
        node.set("verdicts", ResultJson.verdicts(findings));
        return node.pretty();
    }
}

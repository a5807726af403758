package dev.anachron.result;

import dev.anachron.check.txn.Transactions;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.history.History;
import dev.anachron.history.Outcome;
import dev.anachron.report.Judged.Finding;

import java.util.List;

/**
 * The verdicts on a history without a run, for programs. The components are those of
 * {@code result.json}.
 */
public final class HistoryJson {
    private HistoryJson() {}

    /**
     * The JSON text.
     *
     * @param version Anachron's version
     * @param file the file with the history
     * @param format the format of the file
     * @param model the model of its objects
     * @param notes sentences about how the history was understood, and what was not judged
     */
    public static String text(
            String version,
            String file,
            String format,
            String model,
            History history,
            List<Finding> findings,
            List<String> notes) {
        return text(
                version,
                file,
                format,
                model,
                "operations",
                ResultJson.operations(history),
                findings,
                notes);
    }

    /** The verdicts on a history of transactions as JSON. */
    public static String text(
            String version,
            String file,
            String format,
            String model,
            Transactions history,
            List<Finding> findings,
            List<String> notes) {
        JsonObject transactions = new JsonObject();
        transactions.put("invoked", history.size());
        for (Outcome outcome : Outcome.values()) {
            transactions.put(outcome.text(), history.count(outcome));
        }
        return text(version, file, format, model, "transactions", transactions, findings, notes);
    }

    private static String text(
            String version,
            String file,
            String format,
            String model,
            String counted,
            JsonObject counts,
            List<Finding> findings,
            List<String> notes) {
        JsonObject node = new JsonObject();
        node.put("format", ResultJson.FORMAT);
        MadeBy.put(node, version);
        node.put("history", file);
        node.put("writtenAs", format);
        node.put("model", model);
        node.set(counted, counts);
        if (!notes.isEmpty()) {
            JsonArray said = node.putArray("notes");
            notes.forEach(said::add);
        }
        node.set("verdicts", ResultJson.verdicts(findings));
        return node.pretty();
    }
}

package dev.anachron.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.check.txn.Transactions;
import dev.anachron.histories.IllFormedHistoryException;
import dev.anachron.histories.file.HistoryFile;
import dev.anachron.histories.file.ReadTransactions;
import dev.anachron.histories.file.Rereadable;
import dev.anachron.histories.file.StoredTransactions;
import dev.anachron.histories.file.TransactionFile;
import dev.anachron.report.Judged.Finding;
import dev.anachron.result.DamagedResultException;
import dev.anachron.run.AskedPromises;
import dev.anachron.run.ModelJudgement;
import dev.anachron.run.TransactionJudgement;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares the verdicts of a run with those of {@code check} on the history files beside them. */
public final class OneJudge {
    private OneJudge() {}

    /** All variants of a result folder; each file alone has to lead to the verdicts of the run. */
    public static void agrees(Path result)
            throws IOException, IllFormedHistoryException, DamagedResultException {
        agrees(result, true);
    }

    /**
     * Compares all variants of a result folder.
     *
     * @param untested whether the files must also show which promises nothing put to the test
     */
    public static void agrees(Path result, boolean untested)
            throws IOException, IllFormedHistoryException, DamagedResultException {
        JsonNode json = JsonMapper.shared().readTree(result.resolve("result.json"));
        for (JsonNode variant : json.path("variants")) {
            String name = variant.path("name").stringValue();
            Path folder = json.path("variants").size() == 1 ? result : result.resolve(name);
            if (variant.path("operations").path("invoked").intValue() == 0) {
                continue;
            }
            if (variant.path("verdicts").has("serializable")) {
                agreesOnTransactions(variant, folder);
                continue;
            }
            for (String file : List.of("history.edn", "history.jsonl")) {
                SortedMap<String, String> checked = checked(folder.resolve(file), untested);
                // The file has only the first trials of a probe, so only its violations must be
                // those of the run.
                if (variant.path("trials").asLong(0)
                        > variant.at("/operations/invoked").asLong()) {
                    checked.values().removeIf(word -> !word.startsWith("invalid"));
                }
                SortedMap<String, String> told = new TreeMap<>();
                for (String checker : checked.keySet()) {
                    JsonNode verdict = variant.path("verdicts").path(checker);
                    told.put(
                            checker,
                            word(
                                    verdict.path("verdict").stringValue(),
                                    !untested || verdict.path("tested").booleanValue()));
                }
                SortedMap<String, String> others = new TreeMap<>(checked);
                others.entrySet().removeAll(told.entrySet());
                assertThat(others)
                        .as("verdicts on %s of %s that the run does not have", file, name)
                        .isEmpty();
            }
        }
    }

    private static void agreesOnTransactions(JsonNode variant, Path folder)
            throws IOException, IllFormedHistoryException, DamagedResultException {
        Path own = folder.resolve("history.jsonl");
        assertThat(StoredTransactions.are(own)).as("%s holds transactions", own).isTrue();
        agrees(
                variant,
                own,
                StoredTransactions.read(own, HistoryFile.As.IT_SAYS).transactions());
        Path elles = folder.resolve("history.edn");
        ReadTransactions read = TransactionFile.read(
                new Rereadable(elles), HistoryFile.As.IT_SAYS, null, TransactionFile.Single.ALL);
        assertThat(read).as("%s holds transactions", elles).isNotNull();
        agrees(variant, elles, read.transactions());
    }

    private static void agrees(JsonNode variant, Path file, Transactions read) {
        for (Finding finding : TransactionJudgement.of(read, List.of(), null)) {
            assertThat(finding.verdict().status().text())
                    .as(
                            "%s in %s: %s",
                            finding.subject().key(), file, finding.verdict().reason())
                    .isEqualTo(variant.path("verdicts")
                            .path(finding.subject().key())
                            .path("verdict")
                            .stringValue());
        }
    }

    private static SortedMap<String, String> checked(Path file, boolean untested)
            throws IllFormedHistoryException {
        SortedMap<String, String> checked = new TreeMap<>();
        new ModelJudgement(HistoryFile.read(file, HistoryFile.As.IT_SAYS).history(), null)
                .findings(AskedPromises.all())
                .forEach(finding -> {
                    Verdict verdict = finding.verdict();
                    checked.put(
                            finding.subject().key(),
                            word(verdict.status().text(), !untested || verdict.tested()));
                });
        return checked;
    }

    private static String word(String verdict, boolean tested) {
        return verdict + (tested ? "" : ", untested");
    }
}

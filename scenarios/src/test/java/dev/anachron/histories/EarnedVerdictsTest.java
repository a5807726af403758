package dev.anachron.histories;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.histories.file.HistoryFile;
import dev.anachron.histories.file.ReadTransactions;
import dev.anachron.histories.file.Rereadable;
import dev.anachron.histories.file.TransactionFile;
import dev.anachron.report.Judged.Finding;
import dev.anachron.run.AskedPromises;
import dev.anachron.run.ModelJudgement;
import dev.anachron.run.TransactionJudgement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every answer counts: an empty one of a queue, and one that shows a transaction its own writes.
 */
class EarnedVerdictsTest {
    private static final long BUDGET = 100_000;

    @TempDir
    private Path folder;

    /** Each operation is its process, outcome, function and value. */
    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            linearizable        | invalid  | 0 ok enqueue 11; 1 ok drain []
            sequential          | untested | 0 ok enqueue 11; 1 fail drain nil
            sequential          | valid    | 0 ok enqueue 11; 1 ok drain []
            sequential          | invalid  | 0 ok enqueue 11; 1 ok enqueue 12; 1 ok drain []
            linearizable        | invalid  | 0 ok enqueue 11; 0 ok enqueue 11; 1 ok drain [11]
            linearizable        | invalid  | 0 ok enqueue 11; 1 ok drain []; 1 ok drain [11]
            linearizable        | invalid  | 0 ok enqueue 11; 1 ok dequeue nil; 1 ok drain [11]
            linearizable        | valid    | 0 ok enqueue 11; 1 ok drain [11]; 1 ok drain []; 0 ok enqueue 12
            linearizable        | valid    | 0 ok enqueue 11; 0 info enqueue 12; 1 ok drain [11]
            linearizable        | valid    | 0 ok enqueue 11; 0 ok enqueue 12; 2 info dequeue nil; 1 ok drain [11]
            linearizable        | invalid  | 0 ok enqueue 11; 0 ok enqueue 12; 2 info dequeue nil; 1 ok drain []
            linearizable        | untested | 0 ok enqueue 11; 0 ok enqueue 12; 2 info drain nil; 1 ok drain []
            linearizable        | invalid  | 0 ok enqueue 1; 1 info dequeue nil; 0 ok drain []; 0 ok dequeue 1
            linearizable        | valid    | 0 ok enqueue 1; 0 ok enqueue 2; 1 ok dequeue 2; 1 ok drain [1]
            sequential          | valid    | 0 ok enqueue 1; 0 ok drain []; 1 info dequeue nil
            pram                | valid    | 0 ok enqueue 1; 0 ok drain []; 1 info dequeue nil
            sequential          | invalid  | 0 ok enqueue 1; 1 ok enqueue 2; 1 ok drain []; 0 ok dequeue 2
            causal              | invalid  | 0 ok enqueue 1; 0 ok enqueue 2; 1 ok dequeue 2; 1 ok enqueue 3; 2 ok dequeue 3; 2 ok drain []; 2 ok dequeue 1
            pram                | valid    | 0 ok enqueue 1; 0 ok enqueue 2; 1 ok dequeue 2; 1 ok enqueue 3; 2 ok dequeue 3; 2 ok drain []; 2 ok dequeue 1
            read-your-writes    | untested | 6 ok add 10; 6 ok add 4; 5 ok read 4
            monotonic-reads     | untested | 6 ok add 10; 6 ok add 4; 5 ok read 4
            strict-serializable | valid    | 0 ok txn [[:r 3 nil] [:append 3 8] [:append 3 9] [:r 3 [8 9]]]
            strict-serializable | invalid  | 0 ok txn [[:r 3 nil] [:append 3 8] [:append 3 9] [:r 3 [8]]]
            read-atomic         | valid    | 0 ok txn [[:w 3 8] [:r 3 8]]
            read-committed      | untested | 0 ok txn [[:w 3 8] [:r 3 8]]
            strict-serializable | untested | 0 ok txn [[:r 3 nil] [:w 3 8] [:r 4 nil]]
            """)
    void judges(String level, String expected, String operations) throws Exception {
        List<String> events = new ArrayList<>();
        for (String operation : operations.split("; ", -1)) {
            String[] parts = operation.split(" ", 4);
            for (String type : List.of("invoke", parts[1])) {
                events.add("{:process " + parts[0] + ", :type :" + type + ", :f :" + parts[2]
                        + ", :value " + parts[3] + "}");
            }
        }
        Verdict verdict = judged(Files.write(folder.resolve("history.edn"), events)).stream()
                .filter(finding -> finding.subject().key().equals(level))
                .findFirst()
                .orElseThrow()
                .verdict();
        assertThat(verdict.tested() ? verdict.status().text() : "untested")
                .as(verdict.reason())
                .isEqualTo(expected);
    }

    private static List<Finding> judged(Path file) throws Exception {
        ReadTransactions read = TransactionFile.read(
                new Rereadable(file), HistoryFile.As.IT_SAYS, null, TransactionFile.Single.NONE);
        return read == null
                ? new ModelJudgement(
                                HistoryFile.read(file, HistoryFile.As.IT_SAYS).history(), BUDGET)
                        .findings(AskedPromises.all())
                : TransactionJudgement.of(read.transactions(), List.of(), BUDGET);
    }
}

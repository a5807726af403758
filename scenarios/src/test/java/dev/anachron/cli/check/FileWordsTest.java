package dev.anachron.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.histories.ReadHistory;
import dev.anachron.histories.file.HistoryFile;
import dev.anachron.report.Judged.Finding;
import dev.anachron.run.AskedPromises;
import dev.anachron.run.HistoryJudgement;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileWordsTest {

    @ParameterizedTest
    @CsvSource({"acquire, nil", "generate, 7"})
    void everyProofHasTheWordsOfTheFile(String function, String result, @TempDir Path folder)
            throws Exception {
        String call = "{:process 0, :type :invoke, :f :" + function + ", :value nil}\n"
                + "{:process 0, :type :ok, :f :" + function + ", :value " + result + "}\n";
        Path file = Files.writeString(folder.resolve("twice.edn"), call + call);
        ReadHistory read = FileWords.appliedTo(HistoryFile.read(file, HistoryFile.As.IT_SAYS));

        assertThat(HistoryJudgement.of(read, AskedPromises.all(), null))
                .map(Finding::verdict)
                .filteredOn(verdict -> verdict.status() == Verdict.Status.INVALID)
                .hasSizeGreaterThan(1)
                .allSatisfy(verdict -> assertThat(verdict.reason() + verdict.evidence())
                        .contains(function)
                        .doesNotContain("put-if-absent"));
    }
}

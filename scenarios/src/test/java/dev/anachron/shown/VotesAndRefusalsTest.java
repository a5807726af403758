package dev.anachron.shown;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.report.Judged;
import dev.anachron.report.script.Steps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * No sentence counts a vote or answer that never came, and a refusal is neither a vote nor "no
 * answer".
 */
class VotesAndRefusalsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            lost-accepts     | but the Accept messages to a2 and a3 were lost | choose the command; a2 and a3 answered
            vote-was-refusal | but even a refusal needed 331 ms               | app got no answer
            steps-fenced     | by ann was refused for 1 s                     | no answer
            pair-power-cut   | elected by n3 (with itself 2 of 3 nodes)       | 3 of 3 nodes
            """)
    void theStoryIsTrue(String file, String said, String unsaid) throws Exception {
        Shown shown = Shown.ofFile(file);
        assertThat(shown.details()).contains(said).doesNotContain(unsaid);
        assertThat(shown.terminal()).doesNotContain(unsaid);
    }

    @Test
    void aPrimaryThatRefusesSaysWhyAndHasNoStar() throws Exception {
        String words =
                Shown.words(Shown.ofFile("steps-fenced").variant("base").steps().drawing());

        assertThat(words).contains("was refused for 1 s", "n1 refused", "no lease");
        // n1 at the first step, and n2 at the two others.
        assertThat(words.split("★ \"", -1)).hasSize(4);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
            refused-is-no-answer | seed=1                                     | refused
            steps-fenced         | seed=1                                     | refused
            steps-fenced         | faults.+={ at: 1700ms, for: 2s, pause: n1 } | no answer
            steps-fenced         | faults.+={ at: 2100ms, for: 1s, pause: n1 } | no result
            """)
    void onlySilenceIsNoAnswer(String file, String set, String words) throws Exception {
        Judged judged = Shown.ofFile(file, set).report().main();

        assertThat(Steps.failure(Steps.operations(judged).get(1), judged.dossier()))
                .isEqualTo(words);
    }

    @Test
    void aPromiseThatHeldByARefusalSaysSo() throws Exception {
        assertThat(Shown.ofFile("held-by-refusing").variant("lease").why().steps())
                .anyMatch(step -> step.text().contains("and was refused for 1"))
                .noneMatch(step -> step.text().contains("no answer"));
    }

    @Test
    void aLeaderThatAnswersBeforeSavingDoesNotWaitForStorage() throws Exception {
        Shown shown =
                Shown.ofFile("pair-power-cut", "cluster.settings.bugs=[acknowledge-before-saving]");

        assertThat(shown.report().main().run().trace().reasons())
                .anyMatch(one -> one.why().equals("a majority to have the entry in memory"))
                .noneMatch(one -> one.why().contains("to store"));
    }
}

package dev.anachron.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.check.Measures;
import dev.anachron.scenario.Sentence;
import dev.anachron.scenario.Sentence.Blank;
import dev.anachron.scenario.Sentence.Named;
import dev.anachron.scenario.Sentence.Words;
import dev.anachron.scenario.Told;
import dev.anachron.scenario.Told.Question;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a scenario tells its readers. */
class ToldTest {
    private static final String YAML = """
            name: told
            question: Does it hold?
            answer:
              - No. {client} was told an old value {stale-reads times}.
              - With {lease} it was {stale-reads of lease}.
            about: stale-reads
            questions:
              - { ask: Is the answer old?, answer: Yes, reason: Nobody asked the others. }
              - { variant: lease, at: 2s, ask: Who leads?, choices: [n1, n2], answer: n2, reason: n1 is down. }
            duration: 3s
            base: local
            cluster: { protocol: raft, nodes: [n1, n2, n3] }
            variants:
              lease: { cluster.settings.reads: lease }
              log: { cluster.settings.reads: log }
            """;

    private static final Sentence FIRST = new Sentence(List.of(
            new Words("No. "),
            new Blank("client", "", "", ""),
            new Words(" was told an old value "),
            new Blank("stale-reads", "", "time", "times"),
            new Words(".")));

    private static final Question OWN = new Question(
            "",
            Question.DECISIVE,
            "Is the answer old?",
            List.of("Yes", "No"),
            "Yes",
            "Nobody asked the others.",
            Question.DECISIVE);

    @Test
    void blanksAndQuestionsAreRead() throws Exception {
        Told told = told();
        assertThat(told.about()).isEqualTo(Measures.STALE_READS);
        assertThat(told.answer())
                .containsExactly(
                        FIRST,
                        new Sentence(List.of(
                                new Words("With "),
                                new Named("lease"),
                                new Words(" it was "),
                                new Blank("stale-reads", "lease", "", ""),
                                new Words("."))));
        assertThat(told.questions())
                .containsExactly(
                        OWN,
                        new Question(
                                "lease",
                                2_000_000_000,
                                "Who leads?",
                                List.of("n1", "n2"),
                                "n2",
                                "n1 is down.",
                                Question.DECISIVE));
    }

    /** Else the scenario in a result would name variants that it does not have. */
    @Test
    void whatSpeaksOfOtherVariantsIsLeftOut() throws Exception {
        assertThat(told("local", "log"))
                .isEqualTo(new Told(
                        List.of(FIRST),
                        Measures.STALE_READS,
                        List.of(OWN),
                        List.of(),
                        List.of(),
                        List.of()));
    }

    @ParameterizedTest
    @CsvSource({
        "acknowledged writes, acknowledged write",
        "changes of leader, change of leader",
        "Paxos rounds without answers, Paxos round without answers",
        "writes lost, write lost",
        "searches, search",
        "crashes, crash",
        "caches, cache",
        "losses, loss",
        "retries, retry",
        "ties, tie",
        "in progress, in progress",
        "child | children, child",
        "child|children of lease, child"
    })
    void aNounHasItsSingular(String noun, String singular) throws Exception {
        assertThat(blankWith(noun).singular()).isEqualTo(singular);
    }

    @Test
    void aNounHasAtMostTwoForms() throws Exception {
        assertThat(blankWith("child|children of lease"))
                .isEqualTo(new Blank("elections", "lease", "child", "children"));
        assertThatThrownBy(() -> blankWith("child|"))
                .hasMessageContaining("'child|' is not a singular and a plural");
    }

    private static Blank blankWith(String noun) throws Exception {
        String yaml = YAML.substring(YAML.indexOf("duration:"))
                + "name: noun\nquestion: How many?\nanswer: ['{elections " + noun + "}']\n";
        Loaded loaded = ScenarioLoader.load(new Source("noun.yaml", yaml), Overrides.NONE);
        return (Blank) loaded.scenario().told().answer().get(0).parts().get(0);
    }

    private static Told told(String... variants) throws Exception {
        Overrides chosen = new Overrides(List.of(), null, List.of(variants));
        Loaded loaded = ScenarioLoader.load(new Source("told.yaml", YAML), chosen);
        Loaded again =
                ScenarioLoader.load(new Source("told.yaml", loaded.resolvedYaml()), Overrides.NONE);
        assertThat(again.scenario().told()).isEqualTo(loaded.scenario().told());
        return loaded.scenario().told();
    }
}

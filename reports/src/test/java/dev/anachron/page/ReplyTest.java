package dev.anachron.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.Answer;
import dev.anachron.picture.view.chart.SampleElections;
import dev.anachron.picture.view.chart.SampleRuns;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Met;
import dev.anachron.report.Reports;
import dev.anachron.report.content.Report;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Sentence;
import dev.anachron.scenario.Sentence.Blank;
import dev.anachron.scenario.Sentence.Named;
import dev.anachron.scenario.Sentence.Words;
import dev.anachron.scenario.Told;
import dev.anachron.subject.Subject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The answer to the question, word for word. */
class ReplyTest {
    private static final Sentence CAUSE = sentence(
            new Words("Yes. "),
            new Blank(Sentence.SERVER, "", "", ""),
            new Words(" told "),
            new Blank(Sentence.CLIENT, "", "", ""),
            new Words(" an old value "),
            new Blank("stale-reads", "", "time", "times"),
            new Words("."));
    private static final Sentence REMEDY = sentence(
            new Named("read-index"),
            new Words(" told "),
            new Blank("stale-reads", "read-index", "", ""),
            new Words("."));

    @Test
    void withoutAnAuthorTheStoryAnswers() {
        assertThat(SampleReport.PAGE.answer())
                .matches(
                        "In ‘local’, 161 of \\d+ reads were stale.* still believed that it was the leader\\. In ‘read-index’, no read was stale\\. But the longest outage took 4.3 s \\(reads of c1\\)\\.");
        assertThat(SampleReport.PAGE.subject().name()).isEqualTo("stale-reads");
    }

    @Test
    void theAuthorsSentencesHaveTheRunsValues() {
        Reply reply = reply(SampleReport.report(), CAUSE, REMEDY);
        assertThat(reply.word()).isEqualTo("Yes.");
        assertThat(reply.text())
                .isEqualTo("Yes. n1 told c1 an old value 161 times. ‘read-index’ told 0.");
        assertThat(reply.parts()).contains(new Answer.Part("161 times", "wrong"));
    }

    /** Another seed or a turned knob may bring a run of which the author knew nothing. */
    @Test
    void aSentenceIsOnlySaidOfRunsThatCameAsExpected() {
        Report report = SampleReport.report();
        assertThat(reply(with(report, 1, unmet(report.variants().get(1))), CAUSE, REMEDY)
                        .text())
                .isEqualTo("Yes. n1 told c1 an old value 161 times.");
        assertThat(reply(with(report, 0, unmet(report.variants().get(0))), CAUSE, REMEDY)
                        .text())
                .startsWith("Yes. In ‘local’, 161 of");
    }

    @Test
    void whatDidNotRunIsNotSpokenOf() {
        Report report = SampleReport.report();
        Report alone = Reports.of(
                report.scenario(), 7, "", "", List.of(report.variants().get(1)));
        assertThat(reply(alone, CAUSE, REMEDY).text()).startsWith("No read was stale.");
    }

    @Test
    void numbersAnswerQuestionsAboutNumbers() {
        Judged deaf = measured("cannot-hear", 0.5, 4990.653);
        Judged mute = measured("cannot-speak", 0.99, 9.946);
        assertThat(PageView.of(SampleRuns.report(deaf, mute)).table().parts())
                .anySatisfy(part -> assertThat(part.rows())
                        .anySatisfy(row -> assertThat(row).contains("cannot-speak", "99 %")));
    }

    private static Judged measured(String name, double availability, double unavailable) {
        return SampleElections.measured(
                name,
                new TreeMap<>(
                        Map.of("availability", availability, "unavailable-for", unavailable)));
    }

    private static Sentence sentence(Sentence.Part... parts) {
        return new Sentence(List.of(parts));
    }

    private static Judged unmet(Judged judged) {
        return new Judged(
                judged.variant(),
                judged.run(),
                judged.findings(),
                judged.measures(),
                judged.expectations().stream()
                        .map(met -> new Met(met.expectation(), false, met.measured()))
                        .toList());
    }

    private static Report with(Report report, int place, Judged judged) {
        List<Judged> variants = Stream.iterate(0, i -> i + 1)
                .limit(report.variants().size())
                .map(i -> i == place ? judged : report.variants().get(i))
                .toList();
        return Reports.of(report.scenario(), 7, "", "", variants);
    }

    private static Reply reply(Report report, Sentence... answer) {
        Scenario written = report.scenario();
        Scenario told = new Scenario(
                written.name(),
                written.question(),
                written.story(),
                written.tags(),
                written.seed(),
                written.variants(),
                new Told(
                        List.of(answer), Subject.NONE, List.of(), List.of(), List.of(), List.of()));
        Report spoken = Reports.of(told, 7, "", "", report.variants());
        return Reply.of(Answer.of(spoken));
    }
}

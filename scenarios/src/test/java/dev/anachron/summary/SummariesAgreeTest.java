package dev.anachron.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.answer.Answer;
import dev.anachron.answer.ResultSentences;
import dev.anachron.answer.RunTable;
import dev.anachron.answer.Table;
import dev.anachron.audit.Audits;
import dev.anachron.audit.CureAuditor;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict.Status;
import dev.anachron.cli.run.ShortTranscript;
import dev.anachron.cli.terminal.FittedTable;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.engine.Simulation;
import dev.anachron.generated.ScenarioGenerator;
import dev.anachron.library.Library;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.page.PageView;
import dev.anachron.page.ReportPage;
import dev.anachron.page.TableLayout;
import dev.anachron.page.VariantView;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.blame.Blame;
import dev.anachron.report.content.Report;
import dev.anachron.report.harm.BrokenPromises;
import dev.anachron.report.harm.Harm;
import dev.anachron.report.harm.NamedHarms;
import dev.anachron.report.harm.ShownFinding;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.report.measure.LongestOutage;
import dev.anachron.report.measure.OfferedLoad;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.report.summary.VariantSummary;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.run.blame.Blaming;
import dev.anachron.run.blame.StoryCauses;
import dev.anachron.scenario.Scenario;
import dev.anachron.subject.Family;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.Sent;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Table, answer, page and blame say the same. {@code -Danachron.summaries=500} tries more generated
 * scenarios.
 */
@Tag("long")
class SummariesAgreeTest {
    static LongStream numbers() {
        // In 53, the writes of a client fail until the end, while its reads are answered.
        return LongStream.concat(
                        LongStream.rangeClosed(1, Long.getLong("anachron.summaries", 20)),
                        LongStream.of(53))
                .distinct();
    }

    static List<String> names() {
        return Sample.of(new Library().names());
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void inAGeneratedScenario(long number) {
        try {
            check(ScenarioGenerator.numbered(number).load().scenario());
        } catch (InvalidScenarioException refused) {
            Assumptions.abort("the generator also writes invalid scenarios");
        }
    }

    @ParameterizedTest
    @MethodSource("names")
    void inTheCatalogue(String name) throws Exception {
        check(ScenarioLoader.load(new Library().find(name), Overrides.NONE).scenario());
    }

    private static void check(Scenario scenario) {
        List<Judged> checked =
                Judgement.check(Runs.simulate(scenario, Simulation::run, Progress.NONE));
        List<Judged> blamed = RunSummary.of(scenario, checked).applyTo(checked);
        boolean generated = scenario.told().answer().isEmpty();
        Report report = Runs.compose(
                scenario,
                blamed.stream()
                        .map(one -> generated ? StoryCauses.of(one, scenario) : one)
                        .toList(),
                new Runs.Maker("", ""));
        PageView page = PageView.of(report, film -> "");
        assertThat(page.table()).isEqualTo(RunTable.of(report, TableLayout.ROOM));
        assertThat(page.shown().row().name()).isEqualTo(report.main().variant().name());
        assertThat(ReportPage.body(page)).doesNotContain("Infinity", "NaN");
        for (int i = 0; i < blamed.size(); i++) {
            checkMainViolation(blamed.get(i), page.table());
            checkLowerBound(blamed.get(i), page.variants().get(i), page.table());
        }
        checkTerminal(report, page.table());
        Audits costs = new Audits();
        new CureAuditor(report, costs).audit();
        assertThat(costs.wrong()).isEmpty();
        if (generated) {
            checkAnswer(report);
            checkSentences(report);
        }
    }

    /**
     * No line of the screen is too wide, and every number and word of the full table is printed
     * whole.
     */
    private static void checkTerminal(Report report, RunTable table) {
        StringWriter out = new StringWriter();
        Terminal terminal = new Terminal(new PrintWriter(out), new PrintWriter(out), false);
        new ShortTranscript(terminal, report).print();
        FittedTable.print(table, terminal);
        assertThat(out.toString().lines()).allMatch(line -> line.length() <= 80);
        for (Table part : table.parts()) {
            for (List<String> row : part.rows()) {
                for (int i = 0; i < row.size(); i++) {
                    assertThat(out.toString())
                            .contains(row.get(i)
                                    .split(part.kind(i) == Table.Kind.WORDS ? " " : "\n", -1));
                }
            }
        }
    }

    /**
     * Each violated promise that no other explains is in the table, and so is the harm that a story
     * tells.
     */
    private static void checkMainViolation(Judged judged, RunTable table) {
        String others = Stream.of("also violated", "violated in all variants", "violated")
                .flatMap(heading -> cell(table, judged, heading).stream())
                .collect(Collectors.joining(" "));
        assertThat(BrokenPromises.named(Findings.subjects(judged.findings(), Status.INVALID)))
                .as(judged.variant().name())
                .allMatch(promise -> cell(table, judged, promise.key())
                        .map(verdict -> verdict.equals("NO"))
                        .orElse(others.contains(promise.noun())));
        ViolationRanking.mostTelling(judged)
                .filter(first -> !judged.findings().contains(first))
                .map(Judged.Finding::subject)
                // A latency has its columns in the table of requests, or its row among the steps.
                .filter(subject -> !subject.isIn(Family.LATENCY))
                // Clients that queue for a lock are meant to wait; their rows count the answers.
                .filter(subject ->
                        !subject.equals(Measures.OUTAGE) || !LongestOutage.queuesForLocks(judged))
                .ifPresent(subject -> {
                    String label = switch (subject.key()) {
                        case "elections" -> "leader changes";
                        case "availability" -> "longest outage";
                        default -> subject.label();
                    };
                    assertThat(cell(table, judged, label).isPresent()
                                    || (subject.isIn(Family.STALENESS) && showsStaleness(table)))
                            .as("%s of %s", subject.key(), judged.variant().name())
                            .isTrue();
                });
        ShownFinding.of(judged)
                .filter(judged.findings()::contains)
                .ifPresent(
                        told -> assertThat(ViolationRanking.mostTelling(judged)).contains(told));
    }

    private static boolean showsStaleness(RunTable table) {
        return table.parts().stream().anyMatch(part -> part.headings().contains("by up to"));
    }

    private static void checkLowerBound(Judged judged, VariantView view, RunTable table) {
        boolean atLeast = judged.measured(Measures.OUTAGE).result().atLeast();
        boolean shownAtLeast = LongestOutage.of(judged)
                .filter(one -> !OfferedLoad.showsOutages(judged))
                .map(LongestOutage::atLeast)
                .orElse(atLeast);
        cell(table, judged, "longest outage")
                .filter(text -> !text.isEmpty())
                .ifPresent(
                        text -> assertThat(text.startsWith(">")).as(text).isEqualTo(shownAtLeast));
        assertThat(view.charts())
                .extracting(chart -> chart.figure().heading().title())
                .noneMatch(title -> atLeast && title.matches("\\S+ had an outage of \\d.*"));
    }

    /**
     * The answer tells the harm that the question is about, a long outage, and the gravest lasting
     * harm.
     */
    private static void checkSentences(Report report) {
        String answer = new Answer("", Answer.of(report).parts(), "").text();
        assertThat(answer).doesNotContain(": The decisive");
        Judged main = report.main();
        VariantSummary shown = report.summary().variant(main);
        if (shown.wrong()) {
            assertThat(answer).containsIgnoringCase(ResultSentences.clause(main, shown.subject()));
        } else if (LongestOutage.isLong(main) && OfferedLoad.showsOutages(main)) {
            assertThat(answer).containsAnyOf("outage", "were answered, instead of");
        }
        NamedHarms.of(main).stream()
                .map(Harm::new)
                .filter(harm -> harm.isLasting() && !harm.isAbout(shown.subject()))
                .findFirst()
                .ifPresent(harm -> assertThat(answer)
                        .containsIgnoringCase(ResultSentences.clause(main, harm.subject())));
    }

    private static void checkAnswer(Report report) {
        String answer = Answer.of(report).belowTable();
        assertThat(answer).doesNotContain(";", "@");
        assertThat(report.main()
                        .run()
                        .trace()
                        .of(Sent.class)
                        .map(sent -> sent.message().type())
                        .distinct())
                .as(answer)
                .noneMatch(type -> answer.matches(".*[^.] " + type + "\\b.*"));
        if (ViolationRanking.mostTelling(report.main()).isPresent()
                && answer.contains("was cut off, and")) {
            Blame blame = Objects.requireNonNull(Blaming.of(report.main()).blame());
            assertThat(IntStream.range(0, blame.suspects().size())
                            .filter(blame::needs)
                            .mapToObj(i -> blame.suspects().get(i).fault().type()))
                    .as(answer)
                    .contains(FaultType.PARTITION);
        }
    }

    private static Optional<String> cell(RunTable table, Judged judged, String heading) {
        return table.parts().stream()
                .filter(part -> part.headings().contains(heading))
                .flatMap(part -> part.rows().stream()
                        .filter(row -> row.get(0).equals(judged.variant().name()))
                        .map(row -> row.get(part.headings().indexOf(heading))))
                .findFirst()
                .or(() -> table.common().lines().stream()
                        .flatMap(List::stream)
                        .map(Table.Cell::text)
                        .map(text -> text.replaceFirst(": ", " "))
                        .filter(text ->
                                text.regionMatches(true, 0, heading + " ", 0, heading.length() + 1))
                        .map(text -> text.substring(heading.length() + 1))
                        .findFirst());
    }
}

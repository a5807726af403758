package dev.anachron.recount;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.answer.Answer;
import dev.anachron.answer.Room;
import dev.anachron.answer.RunTable;
import dev.anachron.answer.SweepAnswer;
import dev.anachron.answer.SweepTable;
import dev.anachron.comparison.ComparisonTable;
import dev.anachron.comparison.Durations;
import dev.anachron.comparison.ResultTables;
import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.recount.Recount.RowKey;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import dev.anachron.search.sweep.Experiment;
import dev.anachron.sweep.Summary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every cell of both tables and every number of the answer. {@code -Danachron.tables=200} tries
 * more generated scenarios.
 */
@Tag("long")
class RecountTest {
    private static final int SCENARIOS = Integer.getInteger("anachron.tables", 8);

    /** The scenarios with lower numbers are swept, too: one for each store. */
    private static final int SWEPT = Math.max(4, SCENARIOS / 2);

    private final List<RequestCount> rows = new ArrayList<>();
    private final List<String> answers = new ArrayList<>();

    @Test
    void generatedRunsAndSweepsPrintWhatTheirHistoriesHold() throws Exception {
        for (int number = 0; number < SCENARIOS; number++) {
            DrawnComparison drawn = DrawnComparison.numbered(number);
            try {
                check(drawn, number < SWEPT);
            } catch (AssertionError wrong) {
                throw new AssertionError(wrong.getMessage() + "\nin\n" + drawn.yaml(), wrong);
            }
        }

        // The scenarios must have something to get wrong.
        assertSomeRow("refusals", row -> row.cell("read median").contains("refused"));
        assertSomeRow("timeouts", row -> row.cell("write median").getFirst().startsWith(">"));
        assertSomeRow("a p99", row -> !row.cell("read p99").contains(""));
        assertSomeRow("stale reads", row -> !row.staleNanos.isEmpty());
        assertSomeRow("unsent requests", row -> row.unsent > 0);
        assertSomeRow("pending requests", row -> row.pending > 0);
        assertSomeRow("lost writes", row -> row.lost > 0);
        assertThat(String.join(" ", answers))
                .contains("were answered, instead of", "ms, instead of", "stale", "outage took");
    }

    private void assertSomeRow(String has, Predicate<RequestCount> test) {
        assertThat(rows.stream().anyMatch(test)).as("a row with %s", has).isTrue();
    }

    private void check(DrawnComparison drawn, boolean swept) throws Exception {
        Source source = new Source("e.yaml", drawn.yaml());
        Scenario scenario = scenario(source, 1);
        List<Judged> first = judged(scenario);
        Report report = Runs.compose(scenario, first, new Runs.Maker("", ""));
        check(
                new Recount(drawn, first, 0),
                ResultTables.of(report).requests(),
                room -> RunTable.of(report, room),
                Answer.of(report).text());
        if (swept) {
            Summary summary = Experiment.of(source).run("e");
            List<Judged> both = Stream.concat(first.stream(), judged(scenario(source, 2)).stream())
                    .toList();
            check(
                    new Recount(drawn, both, Durations.ERROR),
                    summary.table(),
                    room -> SweepTable.of(summary, room),
                    new SweepAnswer(summary).facts().orElseThrow());
        }
    }

    private void check(
            Recount recount,
            ComparisonTable typed,
            Function<Room, RunTable> tables,
            String answer) {
        Map<RowKey, Map<String, Long>> counts = counts(typed);
        assertThat(counts.keySet()).isEqualTo(recount.rows.keySet());
        counts.forEach((key, row) ->
                assertThat(row).as("%s", key).isEqualTo(recount.row(key).counts()));

        PrintedTables whole = new PrintedTables(tables.apply(Room.PAGE), recount);
        whole.assertEveryCellIsRight();
        whole.assertAllIsPrinted();
        whole.assertEveryHarmIsPrinted();

        // On a narrow screen, reads and writes have a table each, and promises share a column.
        for (int columns : List.of(20, 4)) {
            Room room = Room.ofTerminal(false, table -> table.headings().size() <= columns);
            PrintedTables brief = new PrintedTables(tables.apply(room), recount);
            brief.assertEveryCellIsRight();
            brief.assertEveryHarmIsPrinted();
            new AnswerNumbers(recount, brief).assertRight(answer);
        }
        rows.addAll(recount.rows.values());
        answers.add(answer);
    }

    private static Map<RowKey, Map<String, Long>> counts(ComparisonTable table) {
        return table.rows().stream()
                .collect(Collectors.toMap(
                        row -> new RowKey(
                                row.setting().variant(), row.clients(), table.heading(row.phase())),
                        row -> Map.of(
                                "reads", row.reads().count(),
                                "writes", row.writes().count(),
                                "unsent", row.unsent(),
                                "pending", row.pending(),
                                "lost_writes", Math.round(row.lostWrites()))));
    }

    private static Scenario scenario(Source source, long seed) throws InvalidScenarioException {
        return ScenarioLoader.load(source, new Overrides(List.of(), seed, List.of()))
                .scenario();
    }

    private static List<Judged> judged(Scenario scenario) {
        return Judgement.check(Runs.simulate(scenario, Simulation::run, Progress.NONE));
    }
}

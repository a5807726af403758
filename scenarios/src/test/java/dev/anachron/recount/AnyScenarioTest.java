package dev.anachron.recount;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measures;
import dev.anachron.check.staleness.Staleness;
import dev.anachron.comparison.ResultTables;
import dev.anachron.comparison.Row;
import dev.anachron.engine.Simulation;
import dev.anachron.explain.OutageClaim;
import dev.anachron.generated.ScenarioGenerator;
import dev.anachron.history.Operation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.measure.OfferedLoad;
import dev.anachron.report.story.Stories;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import dev.anachron.subject.Promise;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whatever the workload and the faults, each request is in one row, and a story tells the outage of
 * the table. {@code -Danachron.tables=1000} tries more generated scenarios.
 */
@Tag("long")
class AnyScenarioTest {
    static LongStream numbers() {
        // In 65 and 659, a late answer divides an outage.
        return LongStream.concat(
                        LongStream.rangeClosed(1, Long.getLong("anachron.tables", 30)),
                        LongStream.of(65, 659))
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void inAGeneratedScenario(long number) {
        Scenario scenario;
        try {
            scenario = ScenarioGenerator.numbered(number).load().scenario();
        } catch (InvalidScenarioException refused) {
            scenario = Assumptions.abort("the generator also writes invalid scenarios");
        }
        check(scenario);
    }

    @ParameterizedTest
    @CsvSource({
        "tables/paused-coordinator, 1",
        "tables/paused-coordinator, 2",
        "plain/outages/shards-rare-cut, 4"
    })
    void inAScenarioWhoseWaitsDifferFromItsOutages(String name, long seed) throws Exception {
        String yaml =
                Files.readString(Path.of("src/test/resources/dev/anachron/" + name + ".yaml"));
        check(ScenarioLoader.load(new Source(name, yaml), new Overrides(List.of(), seed, List.of()))
                .scenario());
    }

    private static void check(Scenario scenario) {
        Report report = Runs.compose(
                scenario,
                Judgement.check(Runs.simulate(scenario, Simulation::run, Progress.NONE)),
                new Runs.Maker("", ""));
        checkStory(report);
        checkRows(report);
        checkStaleReads(report.main().dossier());
    }

    private static void checkStory(Report report) {
        Judged main = report.main();
        report.summary().focus(main).stream()
                .filter(focus -> focus.finding()
                        .subject()
                        .is(Measures.OUTAGE, Measures.AVAILABILITY, Promise.TERMINATION))
                .flatMap(focus -> new Stories(main).claims(focus.finding()).stream())
                .filter(OutageClaim.Outage.class::isInstance)
                .map(OutageClaim.Outage.class::cast)
                .forEach(told -> checkWait(told, main));
    }

    /** A story tells the longest outage. */
    private static void checkWait(OutageClaim.Outage told, Judged main) {
        assertThat(SimTime.toMillis(told.atNanos() - told.fromNanos()))
                .as("the story's outage of %s", told.client())
                .isEqualTo(Findings.number(main, Measures.OUTAGE));
    }

    /** The phases of such faults cannot be foreseen, so all rows count together. */
    private static void checkRows(Report report) {
        Dossier run = report.main().dossier();
        List<Row> rows =
                ResultTables.of(report, List.of(report.main())).requests().rows();
        List<Operation> measured = run.history().operations().stream()
                .filter(one ->
                        one.process() != Operation.BEFORE_ALL && !one.command().locks())
                .filter(run::counts)
                .toList();
        if (rows.isEmpty()
                && (measured.isEmpty()
                        || OfferedLoad.hasShortScript(report.main().setup()))) {
            return;
        }
        assertThat(rows.stream()
                        .mapToLong(
                                row -> row.reads().count() + row.writes().count() + row.pending())
                        .sum())
                .isEqualTo(measured.size());
        assertThat(rows.stream()
                        .flatMap(row -> Stream.of(row.reads(), row.writes()))
                        .mapToLong(one -> Math.round(one.count() * one.answeredPercent() / 100))
                        .sum())
                .isEqualTo(measured.stream().filter(Operation::ok).count());
    }

    private static void checkStaleReads(Dossier run) {
        assertThat(Staleness.of(run))
                .as("stale reads of the first election")
                .noneMatch(one -> one.stale() && run.isWarmUp(one.read()));
    }
}

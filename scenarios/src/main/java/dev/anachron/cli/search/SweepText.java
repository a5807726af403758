package dev.anachron.cli.search;

import dev.anachron.answer.RunTable;
import dev.anachron.answer.SweepAnswer;
import dev.anachron.answer.SweepTable;
import dev.anachron.base.Counts;
import dev.anachron.cli.terminal.FittedTable;
import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.picture.view.sweep.SweepCharts;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.result.SweepFolder;
import dev.anachron.scenario.Legend;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.Tally;
import dev.anachron.sweep.Tally.ExpectationResult;
import dev.anachron.sweep.Tally.Seeds;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the results of a sweep: its answer, its table, the commands for failing runs, and the
 * paths.
 */
final class SweepText {
    private static final int SEEDS_SHOWN = 8;
    private static final int PROBLEMS_AT_MOST = 8;

    private final Terminal terminal;
    private final Layout layout;
    private final Summary summary;
    private final SweepAnswer answer;

    SweepText(Terminal terminal, Summary summary) {
        this.terminal = terminal;
        this.layout = Layout.wrapping(terminal);
        this.summary = summary;
        this.answer = new SweepAnswer(summary);
    }

    void print(String title, Path folder, boolean details) {
        layout.line(terminal.bold(title) + ", seeds " + answer.seeds() + ": "
                + Counts.of(summary.runs(), "run") + ", Anachron "
                + summary.design().version());
        Legend legend = summary.design().legend();
        Stream.of(legend.shared(), legend.changes(), summary.variables().question())
                .filter(text -> !text.isEmpty())
                .forEach(layout::line);
        if (!legend.variants().isEmpty()) {
            layout.line("");
            layout.table(legend.variants().stream()
                    .map(entry -> List.of(terminal.bold(entry.variant()), entry.words()))
                    .toList());
        }
        String story =
                summary.design().story().text().strip().replace("`", "").replaceAll("\\s+", " ");
        Stream.of(
                        Optional.of(story).filter(text -> !text.isEmpty()),
                        answer.facts().map(terminal::bold))
                .flatMap(Optional::stream)
                .forEach(text -> {
                    layout.line("");
                    layout.line(text);
                });
        RunTable table = SweepTable.of(summary, FittedTable.room(terminal, details));
        if (details) {
            FittedTable.print(table, terminal);
        } else {
            FittedTable.printBriefly(table, terminal);
            layout.line("");
        }
        answer.caveats().forEach(caveat -> layout.line(terminal.doubtful(caveat)));
        answer.violations().stream().limit(details ? Long.MAX_VALUE : 1).forEach(this::print);
        printExpectations();
        Predicate<Tally> isControl = summary.controls();
        summary.tallies().stream()
                .filter(tally -> !tally.failed().isEmpty()
                        || (!tally.doubts().isEmpty() && !isControl.test(tally)))
                .limit(PROBLEMS_AT_MOST)
                .forEach(this::printProblems);
        answer.unmet().ifPresent(this::print);
        if (!details) {
            layout.line(terminal.faint("--details shows more."));
        }
        terminal.line("Report: " + folder.resolve(SweepFolder.PAGE));
        Stream.of(SweepCharts.first(summary), SweepCharts.OVERVIEW, SweepCharts.CURVE)
                .map(name -> folder.resolve(SweepFolder.CHARTS).resolve(name + ".png"))
                .filter(Files::exists)
                .findFirst()
                .ifPresent(chart -> terminal.line("Chart: " + chart));
        String tableFile =
                summary.table().rows().isEmpty() ? SweepFolder.TABLE : SweepFolder.COMPARISON;
        terminal.line("Table: " + folder.resolve(tableFile));
    }

    private void print(SweepAnswer.Replay replay) {
        layout.line(replay.introduction());
        terminal.line("  " + replay.command());
    }

    private void printExpectations() {
        List<ExpectationResult> all = summary.tallies().stream()
                .flatMap(tally -> tally.expectations().stream())
                .toList();
        if (all.isEmpty()) {
            return;
        }
        long met = all.stream()
                .filter(result -> result.outcome() == SearchOutcome.MET)
                .count();
        layout.line(met + " of " + all.size() + " expectations of the scenario met."
                + answer.meetingExpectations()
                        .filter(text -> summary.outcome() != SearchOutcome.MET)
                        .map(text -> " " + text)
                        .orElse(""));
        summary.tallies().stream()
                .flatMap(tally -> tally.expectations().stream()
                        .filter(expectation -> expectation.outcome() != SearchOutcome.MET)
                        .map(expectation -> unmet(tally, expectation)))
                .limit(PROBLEMS_AT_MOST)
                .forEach(text -> layout.line("  ", text));
        if (all.size() - met > PROBLEMS_AT_MOST) {
            layout.line("  ", "The report has " + (all.size() - met - PROBLEMS_AT_MOST) + " more.");
        }
    }

    private String unmet(Tally tally, ExpectationResult result) {
        Seeds seeds = result.unmet();
        String first = seeds.first().stream()
                .limit(SEEDS_SHOWN)
                .map(example -> Long.toString(example.seed()))
                .collect(Collectors.joining(" "));
        return answer.name(tally) + ": " + result.expected().text() + ", with "
                + (result.expected().sometimes() ? "some seed" : "every seed") + ": "
                + (result.outcome() == SearchOutcome.NOT_MET
                        ? terminal.bad("NOT MET")
                        : terminal.doubtful(
                                result.undecided().count() == 0 && result.runs() > 0
                                        ? "untested"
                                        : "undecided"))
                + " (met by " + result.met() + " of " + result.runs() + ")"
                + (first.isEmpty()
                        ? ""
                        : ", not with seed " + first + (seeds.count() > SEEDS_SHOWN ? " …" : ""));
    }

    private void printProblems(Tally tally) {
        if (tally.outcome() == SearchOutcome.UNDECIDED) {
            tally.doubts()
                    .forEach(doubt -> printWithExample(
                            tally,
                            terminal.doubtful("undecided") + ": " + doubt.text(),
                            tally.vacuous()));
        }
        tally.failed()
                .forEach((failureKind, seeds) -> printWithExample(
                        tally, terminal.bad(failureKind) + " " + seeds.count(), seeds));
    }

    private void printWithExample(Tally tally, String text, Seeds seeds) {
        layout.line("  ", answer.name(tally) + ": " + text + (seeds.count() > 0 ? "; see" : ""));
        seeds.first().stream().limit(1).forEach(run -> terminal.line("    " + run.replay()));
    }
}

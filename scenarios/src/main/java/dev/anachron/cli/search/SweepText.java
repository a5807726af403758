package dev.anachron.cli.search;

import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.page.SweepView;
import dev.anachron.report.SearchOutcome;
import dev.anachron.result.SweepFolder;
import dev.anachron.sweep.AnswerTable;
import dev.anachron.sweep.Curve;
import dev.anachron.sweep.Remarks;
import dev.anachron.sweep.Summary;
import dev.anachron.sweep.Tally;
import dev.anachron.sweep.Tally.Came;
import dev.anachron.sweep.Tally.Seeds;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the results of a sweep. */
final class SweepText {
    private static final int SEEDS_SHOWN = 8;

    /** The name in the row of a variant that broke nothing. */
    private static final String ANY = "any promise";

    /** The numbers of runs in which a promise broke, and in which it was undecided. */
    private record Frequency(long violated, long undecided) {
        static Frequency of(Tally tally, String promise) {
            Seeds open = tally.undecided().get(promise);
            return new Frequency(tally.violated(promise).count(), open == null ? 0 : open.count());
        }
    }

    private final Terminal terminal;
    private final Summary summary;
    private final int width;

    SweepText(Terminal terminal, Summary summary) {
        this.terminal = terminal;
        this.summary = summary;
        this.width = summary.tallies().stream()
                .mapToInt(tally -> tally.cell().title().length())
                .max()
                .orElse(0);
    }

    void print(Path folder) {
        SweepView page = SweepView.of(summary);
        terminal.out()
                .println(terminal.bold(summary.design().scenario()) + ", seeds " + page.seeds()
                        + ": " + page.runs() + ", Anachron " + page.version());
        if (!page.answer().isEmpty()) {
            terminal.out().println();
            Layout.wrapping(terminal).line(page.answer());
        }
        summary.winners().ifPresent(Layout.wrapping(terminal)::line);
        boolean aboutChance = summary.curves().answer().quantity().isChance();
        List<Curve> asked = summary.curves().asked();
        if (!aboutChance || summary.topic().planned()) {
            table(AnswerTable.of(asked.get(0), 1));
        }
        if (asked.size() > 1) {
            table(AnswerTable.ofMeans(asked.subList(1, asked.size())));
        }
        if (!summary.topic().planned()
                && (aboutChance
                        || (summary.topic().factors().isEmpty()
                                && !page.promises().isEmpty()))) {
            table(
                    List.of("variant", "runs (95 % interval)", "broke"),
                    summary.tallies().stream().flatMap(tally -> rows(tally).stream()));
        }
        if (!page.expectations().isEmpty()) {
            expectations();
        }
        failures();
        summary.idle()
                .forEach((cell, other) -> terminal.out()
                        .println("  " + terminal.doubtful(cell) + " ran the very same as " + other
                                + ": the value has no effect, or the variant sets its own"));
        terminal.out().println();
        terminal.result(folder, true);
        if (Files.isDirectory(folder.resolve(SweepFolder.CHARTS))) {
            terminal.out().println("Charts: " + folder.resolve(SweepFolder.CHARTS));
        }
    }

    private void table(AnswerTable table) {
        table(table.headings(), table.rows().stream().map(AnswerTable.Row::fields));
    }

    private void table(List<String> headings, Stream<List<String>> rows) {
        terminal.out().println();
        Layout.wrapping(terminal)
                .table(Stream.concat(
                                Stream.of(headings.stream().map(terminal::faint).toList()), rows)
                        .toList());
    }

    /** A row for each frequency with which promises broke, the greatest first. */
    private List<List<String>> rows(Tally tally) {
        Set<String> promises = new TreeSet<>(tally.violated().keySet());
        promises.addAll(tally.undecided().keySet());
        Map<Frequency, List<String>> alike = promises.stream()
                .sorted(Comparator.comparingLong(
                        promise -> -tally.violated(promise).count()))
                .collect(Collectors.groupingBy(
                        promise -> Frequency.of(tally, promise),
                        LinkedHashMap::new,
                        Collectors.toList()));
        String title = terminal.bold(tally.cell().title());
        if (alike.isEmpty()) {
            return List.of(List.of(title, SweepView.said(tally, ANY), ANY));
        }
        List<List<String>> rows = new ArrayList<>();
        for (List<String> same : alike.values()) {
            rows.add(List.of(
                    rows.isEmpty() ? title : "",
                    SweepView.said(tally, same.get(0)),
                    folded(same, tally)));
        }
        return rows;
    }

    /**
     * The names of promises that broke equally often. One that implies another of them broke in the same runs, so it is
     * only counted, unless the scenario names it.
     */
    private static String folded(List<String> promises, Tally tally) {
        Set<String> expected = tally.cell().expectations().stream()
                .map(one -> one.written().subject())
                .collect(Collectors.toSet());
        List<String> named = promises.stream()
                .filter(one -> expected.contains(one)
                        || promises.stream().noneMatch(other -> Remarks.implies(one, other)))
                .toList();
        int more = promises.size() - named.size();
        return String.join(", ", named) + (more == 0 ? "" : " and " + more + " stronger");
    }

    private String padded(Tally tally) {
        return Layout.padded(tally.cell().title(), width);
    }

    private void expectations() {
        List<Came> all = summary.tallies().stream()
                .flatMap(tally -> tally.expectations().stream())
                .toList();
        long met =
                all.stream().filter(came -> came.outcome() == SearchOutcome.MET).count();
        terminal.out().println();
        terminal.out()
                .println(terminal.bold("expected") + ": " + met + " of " + all.size()
                        + " expectations met");
        for (Tally tally : summary.tallies()) {
            tally.expectations().stream()
                    .filter(came -> came.outcome() != SearchOutcome.MET)
                    .forEach(came -> expectation(tally, came));
        }
    }

    private void expectation(Tally tally, Came came) {
        String sense = came.expected().sometimes() ? "some seed" : "every seed";
        String sign = came.outcome() == SearchOutcome.NOT_MET
                ? terminal.bad("NOT MET")
                : terminal.doubtful("undecided");
        terminal.out()
                .println("  " + padded(tally) + "  " + came.expected().text() + ", with " + sense
                        + ": " + sign + " (met by " + came.met() + " of " + came.runs() + ")");
        if (came.unmet().count() > 0) {
            otherwise(came.unmet());
        }
    }

    private void otherwise(Seeds seeds) {
        String first = seeds.first().stream()
                .limit(SEEDS_SHOWN)
                .map(example -> Long.toString(example.seed()))
                .collect(Collectors.joining(" "));
        terminal.out()
                .println("  " + " ".repeat(width) + "    not with seed " + first
                        + (seeds.count() > SEEDS_SHOWN ? " …" : "") + "; see "
                        + seeds.first().get(0).replay());
    }

    private void failures() {
        for (Tally tally : summary.tallies()) {
            if (tally.outcome() == SearchOutcome.UNDECIDED && !summary.isControl(tally)) {
                tally.doubts()
                        .forEach(doubt -> terminal.out()
                                .println("  " + padded(tally) + "  "
                                        + terminal.doubtful("undecided") + ": " + doubt.text()
                                        + tally.vacuous().first().stream()
                                                .findFirst()
                                                .map(run -> "; see " + run.replay())
                                                .orElse("")));
            }
            tally.failed()
                    .forEach((how, seeds) -> terminal.out()
                            .println("  " + padded(tally) + "  " + terminal.bad(how) + " "
                                    + seeds.count() + ": "
                                    + seeds.first().get(0).replay()));
        }
    }
}

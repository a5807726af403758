package dev.anachron.cli.maelstrom;

import dev.anachron.base.ControlCharacters;
import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.Verdict;
import dev.anachron.check.measure.StableLatency;
import dev.anachron.cli.run.Transcript;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.history.History;
import dev.anachron.history.Outcome;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.content.Report;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.report.story.Stories;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.run.Judgement;
import dev.anachron.run.Shell;
import dev.anachron.subject.Subject;
import dev.anachron.trace.LogLine;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Prints the figures of a test under Maelstrom's names, and the verdicts on the promises of its
 * workload.
 */
final class MaelstromText {
    private final Terminal terminal;
    private final Judged judged;
    private final RunSummary summary;
    private final Layout layout;
    private final List<Finding> promised;

    MaelstromText(Terminal terminal, Judged judged, RunSummary summary) {
        this.summary = summary;
        this.terminal = terminal;
        this.judged = judged;
        this.layout = Layout.wrapping(terminal);
        List<Subject> expected = judged.expectations().stream()
                .map(met -> met.expectation().subject())
                .toList();
        this.promised = judged.findings().stream()
                .filter(finding -> expected.contains(finding.subject()))
                .toList();
    }

    /** A program's line for the terminal. Stack traces are indented with tabs. */
    static String printable(String line) {
        return ControlCharacters.escaped(line.replace("\t", "    "));
    }

    static void printLog(Terminal terminal, List<LogLine> log, List<String> levels) {
        log.stream()
                .filter(line -> levels.contains(line.level()))
                .forEach(line -> terminal.line(SimTime.text(line.atNanos()) + " " + line.node()
                        + " " + line.level() + " " + printable(line.text())));
    }

    void print() {
        History history = judged.run().history();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                "operations",
                Digits.grouped(history.count(Outcome.OK)) + " ok, "
                        + Digits.grouped(history.count(Outcome.FAIL)) + " failed, "
                        + Digits.grouped(history.count(Outcome.INFO)) + " unknown"));
        rows.add(List.of(Measures.AVAILABILITY.label(), number(Measures.OK_FRACTION)));
        rows.add(List.of("msgs-per-op", number(Measures.SERVER_MESSAGES) + " between servers"));
        if (!Double.isNaN(measure(StableLatency.ALL.getLast()))) {
            rows.add(List.of(
                    "stable-latencies",
                    StableLatency.ALL.stream()
                            .map(latency -> Digits.text(latency.percent() / 100.0, 2) + ": "
                                    + number(latency) + " ms")
                            .collect(Collectors.joining(", "))));
        }
        layout.line("");
        layout.table(rows);
        layout.line("");
        Transcript parts = new Transcript(terminal, layout);
        // Without messages between servers, no partition can have an effect.
        if (measure(Measures.SERVER_MESSAGES) > 0) {
            parts.remarks(judged, summary);
        }
        parts.unmet(judged);
        for (Finding finding : promised) {
            layout.line("  ", finding.subject().key() + ": " + finding.verdict().reason());
            if (new Stories(judged).explains(finding)) {
                parts.story(judged, finding, false);
            }
        }
        new Stories(judged)
                .unanswered().stream()
                        .limit(1)
                        .forEach(finding -> parts.story(judged, finding, false));
        terminal.out().flush();
    }

    /** Prints where the result is, and the answer; returns the exit code. */
    int conclude(Report report, Path folder, boolean hasPage) {
        layout.line("");
        terminal.result(folder, hasPage);
        if (Judgement.outcome(report) == SearchOutcome.NOT_MET) {
            terminal.line(howToShrink(folder));
            layout.line(terminal.bad("Invalid."));
            return Exit.NOT_MET;
        }
        boolean tested = !judged.operations().isEmpty()
                && promised.stream().map(Finding::verdict).allMatch(Verdict::tested);
        // As in Maelstrom, a program whose nodes need no messages withstands a partition.
        if (judged.refuted() || !tested) {
            layout.line(terminal.doubtful(
                    tested ? "Undecided." : "Undecided: nothing put the promise to the test."));
            return Exit.UNDECIDED;
        }
        layout.line(terminal.good("Valid."));
        return Exit.OK;
    }

    static String howToShrink(Path result) {
        return "The smallest such run: " + Shell.onResult("shrink", result);
    }

    private String number(Measure measure) {
        return Judgement.number(measure(measure), "");
    }

    private double measure(Measure measure) {
        return Findings.number(judged, measure);
    }
}

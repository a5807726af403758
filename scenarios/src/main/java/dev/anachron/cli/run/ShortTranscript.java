package dev.anachron.cli.run;

import dev.anachron.check.Verdict.Status;
import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.page.Distinction;
import dev.anachron.page.Reply;
import dev.anachron.page.ReportSummary;
import dev.anachron.page.ReportSummary.Story;
import dev.anachron.page.VariantHeadline;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.LoadNotices;
import dev.anachron.report.Report;
import dev.anachron.report.Steps;
import dev.anachron.scenario.Expectation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prints the story of the main variant, all surprises, a row for each variant, and the answer. */
final class ShortTranscript {
    private final Terminal terminal;
    private final Report report;
    private final ReportSummary summary;
    private final Layout layout;
    private final Transcript parts;

    /** The advice on skipped requests is the same for all variants, so it is printed once. */
    private boolean skipsPrinted;

    ShortTranscript(Terminal terminal, Report report) {
        this.terminal = terminal;
        this.report = report;
        this.summary = new ReportSummary(report);
        this.layout = Layout.wrapping(terminal);
        this.parts = new Transcript(terminal, layout);
    }

    /** Prints everything except the answer. */
    void print() {
        String main = report.main().variant().name();
        report.variants()
                .forEach(judged -> variant(judged, judged.variant().name().equals(main)));
        printTable();
        layout.line(parts.conclusion(report) + " "
                + terminal.faint("--details shows all verdicts and stories."));
        if (report.variants().stream()
                .flatMap(one -> one.expectations().stream())
                .anyMatch(one -> one.refuted()
                        && one.expectation().demand() instanceof Expectation.Violated)) {
            layout.line("For the usual reasons, see 'My violation did not happen' in the manual.");
        }
    }

    /** Prints the same, with all verdicts and stories of all variants. */
    void printDetails() {
        Transcript all = new Transcript(terminal, Layout.unlimited(terminal));
        report.variants().forEach(judged -> all.variant(judged, summary.story(judged)));
        printTable();
        layout.line(parts.conclusion(report));
    }

    private void printTable() {
        layout.line("");
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                terminal.faint("variant"),
                terminal.faint("result"),
                terminal.faint("main violation")));
        report.variants().forEach(judged -> rows.add(row(judged)));
        layout.table(rows);
        layout.line("");
        LoadNotices.identical(report).forEach(notice -> layout.line(terminal.doubtful(notice)));
        summary.deadlines().forEach(layout::line);
        LoadNotices.window(report.main())
                .ifPresent(time -> layout.line(
                        "Measured " + time + "; promises are judged on the whole run."));
    }

    void printAnswer() {
        Reply answer = summary.answer();
        layout.line("");
        layout.line(terminal.bold(answer.text().replace('\n', ' ')));
    }

    /** A variant with an unmet expectation tells all its stories, since any of them may hold the reason. */
    private void variant(Judged judged, boolean main) {
        boolean met = !judged.refuted();
        Optional<Story> story = main && met ? summary.story(judged) : Optional.empty();
        boolean steps = main && met && story.isEmpty() && !Steps.of(judged).isEmpty();
        List<Transcript.Field> remarks = parts.remarks(judged).stream()
                .filter(one -> !(skipsPrinted && one.name().equals(LoadNotices.SKIPPED)))
                .toList();
        skipsPrinted |= remarks.stream().anyMatch(one -> one.name().equals(LoadNotices.SKIPPED));
        if (met && story.isEmpty() && !steps && remarks.isEmpty()) {
            return;
        }
        layout.line("");
        layout.line(heading(judged));
        parts.unmet(judged);
        remarks.forEach(parts::field);
        story.ifPresent(one -> parts.story(judged, one));
        if (steps) {
            parts.stepByStep(judged);
        } else if (!met) {
            parts.reasons(judged);
        }
    }

    /** The name of a variant with its story, or else with its changes. */
    private String heading(Judged judged) {
        String story = judged.variant().story().strip().replace('\n', ' ');
        String about = story.isEmpty() ? Distinction.of(judged, report).text() : story;
        return terminal.bold(judged.variant().name()) + (about.isEmpty() ? "" : ": " + about);
    }

    private List<String> row(Judged judged) {
        VariantHeadline headline = summary.headline(judged);
        String result = headline.wrong()
                ? terminal.bad(headline.text())
                : headline.good() ? terminal.good(headline.text()) : headline.text();
        return List.of(terminal.bold(judged.variant().name()), result, violated(judged));
    }

    /** The main violation. Without any, the number of undecided promises. */
    private String violated(Judged judged) {
        List<String> broken = Findings.names(judged.findings(), Status.INVALID);
        if (broken.isEmpty()) {
            int open = Findings.names(judged.findings(), Status.UNKNOWN).size();
            return open == 0 ? "none" : terminal.doubtful(open + " undecided");
        }
        return report.summary().variant(judged).violations().stream()
                .map(Finding::checker)
                .filter(broken::contains)
                .findFirst()
                .orElse(broken.get(0));
    }
}

package dev.anachron.cli.run;

import dev.anachron.answer.RunTable;
import dev.anachron.answer.ShortStory;
import dev.anachron.cli.terminal.FittedTable;
import dev.anachron.cli.terminal.Layout;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.script.Steps;
import dev.anachron.run.VariantDescription;
import dev.anachron.scenario.Expectation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints a result on one screen: the variants, a short story, what was not as expected, one table,
 * and the answer.
 */
public final class ShortTranscript {
    private final Terminal terminal;
    private final Report report;
    private final Layout layout;
    private final Transcript transcript;

    public ShortTranscript(Terminal terminal, Report report) {
        this.terminal = terminal;
        this.report = report;
        this.layout = Layout.wrapping(terminal);
        this.transcript = new Transcript(terminal, layout);
    }

    public void print() {
        Judged main = report.main();
        Optional<ShortStory> story =
                report.summary().focus(main).map(focus -> ShortStory.of(main, focus));
        boolean hasStory = story.isPresent() || Steps.captioned(main);
        // The heading of a story has room for two variants.
        boolean inHeading = hasStory && report.variants().size() == 2;
        if (report.variants().size() > 1 && !inHeading) {
            layout.line("");
            layout.table(VariantDescription.ofAll(report.scenario().variants(), this::fits).stream()
                    .map(entry -> List.of(terminal.bold(entry.variant()), entry.words()))
                    .toList());
        }
        List<Judged> withRemarks = report.variants().stream()
                .filter(variant -> !(hasStory && isMain(variant)) && hasRemarks(variant))
                .toList();
        if (hasStory || !withRemarks.isEmpty()) {
            layout.line("");
        }
        if (hasStory) {
            printRemarks(main, inHeading ? bothVariants(main) : "");
            story.ifPresentOrElse(
                    shortStory -> transcript.story(main, shortStory),
                    () -> transcript.fewSteps(main));
        }
        withRemarks.forEach(judged -> printRemarks(judged, ""));
        FittedTable.printBriefly(RunTable.of(report, FittedTable.room(terminal, false)), terminal);
        new ClosingAnswer(terminal, report).print(() -> {});
        layout.line("");
        SimilarScenarios.hint(report, false).ifPresent(terminal::line);
        layout.line(transcript.conclusion(report).map(text -> text + " ").orElse("")
                + terminal.faint("--details shows more."));
        // No hint after --set: a user who changes a setting is usually trying to prevent the
        // violation.
        if (report.sets().isEmpty()
                && report.variants().stream()
                        .flatMap(variant -> variant.expectations().stream())
                        .anyMatch(met -> met.refuted()
                                && met.expectation().demand() instanceof Expectation.Violated)) {
            layout.line("For the usual reasons, see 'My violation did not happen' in the manual.");
        }
    }

    private boolean isMain(Judged judged) {
        return judged.variant().name().equals(report.main().variant().name());
    }

    private String bothVariants(Judged main) {
        Judged other = report.variants().get(isMain(report.variants().getFirst()) ? 1 : 0);
        String both = Stream.of(
                        description(main),
                        description(other).isEmpty()
                                ? ""
                                : "‘" + name(other) + "’ has " + description(other))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("; "));
        return both.isEmpty() ? "" : " (" + both + ")";
    }

    private String description(Judged judged) {
        return VariantDescription.of(judged.variant(), report.scenario().variants(), this::fits);
    }

    private boolean fits(String description) {
        return layout.fits(description, 1);
    }

    private String name(Judged judged) {
        return terminal.bold(judged.variant().name());
    }

    private boolean hasRemarks(Judged judged) {
        return judged.refuted()
                || report.summary()
                        .warnings(judged)
                        .anyMatch(warning -> !warning.kind().label().isEmpty())
                || judged.blame() != null
                || judged.odds().known();
    }

    private void printRemarks(Judged judged, String description) {
        if (report.variants().size() > 1) {
            layout.line("In ‘" + name(judged) + "’" + description + ":");
        }
        transcript.unmet(judged);
        transcript.remarks(judged, report.summary());
        transcript.undecided(judged);
    }
}

package dev.anachron.cli.run;

import dev.anachron.answer.Answer;
import dev.anachron.base.CommandWords;
import dev.anachron.base.Counts;
import dev.anachron.picture.view.chart.visibility.VisibilityComparison;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.contrast.Rivals;
import dev.anachron.scenario.AimedSlide;
import dev.anachron.scenario.Told;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the lines in which {@code run} names the main pictures of a result, and collects the user's
 * own texts in them, to check for missing letters.
 */
final class ChartPaths {
    private static final int COMMANDS_AT_MOST = 200;

    private ChartPaths() {}

    static List<String> lines(Report report, Path folder) {
        // The pair is called "failure and cure" only if it is one: an author's slide may compare
        // any two variants, and a shorter outage may have its price.
        Told told = report.scenario().told();
        boolean isCure = told.slides().stream()
                .filter(slide -> slide.hasTwoDiagrams()
                        && slide.variants().stream().noneMatch(told.changed()::contains))
                .findFirst()
                .map(authored -> Rivals.ofViolation(report)
                        .anyMatch(two -> authored.variants()
                                .equals(List.of(
                                        name(report, two.failure()), name(report, two.cure())))))
                .orElseGet(() -> Rivals.ofCost(report).noneMatch(Rivals::haveSameFaults));
        String pairLabel = isCure ? "Failure and cure: " : "Two variants: ";
        return Stream.of(
                        line("Curve: ", VisibilityComparison.NAME, folder),
                        line("Overview: ", "overview", folder),
                        line("Slide: ", "why", folder),
                        line(pairLabel, "side-by-side", folder))
                .flatMap(some -> some)
                .toList();
    }

    /** {@code (3 pictures in charts/)} after a space; empty if there are none. */
    static String count(Path folder) throws IOException {
        Path charts = folder.resolve("charts");
        try (Stream<Path> files = Files.isDirectory(charts) ? Files.list(charts) : Stream.empty()) {
            long count = files.filter(file -> file.toString().endsWith(".png")).count();
            return count == 0 ? "" : " (" + Counts.of(count, "picture") + " in charts/)";
        }
    }

    /** In a slide, the scenario as written has an empty name. */
    private static String name(Report report, Judged judged) {
        String name = judged.variant().name();
        return name.equals(report.variants().getFirst().variant().name()) ? "" : name;
    }

    /** The line for the table of steps, which is in the folder of the main variant. */
    static Stream<String> steps(Report report, Path folder) {
        Path mainFolder = report.variants().size() > 1
                ? folder.resolve(report.main().variant().name())
                : folder;
        return line("Steps: ", "steps", mainFolder);
    }

    /**
     * The texts of the user that these pictures may show: question, slide titles, answer and
     * commands.
     */
    static String textOfUser(Report report) {
        return report.scenario().question()
                + report.scenario().told().slides().stream()
                        .map(AimedSlide::title)
                        .collect(Collectors.joining())
                + (report.scenario().told().answer().isEmpty()
                        ? ""
                        : Answer.of(report).text())
                + report.main().run().history().operations().stream()
                        .limit(COMMANDS_AT_MOST)
                        .map(operation -> CommandWords.of(operation.command()))
                        .collect(Collectors.joining());
    }

    private static Stream<String> line(String label, String chart, Path folder) {
        return Stream.of(folder.resolve("charts").resolve(chart + ".png"))
                .filter(Files::exists)
                .map(file -> label + file);
    }
}

package dev.anachron.cli.run;

import dev.anachron.base.SimTime;
import dev.anachron.cli.terminal.Terminal;
import dev.anachron.page.DiagramSlide;
import dev.anachron.page.MessageSlides;
import dev.anachron.page.PartNames;
import dev.anachron.picture.view.messages.DiagramWords;
import dev.anachron.report.Judged;
import dev.anachron.report.content.Report;
import dev.anachron.report.messages.Cause;
import dev.anachron.report.messages.CauseNames;
import dev.anachron.report.messages.DiagramChoice;
import dev.anachron.report.messages.MessageDiagram;
import dev.anachron.report.messages.SlideContent;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Prints the lines of {@code run} about slides: the files of each slide in {@code slides:}, the
 * requests and elections that its arrows show, and a note if a diagram is crowded. It also words
 * the automatic diagram as a {@code slides:} entry to copy.
 */
final class SlideLines {
    private SlideLines() {}

    /**
     * Prints each slide's files and arrows. Notices go to the error stream, so that they also
     * appear beside JSON.
     */
    static void print(Report report, Path folder, Terminal terminal, boolean json) {
        for (SlideContent slide : SlideContent.of(report)) {
            List<String> files = Stream.of(".png", ".svg", ".mmd")
                    .map(ending -> folder.resolve("charts").resolve(slide.file() + ending))
                    .filter(Files::exists)
                    .map(Path::toString)
                    .toList();
            if (!json && slide.drawn() && !files.isEmpty()) {
                terminal.line(slide.title() + ": " + String.join(", ", files));
                slide.found().forEach(found -> terminal.line("  " + line(slide, found)));
                remarks(slide, folder).forEach(line -> terminal.line("  " + line));
                terminal.out().flush();
            }
            String start = "Note: " + slide.file() + (slide.drawn() ? ": " : " was not drawn: ");
            slide.notices().forEach(notice -> terminal.remark(start + notice));
        }
    }

    static void tellCrowded(Report report, Path folder, Terminal terminal) {
        crowded(report, SlideContent.of(report), folder)
                .ifPresent(name -> terminal.remark(
                        "Note: " + name + ".png is crowded. Choose its requests with 'slides:'."));
    }

    /**
     * The first automatic diagram that was written, is crowded, and has no slide of the author in
     * its place.
     */
    private static Optional<String> crowded(
            Report report, List<SlideContent> authored, Path folder) {
        Judged main = report.main();
        Path mainFolder =
                report.variants().size() > 1 ? folder.resolve(main.variant().name()) : folder;
        if (Files.exists(folder.resolve("charts").resolve(MessageSlides.SIDE_BY_SIDE + ".png"))
                && authored.stream().noneMatch(SlideContent::isValidPair)
                && MessageSlides.isPairCrowded(report)) {
            return Optional.of(MessageSlides.SIDE_BY_SIDE);
        }
        return Optional.of(MessageSlides.MESSAGES)
                .filter(name -> authored.isEmpty()
                        && Files.exists(mainFolder.resolve("charts").resolve(name + ".png"))
                        && MessageDiagram.of(main, report.summary()).isCrowded());
    }

    /**
     * Lines that name the files to show before and after a slide, and the footnotes that a bare
     * picture lacks.
     */
    private static List<String> remarks(SlideContent slide, Path folder) {
        List<String> lines = new ArrayList<>();
        IntStream.iterate(1, index -> index + 1)
                .mapToObj(index -> PartNames.of(slide.file(), index) + ".png")
                .takeWhile(file -> Files.exists(folder.resolve("charts").resolve(file)))
                .reduce((files, next) -> files + ", " + next)
                .ifPresent(files -> lines.add("Show after it: " + files));
        IntStream.rangeClosed(1, slide.steps().size())
                .mapToObj(number -> SlideContent.step(slide.file(), number))
                .flatMap(step -> Stream.of(step + ".png", step + ".svg"))
                .filter(file -> Files.exists(folder.resolve("charts").resolve(file)))
                .reduce((files, next) -> files + ", " + next)
                .ifPresent(files -> lines.add("Show before it: " + files));
        if (slide.bare() && !slide.diagrams().isEmpty()) {
            lines.addAll(DiagramSlide.footnotes(slide.diagrams()));
        }
        return lines;
    }

    private static String line(SlideContent slide, SlideContent.Found found) {
        MessageDiagram diagram = slide.diagrams().get(found.diagram());
        DiagramWords words = new DiagramWords(diagram, List.of(diagram));
        String what = found.cause() instanceof Cause.OfRequest ofRequest
                ? ofRequest.request().client().owner() + " "
                        + words.of(ofRequest.request()).get(1) + ","
                : "the election";
        return found.name() + ": " + what + " at "
                + SimTime.moment(found.cause().fromNanos());
    }

    /**
     * The {@code slides:} entry that draws the same arrows as the automatic diagram; empty if that
     * shows no request and no election.
     */
    static Optional<String> automatic(Report report) {
        Judged main = report.main();
        List<String> names = DiagramChoice.of(main, report.summary()).stream()
                .filter(cause ->
                        cause instanceof Cause.OfRequest || cause instanceof Cause.OfElection)
                .map(cause -> CauseNames.of(main, cause).text())
                .toList();
        String variant = main.variant().name();
        boolean named = report.variants().size() > 1 || !variant.equals("base");
        return Optional.of("slides: [{ arrows: [" + String.join(", ", names) + "]"
                        + (named ? ", variants: [" + variant + "]" : "") + " }]")
                .filter(line -> !names.isEmpty());
    }
}

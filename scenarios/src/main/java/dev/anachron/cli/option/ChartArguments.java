package dev.anachron.cli.option;

import dev.anachron.cli.terminal.Terminal;
import dev.anachron.picture.render.Pictures;
import dev.anachron.result.Rendering;
import dev.anachron.text.Nearest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * The options for pages, and for charts as separate files. Checks the names of charts, and prints a
 * note if a chart or some letters were not drawn.
 */
public final class ChartArguments {
    private static final String ALL = "all";
    private static final String NONE = "none";

    @Option(
            names = "--charts",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Which charts become files: all, none, or names such as"
                            + " throughput,messages. By default overview, why, side-by-side, slides, latency,"
                            + " staleness, t-visibility and steps. The page can save each of its charts, too.")
    List<String> charts = new ArrayList<>();

    @Option(names = "--svg", description = "Write the charts and the timelines as SVG, too.")
    boolean svg;

    @Option(
            names = "--lesson",
            description = "The page opens as a lesson: it stops before decisive moments, and asks.")
    public boolean lesson;

    @Spec(Spec.Target.MIXEE)
    CommandSpec spec;

    /** Whether any option for chart files was given. */
    public boolean given() {
        return svg || !charts.isEmpty();
    }

    public Rendering rendering() {
        charts.forEach(this::checkName);
        List<String> chosen = charts.isEmpty()
                ? Rendering.USUAL.charts()
                : Rendering.withComparisons(charts.contains(ALL) ? Rendering.names() : charts);
        return new Rendering(true, chosen, svg, lesson);
    }

    /** Says why a chart that was asked for by name is not in a result. */
    public void tellMissing(Path folder, List<String> variants, Terminal terminal) {
        for (String name : charts) {
            boolean written = Stream.concat(Stream.of(""), variants.stream())
                    .map(variant -> folder.resolve(variant).resolve("charts"))
                    .anyMatch(place -> Rendering.files(name).stream()
                            .anyMatch(file -> Files.exists(place.resolve(file + ".png"))
                                    || Files.exists(place.resolve(file + ".svg"))));
            if (!written && !List.of(ALL, NONE).contains(name)) {
                terminal.remark("Note: the chart '" + name + "' was not drawn: it needs "
                        + Rendering.needs(name) + ".");
            }
        }
    }

    /** Says so if the pictures in the folder cannot show this text of the user. */
    public void tellMissingLetters(Path folder, String text, Terminal terminal) {
        if (!svg && Files.isDirectory(folder.resolve("charts"))) {
            Pictures.missingLetters(text)
                    .ifPresent(notice ->
                            terminal.remark(notice + " --svg writes files that have them."));
        }
    }

    private void checkName(String name) {
        List<String> names = new ArrayList<>(Rendering.names());
        names.add(ALL);
        names.add(NONE);
        if (!names.contains(name)) {
            throw refused("there is no chart '" + name + "'" + Nearest.expectation(name, names));
        }
        if (name.equals(NONE) && charts.size() > 1) {
            throw refused("--charts none stands alone");
        }
        if (name.equals(Rendering.TIMELINE) && charts.size() == 1 && !svg) {
            throw refused("a timeline is a file as SVG only: add --svg");
        }
    }

    private ParameterException refused(String why) {
        return new ParameterException(spec.commandLine(), why);
    }
}

package dev.anachron.pictures;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.comparison.ResultTables;
import dev.anachron.docs.GalleryTest;
import dev.anachron.engine.Simulation;
import dev.anachron.library.Library;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Text;
import dev.anachron.picture.view.comparison.DotPlot;
import dev.anachron.report.content.Report;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.shown.DiagramsAreTrueTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What must hold of every picture of the catalogue. A sample has all scenarios of the gallery.
 * {@code -Danachron.only=chaos,pbs} chooses some.
 */
@Tag("long")
class AllPicturesTest {
    /** Each says what is wrong with a picture. */
    private static final List<Function<Picture, List<String>>> CHECKS =
            List.of(HeadingChecks::check, LaneChecks::of, DecidingFacts::missing, Overprints::in);

    private static final List<String> SAMPLE = Sample.of(new Library().names());

    static List<String> names() throws IOException {
        Stream<String> gallery = GalleryTest.entries().stream()
                .filter(entry -> entry.command().getFirst().equals("run"))
                .map(GalleryTest.Entry::scenario);
        // The gallery draws these two lessons from scripted examples.
        Stream<String> flagships = Stream.of("dethroned-leader", "monotonic-reads");
        return Sample.namedOr(Stream.of(gallery, flagships, SAMPLE.stream())
                .flatMap(names -> names)
                .distinct()
                .toList());
    }

    @ParameterizedTest
    @MethodSource("names")
    void everyPictureCanBeShown(String name) throws Exception {
        Report report = report(name);
        List<String> wrong = new ArrayList<>();
        List<Picture> pictures = Picture.of(report);
        for (Picture picture : pictures) {
            CHECKS.forEach(check ->
                    check.apply(picture).forEach(what -> wrong.add(picture.name() + ": " + what)));
        }
        DotPlot.of(ResultTables.of(report), report.title(), name)
                .forEach(plot -> wrong.addAll(unreadable(plot)));
        wrong.addAll(ChartChecks.of(report));
        wrong.addAll(MisplacedLabels.beyondTheTable(name, pictures, inGallery(name, report)));
        assertThat(String.join("\n", wrong)).as(name).isEmpty();
        if (SAMPLE.contains(name)) {
            DiagramsAreTrueTest.check(name, report);
        }
    }

    /** The texts of a dot plot that are left out, cut, or printed over another. */
    private static List<String> unreadable(Drawing plot) {
        List<String> wrong = new ArrayList<>(plot.omitted());
        List<Box> taken = new ArrayList<>();
        for (Text text : plot.texts()) {
            Box box = text.box();
            if (text.words().contains("…")
                    || box.right() > plot.width()
                    || taken.stream().anyMatch(box::overlaps)) {
                wrong.add("dot plot: " + text.words());
            }
            taken.add(box);
        }
        return wrong;
    }

    private static List<String> inGallery(String name, Report report) throws IOException {
        return GalleryTest.entries().stream()
                .filter(entry -> entry.scenario().equals(name))
                .map(entry -> entry.chart().replace(".svg", ""))
                .map(chart -> chart.equals("why") ? report.main().variant().name() + "/why" : chart)
                .toList();
    }

    private static Report report(String name) throws Exception {
        Source source = name.endsWith(".yaml")
                ? new Source(name, Files.readString(Path.of("../docs/examples").resolve(name)))
                : new Library().find(name);
        return Runs.shown(Runs.report(
                ScenarioLoader.load(source, Overrides.NONE).scenario(),
                Simulation::run,
                Progress.NONE,
                judged -> judged,
                new Runs.Maker("", "")));
    }
}

package dev.anachron.result;

import dev.anachron.page.FirstPicture;
import dev.anachron.page.PageView;
import dev.anachron.page.ReportPage;
import dev.anachron.page.Slides;
import dev.anachron.page.TimelineFile;
import dev.anachron.page.VariantView;
import dev.anachron.page.VariantView.Picture;
import dev.anachron.page.VariantView.Timeline;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.render.ContactSheet;
import dev.anachron.picture.render.LazyPng;
import dev.anachron.picture.render.Pictures;
import dev.anachron.picture.render.Svg;
import dev.anachron.picture.view.PictureKind;
import dev.anachron.picture.view.Slide;
import dev.anachron.picture.view.chart.OverviewChart;
import dev.anachron.report.messages.SlideContent;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Renders a page's data: the page itself, and its pictures as separate files. */
public final class RenderedFiles {
    private static final String SHEET = "contact-sheet";
    private static final String TIMELINE_CLOSE = Rendering.TIMELINE + "-close";

    private final Rendering rendering;
    /** The content of each file, which is drawn while it is written. */
    private final SortedMap<String, Content> files = new TreeMap<>();

    private final ContactSheet sheet = new ContactSheet();

    private RenderedFiles(Rendering rendering) {
        this.rendering = rendering;
    }

    /**
     * The files by their paths within the folder of a result. The same data gives the same content.
     *
     * @param request the data with which the page runs the scenario itself, as JSON; empty if it
     *     cannot
     */
    public static SortedMap<String, Content> of(
            PageView page, String request, Rendering rendering) {
        SortedMap<String, Content> files = pictures(page, rendering);
        files.put(ResultFiles.PAGE, html(page, request, rendering.lesson()));
        return files;
    }

    /** The page. A lesson asks for a prediction before it shows the result. */
    public static Content html(PageView page, String request, boolean lesson) {
        return Content.later(() -> Content.of(ReportPage.bytes(page, request, lesson)));
    }

    /** Renders the pictures without the page. */
    private static SortedMap<String, Content> pictures(PageView page, Rendering rendering) {
        RenderedFiles rendered = new RenderedFiles(rendering);
        // Pictures of all variants come first.
        String scenario = page.imprint().source();
        Map<String, Supplier<Drawing>> common = new LinkedHashMap<>();
        if (!page.overview().columns().isEmpty()) {
            common.put(OverviewChart.NAME, () -> page.overview().drawing(scenario));
        }
        page.namedPlots().forEach((name, plot) -> common.put(name, () -> plot));
        if (FirstPicture.isIn(page)) {
            common.put(Rendering.WHY, () -> FirstPicture.slide(page).drawing());
        }
        // One slide may be written under two names, and is painted only once.
        Map<Slide, Supplier<Drawing>> slides = new LinkedHashMap<>();
        page.slides()
                .of("")
                .forEach(named -> common.put(
                        named.name(),
                        slides.computeIfAbsent(named.slide(), ofVariant -> ofVariant::drawing)));
        common.putAll(drawings(page.pictures(), scenario));
        rendered.add("", common);
        boolean hasSeveralVariants = page.variants().size() > 1;
        for (VariantView variant : page.variants()) {
            String folder = hasSeveralVariants ? variant.row().name() + "/" : "";
            Map<String, Supplier<Drawing>> ofVariant = drawings(variant.charts(), scenario);
            if (variant.steps().kind() == PictureKind.STEPS) {
                ofVariant.put(
                        Rendering.STEPS, () -> FirstPicture.steps(page, variant).drawing());
            }
            page.slides()
                    .of(variant.row().name())
                    .forEach(named -> ofVariant.put(named.name(), named.slide()::drawing));
            rendered.add(folder, ofVariant);
            rendered.add(folder, variant.timeline());
        }
        page.slides().aimed().forEach(rendered::addMermaid);
        rendered.addSheet();
        return rendered.files;
    }

    /** The paths of all pictures that a result can have, even if they are not selected. */
    static List<String> picturePaths(StoredResult result) {
        List<String> folders = new ArrayList<>(List.of(""));
        if (result.variants().size() > 1) {
            result.variants().forEach(variant -> folders.add(variant.name() + "/"));
        }
        List<String> names = new ArrayList<>(Rendering.names());
        names.add(TIMELINE_CLOSE);
        names.add(SHEET);
        Stream<String> charts = folders.stream()
                .flatMap(folder -> names.stream()
                        .flatMap(name ->
                                Stream.of("png", "svg").map(format -> path(folder, name, format))));
        Stream<String> slides = SlideContent.FILES_WITH_STEPS.stream()
                .flatMap(name ->
                        Stream.of("png", "svg", "mmd").map(format -> path("", name, format)));
        return Stream.concat(charts, slides).toList();
    }

    private static Map<String, Supplier<Drawing>> drawings(List<Picture> pictures, String source) {
        Map<String, Supplier<Drawing>> byName = new LinkedHashMap<>();
        pictures.forEach(
                picture -> byName.put(picture.name(), () -> picture.figure().drawing(source)));
        return byName;
    }

    private void add(String folder, Map<String, Supplier<Drawing>> drawings) {
        var chosen = drawings.entrySet().stream()
                .filter(entry -> rendering.has(entry.getKey()))
                .toList();
        List<Supplier<Drawing>> distinct =
                chosen.stream().map(Map.Entry::getValue).distinct().toList();
        List<LazyPng> pngs = rendering.hasAll()
                ? sheet.add(distinct)
                : distinct.stream().map(LazyPng::new).toList();
        for (var picture : chosen) {
            add(
                    folder,
                    picture.getKey(),
                    picture.getValue(),
                    pngs.get(distinct.indexOf(picture.getValue())));
        }
    }

    private void add(String folder, String name, Supplier<Drawing> drawing, LazyPng painted) {
        boolean png = Pictures.canPaint();
        if (png) {
            files.put(path(folder, name, "png"), Content.later(() -> Content.of(painted.bytes())));
        }
        if (rendering.svg() || !png) {
            putSvg(folder, name, () -> Svg.file(drawing.get(), name));
        }
    }

    private void add(String folder, Timeline timeline) {
        if (!rendering.svg() || !rendering.has(Rendering.TIMELINE)) {
            return;
        }
        putSvg(folder, Rendering.TIMELINE, () -> TimelineFile.of(timeline.overview()));
        if (!timeline.closeUp().isEmpty()) {
            putSvg(folder, TIMELINE_CLOSE, () -> TimelineFile.of(timeline.closeUp()));
        }
    }

    private void addMermaid(Slides.Named slide) {
        if (rendering.has(slide.name()) && !slide.mermaid().isEmpty()) {
            files.put(path("", slide.name(), "mmd"), Content.of(slide.mermaid()));
        }
    }

    /** The sheet is empty unless all pictures are drawn. */
    private void addSheet() {
        if (sheet.size() > 1 && Pictures.canPaint()) {
            files.put(path("", SHEET, "png"), Content.later(() -> Content.of(sheet.png())));
        }
    }

    private static String path(String folder, String name, String format) {
        return folder + ResultFiles.CHARTS + "/" + name + "." + format;
    }

    private void putSvg(String folder, String name, Supplier<String> svg) {
        files.put(path(folder, name, "svg"), Content.later(() -> Content.of(svg.get())));
    }
}

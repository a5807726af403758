package dev.anachron.teach.course;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.course.Exercise;
import dev.anachron.load.course.LessonScript;
import dev.anachron.load.course.Syllabus.Lesson;
import dev.anachron.page.FirstPicture;
import dev.anachron.page.PageView;
import dev.anachron.page.ReportPage;
import dev.anachron.page.SiteView;
import dev.anachron.page.SiteView.Advice;
import dev.anachron.page.SiteView.Chapter;
import dev.anachron.page.SiteView.Entry;
import dev.anachron.page.SiteView.Link;
import dev.anachron.page.SiteView.Question;
import dev.anachron.page.SiteView.Step;
import dev.anachron.page.SweepView;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.render.Pictures;
import dev.anachron.picture.render.Png;
import dev.anachron.picture.view.Slide;
import dev.anachron.picture.view.sweep.SweepCharts;
import dev.anachron.player.FilmText;
import dev.anachron.report.content.Report;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.result.CannotWriteException;
import dev.anachron.result.Content;
import dev.anachron.result.SiteFolder;
import dev.anachron.run.Judgement;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.scenario.Scenario;
import dev.anachron.search.sweep.Experiment;
import dev.anachron.store.TraceStores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Writes a static site: the pages of many scenarios, an index and a catalogue. */
public final class Site {
    /**
     * The limit of pages made in parallel, since each needs memory for the traces of a scenario's
     * variants.
     */
    public static final int PAGES_AT_MOST = 4;

    private final SiteFolder folder;
    private final Path scratch;
    private final String version;
    private final SiteMap siteMap;
    private final String address;
    private boolean previews = true;
    private final List<SiteView.Experiment> experiments = new ArrayList<>();
    private final Map<String, Figure> curvesByScenario = new HashMap<>();

    /**
     * Prepares the site.
     *
     * @param scratch the folder for long traces during the work
     * @param address the address of the published site, which ends with a slash; empty if it is not
     *     known
     */
    public Site(SiteFolder folder, Path scratch, String version, SiteMap siteMap, String address) {
        this.folder = folder;
        this.scratch = scratch;
        this.version = version;
        this.siteMap = siteMap;
        this.address = address;
    }

    /**
     * The input for one page of the site: a loaded scenario and the name of its family.
     *
     * @param command the command that repeats its run
     * @param request the data with which its page runs it, as JSON
     */
    public record Part(String family, Loaded loaded, String command, String request) {
        public String name() {
            return loaded.scenario().name();
        }
    }

    /** A page that was written. */
    public record Written(SiteView.Entry entry, SearchOutcome outcome) {}

    /** Writes no pictures for the previews of shared links. */
    public void omitPreviews() {
        previews = false;
    }

    /** The number of pages to make in parallel on this machine. */
    public static int pagesAtOnce() {
        return Math.min(PAGES_AT_MOST, Runtime.getRuntime().availableProcessors());
    }

    /** Runs a scenario and writes its page. Several of these tasks may run in parallel. */
    public Callable<Written> writing(Part part) {
        return writing(part, SiteMap.page(part.name()));
    }

    /** Runs a scenario and writes its page into a file of this name. */
    public Callable<Written> writing(Part part, String file) {
        return () -> {
            try (TraceStores stores = new TraceStores(scratch, TraceStores.room(pagesAtOnce()))) {
                Report report = report(part.loaded().scenario(), part.command(), stores);
                PageView page = PageView.of(report, FilmText::of);
                String level =
                        siteMap.syllabus().level(report.scenario().name()).word();
                SiteView.Entry entry = SiteView.Entry.of(
                        part.family(), level, report.scenario().tags(), page);
                ReportPage.Place place = new ReportPage.Place(
                        siteMap.catalogue(), address, file, siteMap.links(file));
                folder.add(file, Content.of(ReportPage.html(page, part.request(), place, false)));
                // Exercises share the picture of their scenario.
                if (previews && file.equals(entry.file()) && Pictures.canPaint()) {
                    folder.add(
                            page.imprint().scenario() + ".png",
                            Content.of(Png.render(
                                    FirstPicture.slide(page).preview(), Slide.PREVIEW_WIDTH)));
                }
                return new Written(entry, Judgement.outcome(report));
            }
        };
    }

    /**
     * Runs a scenario's own sweep, and writes its page.
     *
     * @param name the scenario as commands name it
     */
    public void write(String name, Experiment experiment)
            throws InvalidScenarioException, CannotWriteException, IOException,
                    InterruptedException {
        SweepView page = SweepView.of(experiment.run(name));
        String file = "experiments/" + SiteMap.page(page.summary().design().scenario());
        folder.add(file, Content.of(ReportPage.inSite(page)));
        SweepCharts.curves(page.summary(), page.summary().variables().question()).values().stream()
                .findFirst()
                .ifPresent(
                        curve -> curvesByScenario.put(page.summary().design().scenario(), curve));
        experiments.add(new SiteView.Experiment(
                file, page.question(), page.summary().design().story().text()));
    }

    /** Writes the page of a scripted lesson, after the experiments that it shows. */
    public SearchOutcome write(String scenario, LessonScript script)
            throws CannotWriteException, IOException {
        try (TraceStores stores = new TraceStores(scratch, TraceStores.room(1))) {
            Report report = report(script.scenario(), "", stores);
            String file = SiteMap.lessonPage(scenario);
            folder.add(
                    file,
                    Content.of(ReportPage.html(
                            LessonPage.of(script, report, curvesByScenario, siteMap.links(file)))));
            return Judgement.outcome(report);
        }
    }

    /** Builds the report that the command {@code run} would show. */
    private Report report(Scenario scenario, String command, TraceStores stores) {
        return Runs.shown(Runs.report(
                scenario,
                Runs.Simulator.watching(stores, scenario.variants().size()),
                Progress.NONE,
                UnaryOperator.identity(),
                new Runs.Maker(version, command)));
    }

    /**
     * Writes the index and the catalogue, and moves the site to its place.
     *
     * @param playground the page on which readers write scenarios; null for none
     */
    public void finish(List<Written> pages, @Nullable Written playground)
            throws CannotWriteException {
        String editor = playground == null ? "" : playground.entry().file();
        for (String file : new TreeSet<>(List.of(SiteView.INDEX, siteMap.catalogue()))) {
            folder.add(file, Content.of(ReportPage.html(view(file, pages), editor)));
        }
        for (var script : ReportPage.engineScripts().entrySet()) {
            folder.add(script.getKey(), Content.of(script.getValue()));
        }
        folder.finish();
    }

    private SiteView view(String file, List<Written> pages) {
        List<Entry> entries = pages.stream().map(Written::entry).toList();
        List<Chapter> chapters = chapters(entries);
        return new SiteView(
                version,
                file,
                siteMap.catalogue(),
                chapters.isEmpty() ? "" : siteMap.syllabus().title(),
                chapters,
                siteMap.challenges().stream()
                        .map(challenge -> new SiteView.BreakIt(
                                challenge.name(),
                                challenge.file(),
                                challenge.challenge().title(),
                                challenge.challenge().task()))
                        .toList(),
                experiments,
                siteMap.syllabus().choices().stream()
                        .map(choice -> new Advice(choice.data(), choice.need(), choice.level()))
                        .filter(advice -> !chapters.isEmpty())
                        .toList(),
                TextbookClaims.about(entries),
                SiteView.families(entries),
                siteMap.topics(),
                siteMap.order());
    }

    /** Lessons whose scenario is not in the site are left out. */
    private List<Chapter> chapters(List<Entry> entries) {
        Map<String, List<Step>> chapters = new LinkedHashMap<>();
        String title = "";
        int number = 0;
        for (Lesson lesson : siteMap.syllabus().lessons()) {
            title = lesson.part().isEmpty() ? title : lesson.part();
            Optional<Entry> entry = SiteView.find(entries, lesson.scenario());
            if (entry.isPresent()) {
                chapters.computeIfAbsent(title, _ -> new ArrayList<>())
                        .add(new Step(
                                ++number,
                                entry.get(),
                                Optional.ofNullable(siteMap.scripts().get(lesson.scenario()))
                                        .map(LessonScript::title)
                                        .orElse(entry.get().question()),
                                siteMap.addressOf(lesson),
                                lesson.teaches(),
                                lesson.exercises().stream().map(Exercise::task).toList(),
                                siteMap.exercisesOf(lesson),
                                questions(lesson, entries)));
            }
        }
        return chapters.entrySet().stream()
                .map(chapter -> new Chapter(chapter.getKey(), chapter.getValue()))
                .toList();
    }

    /**
     * The questions of a lesson. Each links to the run that proves its answer, or to the lesson if
     * the site lacks that run.
     */
    private List<Question> questions(Lesson lesson, List<Entry> entries) {
        return lesson.questions().stream()
                .map(asked -> new Question(
                        asked.ask(),
                        asked.answer(),
                        SiteView.find(entries, asked.scenario())
                                .map(entry -> entry.link(asked.variant()))
                                .orElse(new Link("Its lesson", siteMap.addressOf(lesson)))))
                .toList();
    }
}

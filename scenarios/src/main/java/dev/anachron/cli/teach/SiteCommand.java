package dev.anachron.cli.teach;

import dev.anachron.base.Counts;
import dev.anachron.cli.terminal.Exit;
import dev.anachron.cli.terminal.ProgressLine;
import dev.anachron.cli.terminal.Subcommand;
import dev.anachron.library.Library;
import dev.anachron.library.UnknownScenarioException;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.SweepLoader;
import dev.anachron.load.course.Challenge;
import dev.anachron.load.course.LessonScript;
import dev.anachron.load.course.Syllabus;
import dev.anachron.load.course.Syllabus.Lesson;
import dev.anachron.load.course.SyllabusReader;
import dev.anachron.page.ManualPage;
import dev.anachron.page.ReportPage;
import dev.anachron.program.process.DaemonThreads;
import dev.anachron.report.search.SearchOutcome;
import dev.anachron.result.Content;
import dev.anachron.result.ResultFolder;
import dev.anachron.result.SiteFolder;
import dev.anachron.run.Embedded;
import dev.anachron.run.Shell;
import dev.anachron.run.Version;
import dev.anachron.search.sweep.Experiment;
import dev.anachron.teach.course.ChallengePage;
import dev.anachron.teach.course.Courses;
import dev.anachron.teach.course.Courses.Practice;
import dev.anachron.teach.course.Playground;
import dev.anachron.teach.course.Site;
import dev.anachron.teach.course.SiteMap;
import dev.anachron.teach.manual.Manual;
import dev.anachron.teach.manual.ManualSources;
import dev.anachron.text.UnreadableFileException;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code anachron site}: writes web pages that a course can publish: scenarios, lessons, exercises,
 * sweeps, the manual and an index.
 */
@Command(
        name = "site",
        description = "Writes a static site: every scenario's page, an index, and the manual.")
public final class SiteCommand extends Subcommand {
    @Parameters(
            paramLabel = "SCENARIO",
            arity = "0..*",
            description =
                    "Names from 'anachron list' or YAML files; by default the whole catalogue.")
    List<String> scenarios = new ArrayList<>();

    /** The text of each scenario, by its name. */
    private final Map<String, Source> sources = new HashMap<>();

    /** The sweeps to run for the site, by their scenario's name on the command line. */
    private final Map<String, Experiment> experiments = new LinkedHashMap<>();

    @Option(
            names = "--out",
            required = true,
            paramLabel = "DIR",
            description = "Where the site goes; replaces an older site there.")
    Path out;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Use this seed for all instead of each scenario's own.")
    @Nullable
    Long seed;

    @Option(
            names = "--syllabus",
            paramLabel = "FILE",
            description =
                    "The lessons and exercises of your course; by default those that come with Anachron.")
    @Nullable
    Path syllabus;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description =
                    "The address at which you publish the site; shared links then have a picture.")
    @Nullable
    String url;

    @Option(
            names = "--course-only",
            description = "Leave out the scenarios that have neither a lesson nor an exercise.")
    boolean courseOnly;

    @Override
    public Integer call() throws Exception {
        String address = address();
        List<Site.Part> parts = loadScenarios();
        Syllabus course = course(parts);
        parts.forEach(part -> notices(part.loaded(), course).forEach(terminal()::remark));
        if (courseOnly) {
            removeOutsideCourse(course, parts);
        }
        List<Practice> practices = practices(course);
        SiteMap map = new SiteMap(
                course,
                parts.stream().map(Site.Part::name).toList(),
                practices.stream().map(practice -> practice.lesson().scenario()).toList(),
                challenges(course),
                scripts(course));
        mayReplace(out);
        try (SiteFolder folder = SiteFolder.begin(out)) {
            Site site = new Site(folder, ResultFolder.nearest(out), Version.text(), map, address);
            if (courseOnly && address.isEmpty()) {
                site.omitPreviews();
            }
            terminal()
                    .remark("writing " + Counts.of(parts.size(), "scenario") + ", "
                            + Counts.of(experiments.size(), "experiment") + " and the manual");
            List<Site.Written> pages = write(site, parts, practices);
            for (ChallengePage page : map.challenges()) {
                site.writing(page.part(Version.text()), page.file()).call();
            }
            writeExperiments(site);
            SearchOutcome outcome = pages.stream()
                    .map(Site.Written::outcome)
                    .reduce(writeLessons(site, map), SearchOutcome::and);
            addManualAndRedirects(folder, map);
            site.finish(pages, playground(site, parts));
            line("Site: " + out.resolve("index.html"));
            return Exit.of(outcome);
        }
    }

    private void writeExperiments(Site site) throws Exception {
        int started = 0;
        for (var experiment : experiments.entrySet()) {
            started++;
            terminal()
                    .remark("sweeping " + experiment.getKey() + " (" + started + " of "
                            + experiments.size() + ")");
            site.write(experiment.getKey(), experiment.getValue());
        }
    }

    private SearchOutcome writeLessons(Site site, SiteMap map) throws Exception {
        SearchOutcome worst = SearchOutcome.MET;
        for (var script : map.scripts().entrySet()) {
            SearchOutcome outcome = site.write(script.getKey(), script.getValue());
            if (outcome == SearchOutcome.NOT_MET) {
                terminal()
                        .remark("The scenario of the lesson '"
                                + script.getValue().title() + "' misses its expectations.");
            }
            worst = worst.and(outcome);
        }
        return worst;
    }

    private void addManualAndRedirects(SiteFolder folder, SiteMap map) throws Exception {
        var manual = Manual.inSite(ManualSources.shipped(), Version.text(), map.lessonLinks());
        for (var file : manual.entrySet()) {
            folder.add(ManualPage.FOLDER + file.getKey(), file.getValue());
        }
        if (syllabus == null) {
            for (var old : map.retired(scenarios.isEmpty()).entrySet()) {
                folder.add(old.getKey(), Content.of(ReportPage.retired(old.getValue())));
            }
        }
    }

    private void removeOutsideCourse(Syllabus course, List<Site.Part> parts) {
        sources.keySet()
                .retainAll(Stream.concat(
                                course.lessons().stream().map(Lesson::scenario),
                                course.challenges().stream().map(Challenge::scenario))
                        .toList());
        parts.removeIf(part -> !sources.containsKey(part.name()));
    }

    /** The scripted lessons by their scenarios. The experiments that they show join the site. */
    private Map<String, LessonScript> scripts(Syllabus course)
            throws InvalidScenarioException, UnknownScenarioException {
        Map<String, LessonScript> scripts = new LinkedHashMap<>();
        for (Lesson lesson : course.lessons()) {
            Source steps = lesson.steps();
            if (steps != null
                    && courseSources().containsKey(lesson.scenario())
                    && !sources.containsKey("lesson-" + lesson.scenario())) {
                LessonScript script = LessonScript.read(steps);
                script.notices().forEach(terminal()::remark);
                scripts.put(lesson.scenario(), script);
                for (LessonScript.LessonStep step : script.steps()) {
                    String name = step.experiment();
                    if (!name.isEmpty() && !hasExperiment(name)) {
                        experiments.put(name, Experiment.of(new Library().find(name)));
                    }
                }
            }
        }
        return scripts;
    }

    private boolean hasExperiment(String scenario) {
        return experiments.values().stream()
                .anyMatch(experiment ->
                        experiment.trials().loaded().scenario().name().equals(scenario));
    }

    /**
     * The scenarios that the course may use. The built-in course would not fit a user's scenario
     * that has a name of the catalogue.
     */
    private Map<String, Source> courseSources() {
        Map<String, Source> fitting = new HashMap<>(sources);
        fitting.values().removeIf(source -> syllabus == null && source.file());
        return fitting;
    }

    /** The address of the site with a slash at its end; empty without one. */
    private String address() {
        if (url == null) {
            return "";
        }
        try {
            URI address = new URI(url);
            boolean web = "https".equalsIgnoreCase(address.getScheme())
                    || "http".equalsIgnoreCase(address.getScheme());
            if (web
                    && address.getHost() != null
                    && address.getQuery() == null
                    && address.getFragment() == null) {
                return url.endsWith("/") ? url : url + "/";
            }
        } catch (URISyntaxException e) {
            // The message below fits this, too.
        }
        throw usage("--url '" + url
                + "' is not the address of a folder on the web; expected for example"
                + " https://example.org/course/");
    }

    /**
     * Reads the syllabus, whose lessons may name the scenarios of the site and of the catalogue.
     */
    private Syllabus course(List<Site.Part> parts)
            throws InvalidScenarioException, UnreadableFileException, IOException {
        List<String> names = Stream.concat(
                        new Library().names().stream(), parts.stream().map(Site.Part::name))
                .distinct()
                .toList();
        if (syllabus == null) {
            return Courses.shipped(names);
        }
        return SyllabusReader.read(Source.read(syllabus.toString(), "a syllabus"), names);
    }

    /**
     * The lessons' exercises for the page's editor. Fails if one has a flaw; empty without an
     * engine for browsers.
     */
    private List<Practice> practices(Syllabus course) throws InvalidScenarioException {
        List<Practice> practices = new ArrayList<>();
        for (Lesson lesson : course.lessons()) {
            Source source = sources.get(lesson.scenario());
            if (source == null || lesson.exercises().isEmpty()) {
                continue;
            }
            String flaw = Courses.flaw(lesson, source);
            if (!flaw.isEmpty()) {
                throw usage(syllabus + ": " + lesson.scenario() + ": " + flaw);
            }
            if (ReportPage.runs()) {
                practices.add(Courses.practice(lesson, source, Version.text()));
            }
        }
        return practices;
    }

    private List<String> notices(Loaded loaded, Syllabus course) {
        String name = loaded.scenario().name();
        return course.challenges().stream()
                        .anyMatch(challenge -> challenge.scenario().equals(name))
                ? ChallengePage.notices(Objects.requireNonNull(sources.get(name)), loaded)
                : loaded.notices();
    }

    /**
     * The pages of the "Break it" exercises; fails if one has a flaw. An exercise is left out if a
     * scenario's page has its name.
     */
    private List<ChallengePage> challenges(Syllabus course) throws InvalidScenarioException {
        List<ChallengePage> pages = new ArrayList<>();
        for (ChallengePage page : ChallengePage.all(course, courseSources())) {
            String flaw = syllabus == null ? "" : page.flaw();
            if (!flaw.isEmpty()) {
                throw usage(syllabus + ": " + page.challenge().scenario() + ": " + flaw);
            }
            if (ReportPage.runs() && !sources.containsKey(page.name())) {
                ChallengePage attacked = page.withCounterattacks();
                pages.add(attacked);
                if (syllabus != null) {
                    terminal().remark(attacked.unbeaten());
                    attacked.refusal().ifPresent(terminal()::remark);
                }
            }
        }
        return pages;
    }

    /**
     * The playground; null without an engine for browsers, or if one of the user's scenarios has
     * its name.
     */
    private static Site.@Nullable Written playground(Site site, List<Site.Part> parts)
            throws Exception {
        if (!ReportPage.runs()) {
            return null;
        }
        Site.Part playground = Playground.part(Version.text());
        boolean taken =
                parts.stream().map(Site.Part::name).anyMatch(playground.name()::equalsIgnoreCase);
        return taken ? null : site.writing(playground).call();
    }

    /** Loads all scenarios of the site first, so that errors are found before any run. */
    private List<Site.Part> loadScenarios()
            throws UnknownScenarioException, InvalidScenarioException {
        Library library = new Library();
        List<Site.Part> parts = new ArrayList<>();
        List<String> taken = new ArrayList<>(List.of("index"));
        for (String name : scenarios.isEmpty() ? library.names() : scenarios) {
            Source source = library.find(name);
            Overrides overrides = new Overrides(List.of(), seed, List.of());
            var loaded = ScenarioLoader.load(source, overrides);
            String title = loaded.scenario().name();
            if (taken.stream().anyMatch(title::equalsIgnoreCase)) {
                throw usage("two pages would be called '" + title + ".html'");
            }
            taken.add(title);
            sources.put(title, source);
            if (SweepLoader.section(source).isPresent()) {
                experiments.put(name, Experiment.of(source));
            }
            String command = "anachron run " + Shell.quoted(name) + " --seed "
                    + loaded.scenario().seed();
            String request = Embedded.of(
                    source, overrides, name, Version.text(), loaded.scenario().seed());
            parts.add(new Site.Part(family(source), loaded, command, request));
        }
        return parts;
    }

    /** The family of a scenario: {@code raft} for {@code catalogue/raft/dethroned-leader.yaml}. */
    private static String family(Source source) {
        String[] folders = source.name().split("/", -1);
        return source.file() || folders.length < 3 ? "scenarios" : folders[folders.length - 2];
    }

    /** Writes all pages in parallel; returns those of the scenarios. */
    private List<Site.Written> write(Site site, List<Site.Part> parts, List<Practice> practices)
            throws Exception {
        ExecutorService workers =
                Executors.newFixedThreadPool(Site.pagesAtOnce(), new DaemonThreads("site"));
        try {
            List<Future<Site.Written>> pages =
                    parts.stream().map(site::writing).map(workers::submit).toList();
            List<Future<Site.Written>> exercises = practices.stream()
                    .map(practice -> site.writing(practice.part(), Courses.file(practice.lesson())))
                    .map(workers::submit)
                    .toList();
            List<Site.Written> written = awaitAll(parts, pages);
            for (Future<Site.Written> page : exercises) {
                await(page);
            }
            return written;
        } finally {
            workers.shutdownNow();
        }
    }

    /** The pages in the order of the scenarios, not in that of completion. */
    private List<Site.Written> awaitAll(List<Site.Part> parts, List<Future<Site.Written>> pages)
            throws Exception {
        ProgressLine progress = new ProgressLine(terminal());
        List<Site.Written> written = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            progress.starts(i, parts.size(), parts.get(i).name());
            written.add(await(pages.get(i)));
        }
        progress.erase();
        return written;
    }

    private static Site.Written await(Future<Site.Written> page) throws Exception {
        try {
            return page.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error; // such as too little memory
            }
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}

package dev.anachron.browser;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioKnobs;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.ScenarioText;
import dev.anachron.load.Source;
import dev.anachron.load.SweepLoader;
import dev.anachron.load.course.SyllabusReader;
import dev.anachron.load.knob.Knob;
import dev.anachron.load.stored.StoredScenario;
import dev.anachron.load.yaml.Problem;
import dev.anachron.page.PageView;
import dev.anachron.page.ReportPage;
import dev.anachron.page.VariantView;
import dev.anachron.player.FilmJson;
import dev.anachron.report.content.Report;
import dev.anachron.report.summary.RunSummary;
import dev.anachron.result.ResultJson;
import dev.anachron.result.ScenarioHeader;
import dev.anachron.run.Embedded;
import dev.anachron.run.Progress;
import dev.anachron.run.Runs;
import dev.anachron.run.Shell;
import dev.anachron.scenario.Scenario;
import dev.anachron.teach.course.Goal;
import dev.anachron.teach.course.Solution;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Runs the simulator for a page in the browser: it validates, migrates and runs scenarios, renders
 * reports, and judges exercises. Each answer equals the output of the command line for the same
 * scenario, changes and seed.
 */
public final class Workbench {
    /**
     * The limit of events for a page, since a scenario from an untrusted link must not keep a
     * reader's machine busy for long.
     */
    public static final long EVENTS_AT_MOST = 20_000_000;

    private final long eventsAtMost;
    private long events;

    /**
     * Prepares the answers.
     *
     * @param eventsAtMost the greatest number of events in all runs for one answer
     */
    public Workbench(long eventsAtMost) {
        this.eventsAtMost = eventsAtMost;
    }

    /**
     * A page without its head.
     *
     * @param scenario as JSON: its {@code seed}, its text as {@code written} with all changes, and
     *     its {@code knobs}, which a single variant lacks, since its page already has them
     * @param films the films of its variants, as JSON
     */
    public record Page(String html, String scenario, List<String> films) {}

    /** The text of {@code result.json}. */
    public String result(Request request) throws InvalidScenarioException {
        return ResultJson.text(report(request, false));
    }

    /** The text of {@code result.json}, in which each variant also has the mark of its page. */
    public String marked(Request request) throws InvalidScenarioException {
        Overrides overrides = request.overrides();
        Overrides all = new Overrides(overrides.sets(), overrides.seed(), List.of());
        // One variant alone does not show the subject of the question.
        Scenario whole = ScenarioLoader.load(request.source(), all).scenario();
        Report report = report(request, false);
        return ResultJson.text(report, RunSummary.of(whole, report.variants()));
    }

    /** The body of the report, and its films. */
    public Page page(Request request) throws InvalidScenarioException {
        Report report = report(request, true);
        PageView page = PageView.of(Runs.shown(report).withSets(request.sets()), FilmJson::of);
        JsonObject scenario = new JsonObject()
                .put("seed", Long.toString(report.seed()))
                .put("written", ScenarioText.withChanges(request.source(), request.overrides()))
                .set("knobs", Embedded.knobs(knobs(request)));
        return new Page(
                ReportPage.body(page),
                scenario.line(),
                page.variants().stream().map(VariantView::film).toList());
    }

    /**
     * How the reader's scenario does as a solution, as JSON.
     *
     * @param exercise as {@link SyllabusReader#text} writes it
     * @param start the scenario that the exercise began with
     */
    public String attempt(Request request, String exercise, String start)
            throws InvalidScenarioException {
        events = 0;
        Solution attempt = Solution.of(
                SyllabusReader.exercise(exercise),
                new Source("scenario.yaml", start),
                request.source(),
                request.sets(),
                (setup, seed) ->
                        Simulation.of(setup, seed).overseenBy(this::oversee).run());
        JsonObject told = new JsonObject();
        told.put("solved", attempt.solved());
        told.put("seed", Long.toString(attempt.seed()));
        JsonArray outside = told.putArray("outside");
        attempt.outside().forEach(outside::add);
        JsonArray goals = told.putArray("goals");
        for (Goal goal : attempt.goals()) {
            JsonObject goalJson = goals.addObject();
            goalJson.put("met", goal.met());
            goalJson.put("result", goal.result());
            goalJson.put("meaning", goal.meaning());
        }
        return told.pretty();
    }

    /**
     * Answers a reader who takes over a run, as JSON.
     *
     * @param question the name of the question, its argument, and the text of the exercise or
     *     nothing
     */
    public String takeOver(Request request, List<String> question) {
        events = 0;
        try {
            return new TakeOverAnswers(request, question.get(2), this::oversee)
                    .answer(question.get(0), question.get(1))
                    .line();
        } catch (InvalidScenarioException e) {
            // The reader has written no text, so line and column would mean nothing.
            return new JsonObject()
                    .put(
                            "problem",
                            "That is not possible: " + e.problems().get(0).text())
                    .line();
        }
    }

    /** Today's text of a scenario from a link of an earlier format, which a header may name. */
    public String migrated(Request request) {
        return ScenarioHeader.removed(StoredScenario.of(request.source()).text());
    }

    private static List<Knob> knobs(Request request) throws InvalidScenarioException {
        return request.variants().size() == 1
                ? List.of()
                : ScenarioKnobs.of(request.source(), request.overrides());
    }

    /**
     * Lists all problems of the scenario as JSON, each with {@code line}, {@code column} and
     * {@code message}. A scenario without problems has its notices instead, marked by
     * {@code notice}.
     */
    public String problems(Request request) {
        JsonArray problems = new JsonArray();
        try {
            List<String> notices = new ArrayList<>(
                    ScenarioLoader.load(request.source(), request.overrides()).notices());
            if (SweepLoader.section(request.source()).isPresent()) {
                notices.add("This page runs one seed and one setting, and ignores 'sweep'."
                        + " For the whole experiment, save the text and run: anachron sweep "
                        + Shell.quoted(request.name()));
            }
            for (String notice : notices) {
                addProblem(problems, 0, 0, notice).put("notice", true);
            }
        } catch (InvalidScenarioException e) {
            for (Problem problem : e.problems()) {
                addProblem(problems, problem.line(), problem.column(), problem.text());
            }
        }
        return problems.pretty();
    }

    private static JsonObject addProblem(JsonArray problems, int line, int column, String message) {
        return problems.addObject().put("line", line).put("column", column).put("message", message);
    }

    private Report report(Request request, boolean forPage) throws InvalidScenarioException {
        Loaded loaded = ScenarioLoader.load(request.source(), request.overrides());
        events = 0;
        long watched =
                forPage ? PageView.eventsOfEach(loaded.scenario().variants().size()) : 0;
        return Runs.report(
                loaded.scenario(),
                (setup, seed) -> Simulation.of(setup, seed)
                        .overseenBy(this::oversee)
                        .watchedUpTo(watched)
                        .run(),
                Progress.NONE,
                UnaryOperator.identity(),
                new Runs.Maker(
                        request.version(),
                        command(request, loaded, request.variants()),
                        command(request, loaded, List.of()),
                        List.of()));
    }

    private void oversee(long happened) {
        if (++events > eventsAtMost) {
            throw new TooLongException("this takes more than " + eventsAtMost
                    + " events, too many for a page; run it with the command line");
        }
    }

    private static String command(Request request, Loaded loaded, List<String> variants) {
        String name = request.name().isEmpty() ? loaded.scenario().name() : request.name();
        String start = "anachron run " + Shell.quoted(name) + " --seed "
                + loaded.scenario().seed();
        return Shell.command(start, variants, request.sets());
    }
}

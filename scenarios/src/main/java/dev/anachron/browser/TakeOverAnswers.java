package dev.anachron.browser;

import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict.Status;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.codec.json.JsonValue;
import dev.anachron.engine.Run;
import dev.anachron.engine.RunSoFar;
import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.course.ChallengeReader;
import dev.anachron.load.course.StartingPoint;
import dev.anachron.page.HighlightSelector;
import dev.anachron.page.PageView;
import dev.anachron.player.FilmJson;
import dev.anachron.player.FilmRecorder;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Spelling;
import dev.anachron.teach.takeover.ChallengeJudge;
import dev.anachron.teach.takeover.Offer;
import dev.anachron.teach.takeover.Offers;
import dev.anachron.teach.takeover.PromisesSoFar;
import dev.anachron.teach.takeover.SettingChoice;
import dev.anachron.teach.takeover.TakenOver;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers the page, in JSON, while a reader takes over a run: the reader stops it at a moment and
 * adds faults or requests. The question {@code begin} gives the scenario to start from. All later
 * requests have that scenario, with the reader's settings and actions as its changes.
 */
final class TakeOverAnswers {
    private static final int NODES_AT_MOST = 100;
    private static final long PREVIEW_NANOS = SimTime.millis(300);
    private static final int PREVIEW_EVENTS = 600;

    private final Request request;
    private final LongConsumer overseer;
    private final List<String> settings;
    private final @Nullable ChallengeJudge exercise;

    /** @param challenge as {@link ChallengeReader#text} writes it; empty outside an exercise */
    TakeOverAnswers(Request request, String challenge, LongConsumer overseer)
            throws InvalidScenarioException {
        this.request = request;
        this.overseer = overseer;
        List<String> actions = request.sets().stream()
                .filter(set -> set.matches("(?s)(faults|script)\\.(\\+|\\d+)=.*"))
                .toList();
        this.settings =
                request.sets().stream().filter(set -> !actions.contains(set)).toList();
        this.exercise = challenge.isEmpty()
                ? null
                : new ChallengeJudge(
                        ChallengeReader.read(challenge), request.yaml(), actions, overseer);
    }

    /**
     * @param argument a variant for {@code begin}; a moment in nanoseconds for all others but
     *     {@code run}
     */
    JsonValue answer(String question, String argument) throws InvalidScenarioException {
        return switch (question) {
            case "begin" ->
                JsonValue.of(StartingPoint.forActions(
                        request.source(),
                        new Overrides(request.sets(), request.seed(), List.of(argument))));
            case "run" -> run();
            case "preview" -> preview(Long.parseLong(argument));
            case "moment" -> moment(Long.parseLong(argument), false);
            case "story" -> moment(Long.parseLong(argument), true);
            case "defence" ->
                result(Objects.requireNonNull(exercise)
                        .defence(settings, Long.parseLong(argument)));
            default -> throw new IllegalArgumentException(question);
        };
    }

    /** The whole run without verdicts. */
    private JsonObject run() throws InvalidScenarioException {
        TakenOver scenario = TakenOver.of(request.yaml(), request.sets());
        long most = PageView.eventsOfEach(1);
        if (scenario.setup().cluster().nodes().size() > NODES_AT_MOST) {
            throw new TooLongException(
                    "A run with more than " + NODES_AT_MOST + " nodes cannot be taken over.");
        }
        Run run = Simulation.of(scenario.setup(), scenario.seed())
                .watchedUpTo(most)
                .overseenBy(events -> refuseAbove(most, events))
                .run();
        refuseAbove(most, run.trace().events().size());

        JsonObject answer = new JsonObject()
                .put("yaml", scenario.yaml())
                .put("hash", run.trace().hash());
        JsonArray choices = answer.putArray("settings");
        for (SettingChoice choice : exercise == null
                ? SettingChoice.all(scenario)
                : SettingChoice.of(scenario, exercise.challenge())) {
            JsonObject choiceJson = choices.addObject()
                    .put("path", choice.path())
                    .put("value", choice.value())
                    .put("meaning", choice.meaning())
                    .put("main", choice.main());
            choice.values().forEach(choiceJson.putArray("values")::add);
        }
        return answer.set("film", film(scenario, run, 0, most));
    }

    /** The film around one moment, which is ready much sooner than the whole one. */
    private JsonValue preview(long atNanos) throws InvalidScenarioException {
        TakenOver scenario = TakenOver.of(request.yaml(), request.sets());
        Setup shorter = scenario.setup()
                .lasting(Math.min(atNanos + PREVIEW_NANOS, scenario.setup().durationNanos()));
        Run run = Simulation.of(shorter, scenario.seed())
                .watchedUpTo(PageView.eventsOfEach(1))
                .overseenBy(overseer)
                .run();
        return film(scenario, run, atNanos, PREVIEW_EVENTS);
    }

    private static JsonValue film(TakenOver scenario, Run run, long aroundNanos, long events) {
        Judged unjudged = new Judged(scenario.variant(), run, List.of(), List.of(), List.of());
        return JsonValue.raw(FilmJson.of(FilmRecorder.record(
                        unjudged, HighlightSelector.withoutVerdicts(unjudged, aroundNanos, events))
                .film()));
    }

    private static void refuseAbove(long most, long events) {
        if (events > most) {
            throw new TooLongException("A run with more than " + most
                    + " events cannot be taken over. Give the scenario a shorter duration.");
        }
    }

    /** The run ends at this moment, so no part of the answer can reveal what follows. */
    private JsonObject moment(long atNanos, boolean withStory) throws InvalidScenarioException {
        TakenOver scenario = exercise == null
                ? TakenOver.of(request.yaml(), request.sets())
                : exercise.with(settings);
        RunSoFar now = scenario.until(atNanos, overseer);
        Judged judged = scenario.judge(now.run());
        List<Finding> findings =
                PromisesSoFar.of(judged, atNanos >= scenario.setup().durationNanos());
        JsonObject answer = new JsonObject().put("atNanos", atNanos);
        JsonArray promises = answer.putArray("promises");
        for (Finding finding : findings) {
            JsonArray story = promises.addObject()
                    .put("name", finding.subject().key())
                    .put("noun", finding.subject().noun())
                    .put("status", finding.status().text())
                    .put("meaning", finding.definition())
                    .put("reason", finding.verdict().reason())
                    .putArray("story");
            if (withStory && finding.status() == Status.INVALID) {
                PromisesSoFar.story(judged, finding)
                        .forEach(step -> story.addObject()
                                .put("atNanos", step.atNanos())
                                .put("text", step.text()));
            }
        }
        if (exercise != null && settings.isEmpty() && !withStory) {
            answer.set(
                    "result",
                    result(
                            judged.met()
                                    ? exercise.attack(atNanos)
                                    : ChallengeJudge.Result.NOT_REACHED));
        }
        return with(new Offers(scenario, now, overseer), answer);
    }

    private static JsonObject with(Offers offers, JsonObject answer) {
        answer.put("actionNanos", offers.atNanos()).put("actionAt", offers.at());
        JsonArray all = answer.putArray("offers");
        for (Offer offer : offers.all()) {
            all.addObject()
                    .put("kind", offer.kind().word())
                    .put("party", offer.party())
                    .put("message", offer.message())
                    .put("ends", offer.endsFault())
                    .put("label", offer.label())
                    .put("node", offer.node())
                    .put("summary", offer.summary())
                    .put("change", offer.change());
        }
        JsonArray links = answer.putArray("links");
        offers.links().forEach((from, reached) -> {
            JsonArray to = links.addObject().put("from", from.name()).putArray("to");
            reached.forEach(party -> to.add(party.name()));
        });
        return answer;
    }

    private static JsonObject result(ChallengeJudge.Result result) {
        return new JsonObject()
                .put("state", Spelling.of(result))
                .put("sentence", result.sentence());
    }
}

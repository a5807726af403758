package dev.anachron.teach.course;

import dev.anachron.base.SimTime;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Loaded;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.course.ActionKind;
import dev.anachron.load.course.Challenge;
import dev.anachron.load.course.ChallengeReader;
import dev.anachron.load.course.StartingPoint;
import dev.anachron.load.course.Syllabus;
import dev.anachron.teach.takeover.AttackSearch;
import dev.anachron.teach.takeover.ChallengeJudge;
import dev.anachron.teach.takeover.ChallengeJudge.Result;
import dev.anachron.teach.takeover.Counterattack;
import dev.anachron.teach.takeover.TakenOver;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the page of a "Break it" exercise, and checks for its author that it can be solved.
 * Readers first attack a cluster, then choose settings that withstand the attack. A choice of
 * settings is beaten if one of the counterattacks breaks it.
 *
 * @param name the name of its file, without the extension
 * @param start the scenario that readers take over
 */
public record ChallengePage(
        Challenge challenge, String name, String start, List<Counterattack> counterattacks) {
    /** The pages of the exercises whose scenario is among these sources. */
    public static List<ChallengePage> all(Syllabus syllabus, Map<String, Source> sources)
            throws InvalidScenarioException {
        List<ChallengePage> pages = new ArrayList<>();
        Map<String, Integer> counts = new HashMap<>();
        for (Challenge challenge : syllabus.challenges()) {
            Source source = sources.get(challenge.scenario());
            if (source != null) {
                int nth = counts.merge(challenge.scenario(), 1, Integer::sum);
                String written = StartingPoint.forActions(source, Overrides.NONE);
                String start = TakenOver.of(written, challenge.start()).yaml();
                String name = "break-" + challenge.scenario() + (nth == 1 ? "" : "-" + nth);
                pages.add(new ChallengePage(challenge, name, start, List.of()));
            }
        }
        return pages;
    }

    /**
     * Searches for an attack on each choice of settings. The resulting page accepts only unbeaten
     * choices.
     */
    public ChallengePage withCounterattacks() throws InvalidScenarioException {
        List<Counterattack> found = AttackSearch.of(challenge, start);
        return new ChallengePage(AttackSearch.beaten(challenge, found), name, start, found);
    }

    /** Tells the author which choices may count as solutions. */
    public String unbeaten() {
        List<String> choices = challenge.combinations().stream()
                .filter(combination -> !challenge.isBeaten(combination))
                .map(combination -> "\n  " + String.join(", ", combination))
                .toList();
        return "In the exercise '" + challenge.title() + "', "
                + (choices.isEmpty()
                        ? "an attack beat every choice, so nobody can solve it."
                        : "no attack beat these choices; each counts if the cluster still serves:"
                                + String.join("", choices));
    }

    /**
     * A warning for the author if the page will refuse the stored solution, because no unbeaten
     * choice withstands it.
     */
    public Optional<String> refusal() throws InvalidScenarioException {
        if (challenge.solution().isEmpty()
                || !List.of(Result.UNAVOIDABLE, Result.UNTESTABLE)
                        .contains(attack(challenge.solution()))) {
            return Optional.empty();
        }
        return Optional.of(
                "The page of '" + challenge.title()
                        + "' will refuse your solution: no unbeaten choice withstands it and still serves clients. Change the solution, the settings or the clients.");
    }

    /**
     * The loader's notices, except those that vanish once the idle clients send requests, as they
     * do in an exercise.
     */
    public static List<String> notices(Source source, Loaded loaded) {
        List<String> reads = loaded.scenario().variants().getFirst().setup().clients().stream()
                .filter(client -> client.workload() == null)
                .map(client ->
                        "script.+={ at: 0s, client: " + client.settings().id() + ", read: x }")
                .toList();
        try {
            Overrides reading = new Overrides(reads, null, List.of());
            List<String> remaining = ScenarioLoader.load(source, reading).notices();
            return loaded.notices().stream().filter(remaining::contains).toList();
        } catch (InvalidScenarioException e) {
            return loaded.notices(); // these clients cannot read
        }
    }

    private Source source() {
        return new Source(name + ".yaml", start);
    }

    public String file() {
        return SiteMap.page(name);
    }

    public Site.Part part(String version) throws InvalidScenarioException {
        JsonObject json = new JsonObject()
                .put("name", name)
                .put("title", challenge.title())
                .put("task", challenge.task())
                .put("hint", challenge.hint())
                .put("fromNanos", challenge.fromNanos())
                .put("atMost", challenge.atMost())
                .put("text", ChallengeReader.text(challenge));
        challenge.actions().stream().map(ActionKind::word).forEach(json.putArray("kinds")::add);
        challenge.words().forEach(json.putObject("words")::put);
        counterattacks.stream()
                .map(Counterattack::json)
                .forEach(json.putArray("counterattacks")::add);
        return Courses.editor(source(), version, null, request -> request.set("challenge", json));
    }

    /** Why the exercise does not work; empty if it does. */
    public String flaw() throws InvalidScenarioException {
        for (var setting : challenge.settings().entrySet()) {
            for (String value : setting.getValue()) {
                ScenarioLoader.load(
                        source(),
                        new Overrides(List.of(setting.getKey() + "=" + value), null, List.of()));
            }
        }
        String exercise = "the exercise '" + challenge.title() + "' ";
        if (challenge.fromNanos() >= TakenOver.of(start, List.of()).setup().durationNanos()) {
            return exercise + "begins after the end of its run";
        } else if (attack(List.of()) != Result.NOT_REACHED) {
            return exercise + "reaches its goal without any action";
        }
        if (challenge.solution().isEmpty()) {
            return "";
        }
        return switch (attack(challenge.solution())) {
            case REACHED -> "";
            case NOT_ALLOWED ->
                exercise + "has a solution that 'actions' or 'at-most' does not allow";
            case UNAVOIDABLE ->
                exercise + "has no setting that withstands its solution and still serves clients";
            case UNTESTABLE ->
                exercise
                        + "has a solution of which one action has no effect with the settings that withstand it";
            default -> exercise + "has a solution that does not reach the goal";
        };
    }

    private Result attack(List<String> actions) throws InvalidScenarioException {
        return new ChallengeJudge(challenge, start, actions, events -> {}).attack(SimTime.LAST);
    }
}

package dev.anachron.run;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioKnobs;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.ScenarioText;
import dev.anachron.load.Source;
import dev.anachron.load.course.AllowedSetting;
import dev.anachron.load.course.Exercise;
import dev.anachron.load.course.Syllabus.Lesson;
import dev.anachron.load.course.Syllabus.Question;
import dev.anachron.load.course.SyllabusReader;
import dev.anachron.load.knob.Knob;
import dev.anachron.load.stored.StoredScenario;
import dev.anachron.result.DamagedResultException;
import dev.anachron.result.JsonTree;
import dev.anachron.result.ResultFiles;
import dev.anachron.result.ScenarioHeader;
import dev.anachron.result.StoredResult;
import dev.anachron.scenario.Setup;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the JSON that a report page embeds to run its scenario again: the "request", with YAML,
 * changes, seed, knobs and a lesson's exercises.
 */
public final class Embedded {
    private Embedded() {}

    /** The {@link #request} of a page without an editor and without exercises, as text. */
    public static String of(
            Source source, Overrides overrides, String name, String version, long seed)
            throws InvalidScenarioException {
        return request(source, overrides, name, version, seed, false, null).pretty();
    }

    /**
     * The request of a page.
     *
     * @param name the scenario's name in commands
     * @param seed the seed that was used
     * @param editing whether the page begins with the scenario's text
     * @param lesson whose exercises and questions the page has; null for none
     */
    public static JsonObject request(
            Source source,
            Overrides overrides,
            String name,
            String version,
            long seed,
            boolean editing,
            @Nullable Lesson lesson)
            throws InvalidScenarioException {
        JsonObject request = new JsonObject();
        request.put("name", name);
        request.put("file", file(source));
        request.put("version", version);
        request.put("seed", Long.toString(seed));
        overrides.sets().forEach(request.putArray("sets")::add);
        overrides.variants().forEach(request.putArray("variants")::add);
        String yaml = editing && lesson == null
                ? ScenarioText.selfContained(source)
                : ScenarioText.forEditing(source);
        request.put("yaml", yaml);
        String written = ScenarioText.withChanges(new Source(source.name(), yaml), overrides);
        if (!written.equals(yaml)) {
            request.put("written", written);
        }
        request.set("knobs", knobs(ScenarioKnobs.of(source, overrides)));
        request.put("editing", editing);
        if (lesson != null) {
            Setup setup = ScenarioLoader.load(source, overrides)
                    .scenario()
                    .variants()
                    .getFirst()
                    .setup();
            request.set("exercises", exercises(lesson.exercises(), setup));
            request.set("questions", questions(lesson));
        }
        return request;
    }

    /**
     * Migrates a stored page's request to today's format. If its settings then differ from the
     * result's, uses the result's scenario; empty if refused.
     */
    public static String ofStored(String request, StoredResult result)
            throws DamagedResultException {
        int format = ScenarioHeader.format(result.scenarioText());
        if (request.isEmpty() || format >= ScenarioHeader.FORMAT) {
            return request;
        }
        ObjectNode stored = (ObjectNode) JsonTree.of(request);
        Source resultSource =
                StoredScenario.of(new Source(ResultFiles.SCENARIO, result.scenarioText()));
        Source pageSource = StoredScenario.of(
                new Source(ResultFiles.SCENARIO, stored.path("yaml").asString()), format);
        Overrides changes = new Overrides(
                texts(stored.path("sets")), result.seed(), texts(stored.path("variants")));
        Optional<List<Object>> settings = settings(resultSource, Overrides.NONE);
        if (pageSource.notices().isEmpty()
                && settings.isPresent()
                && settings.equals(settings(pageSource, changes))) {
            return stored.put("yaml", pageSource.text()).without("written").toString();
        }
        if (settings.isEmpty()) {
            return "";
        }
        try {
            String name = stored.path("name").asString();
            return of(resultSource, Overrides.NONE, name, result.version(), result.seed());
        } catch (InvalidScenarioException refused) {
            return "";
        }
    }

    /** The settings of all clusters and clients; empty if the scenario is refused. */
    private static Optional<List<Object>> settings(Source source, Overrides changes) {
        try {
            return Optional.of(ScenarioLoader.load(source, changes).scenario().variants().stream()
                    .<Object>flatMap(variant -> Stream.concat(
                            Stream.of(variant.setup().cluster().settings()),
                            variant.setup().clients().stream().map(Setup.ClientPlan::settings)))
                    .toList());
        } catch (InvalidScenarioException refused) {
            return Optional.empty();
        }
    }

    private static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }

    /** The exercises as JSON, without their solutions. */
    private static JsonArray exercises(List<Exercise> exercises, Setup setup) {
        JsonArray all = new JsonArray();
        for (Exercise exercise : exercises) {
            JsonObject json = all.addObject();
            json.put("task", exercise.task());
            json.put("hint", exercise.hint());
            exercise.change().forEach(json.putArray("change")::add);
            JsonArray settings = json.putArray("settings");
            for (AllowedSetting allowed : AllowedSetting.of(exercise, setup)) {
                JsonObject setting = settings.addObject();
                setting.put("path", allowed.path());
                setting.put("values", allowed.values());
                setting.put("meaning", allowed.meaning());
            }
            json.put("text", SyllabusReader.text(exercise));
        }
        return all;
    }

    /** The questions as JSON. Each says whether the lesson's own scenario proves its answer. */
    private static JsonArray questions(Lesson lesson) {
        JsonArray all = new JsonArray();
        for (Question question : lesson.questions()) {
            JsonObject json = all.addObject();
            json.put("ask", question.ask());
            json.put("answer", question.answer());
            json.put("proven", question.scenario().equals(lesson.scenario()));
        }
        return all;
    }

    /** The name of the file in which a reader saves a changed scenario. */
    private static String file(Source source) {
        String name = source.name().replaceFirst("^.*[/\\\\]", "");
        return name.endsWith(".yaml") ? name : "scenario.yaml";
    }

    /** The knobs as JSON for a page. */
    public static JsonArray knobs(List<Knob> knobs) {
        JsonArray all = new JsonArray();
        for (Knob knob : knobs) {
            JsonObject json = all.addObject();
            json.put("path", knob.path());
            json.put("label", knob.label());
            json.put("unit", knob.unit());
            json.put("value", knob.value());
            knob.values().forEach(json.putArray("values")::add);
            json.put("scale", knob.scale());
        }
        return all;
    }
}

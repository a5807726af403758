package dev.anachron.load.course;

import dev.anachron.base.SimTime;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.load.section.MessageTypes;
import dev.anachron.load.stored.StoredScenario;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Format;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.scenario.Scenario;
import dev.anachron.text.Resources;
import dev.anachron.text.UnreadableFileException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A lesson that plays a small scenario step by step, each step with a text or a question, and the
 * reader of its YAML file.
 */
public record LessonScript(
        String title, Scenario scenario, List<LessonStep> steps, List<String> notices) {
    private static final String WHAT = "a lesson's steps";
    private static final String SHIPPED = "/dev/anachron/run/course/lessons/";
    private static final List<String> STEP_KEYS = List.of(
            "variant",
            "from",
            "to",
            "messages",
            "draws",
            "term",
            "say",
            "ask",
            "choices",
            "answer",
            "points",
            "ladder",
            "chart",
            "experiment",
            "curves");
    private static final List<String> DETAILS = List.of(
            "roles", "terms", "logs", "timers", "versions", "quorums", "latencies", "operations");

    /**
     * A step is one card, and the part of a run that plays with it. With a question, it plays after
     * the choice.
     *
     * @param messages the labels of those messages between nodes that are drawn, by their names
     * @param draws what nodes show beside their values
     * @param term the concept that {@code say} defines; empty for none
     * @param pointsNanos when each operation takes effect, in the order of their beginnings
     * @param ladder lines that take the place of the cluster, the highest first
     * @param timeSpent whether "Where the time went" takes the place of the cluster
     * @param experiment the scenario whose sweep's curve takes the place of the cluster; empty for
     *     none
     * @param curves the names in the legend to keep; empty for all
     */
    public record LessonStep(
            int variant,
            long fromNanos,
            long toNanos,
            Map<String, String> messages,
            List<String> draws,
            String term,
            String say,
            String ask,
            List<String> choices,
            String answer,
            List<Long> pointsNanos,
            List<String> ladder,
            boolean timeSpent,
            String experiment,
            List<String> curves) {}

    /** What a step takes from the step before, unless it says otherwise. */
    private record Inherited(
            int variant, long toNanos, Map<String, String> messages, List<String> draws) {
        static final Inherited AT_START = new Inherited(0, 0, Map.of(), List.of());

        Inherited(LessonStep step) {
            this(step.variant, step.toNanos, step.messages, step.draws);
        }
    }

    /** The lesson of this name that comes with Anachron, or else the file beside a syllabus. */
    static Source find(Source syllabus, String name) throws UnreadableFileException {
        String resource = SHIPPED + name + ".yaml";
        return name.matches("[a-z-]+") && LessonScript.class.getResource(resource) != null
                ? new Source(name + ".yaml", Resources.text(LessonScript.class, resource))
                : syllabus.beside(name, WHAT);
    }

    public static LessonScript read(Source source) throws InvalidScenarioException {
        Problems problems = new Problems();
        List<String> keys = List.of("title", "scenario", "steps");
        Fields fields = Fields.checked(source.keys(WHAT, problems), keys, problems);
        InvalidScenarioException.throwIfAny(problems);
        String title = fields.requireText("title", "One server");
        fields.need("scenario", "failover.yaml");
        fields.need("steps", "[{ to: 1s, say: The client writes. }]");
        InvalidScenarioException.throwIfAny(problems);
        Scenario scenario = scenario(source, fields);
        List<LessonStep> steps = new ArrayList<>();
        fields.eachMap("steps", "a step", STEP_KEYS, step -> {
            Inherited before =
                    steps.isEmpty() ? Inherited.AT_START : new Inherited(steps.getLast());
            steps.add(step(step, before, scenario));
        });
        if (steps.isEmpty()) {
            fields.refuse("steps", "no steps; expected at least one");
        }
        InvalidScenarioException.throwIfAny(problems);
        return new LessonScript(title, scenario, List.copyOf(steps), problems.notices());
    }

    /** The scenario is written in place, or in a file beside the steps. */
    private static Scenario scenario(Source source, Fields fields) throws InvalidScenarioException {
        Tree written = fields.find("scenario");
        if (written instanceof Tree.Scalar name) {
            try {
                Source file =
                        StoredScenario.ifHeaded(source.beside(Tree.textOf(name), "a scenario"));
                return ScenarioLoader.load(file, Overrides.NONE).scenario();
            } catch (UnreadableFileException e) {
                fields.problems().add(name.place(), String.valueOf(e.getMessage()));
                InvalidScenarioException.throwIfAny(fields.problems());
            }
        }
        return ScenarioLoader.loadPart(source, Tree.mappingOf(written, fields.placeOf("scenario")))
                .scenario();
    }

    private static void noticeUnknown(Tree.Entry label, Scenario scenario, Problems problems) {
        String type = MessageTypes.of(label);
        List<String> known = MessageTypes.ofNodes(scenario.variants());
        if (!known.isEmpty() && !known.contains(type)) {
            problems.notice(
                    label.place(),
                    "no message between nodes is called " + Text.quoted(type) + "; expected one of "
                            + String.join(", ", known));
        }
    }

    private static LessonStep step(Fields fields, Inherited before, Scenario scenario) {
        Problems problems = fields.problems();
        List<String> names =
                scenario.variants().stream().map(Scenario.Variant::name).toList();
        int variant = names.indexOf(
                fields.read("variant", Format.oneOf(names), names.get(before.variant)));
        long from = fields.read(
                "from", Quantities::moment, variant == before.variant ? before.toNanos : 0);
        long to = fields.read("to", Quantities::moment, from);
        long end = scenario.variants().get(variant).setup().durationNanos();
        if (to < from || to > end) {
            problems.add(
                    fields.place(),
                    "the step ends at " + SimTime.length(to) + "; expected " + SimTime.length(from)
                            + " to " + SimTime.length(end));
        }
        Map<String, String> messages =
                fields.has("messages") ? MessageTypes.labels(fields) : before.messages;
        Tree.entriesOf(fields.find("messages"))
                .forEach(entry -> noticeUnknown(entry, scenario, problems));
        String ask = fields.text("ask");
        List<String> choices = fields.has("choices")
                ? fields.list("choices", String::strip)
                : List.of("Yes", "No");
        return new LessonStep(
                variant,
                from,
                to,
                messages,
                fields.has("draws") ? fields.list("draws", Format.oneOf(DETAILS)) : before.draws,
                fields.text("term"),
                fields.requireText("say", "The client writes."),
                ask,
                choices,
                ask.isEmpty() ? "" : fields.require("answer", "Yes", Format.oneOf(choices), ""),
                fields.list("points", Quantities::moment),
                fields.list("ladder", String::strip),
                fields.optional("chart", Format.oneOf(List.of("where-the-time-went"))) != null,
                fields.text("experiment"),
                fields.list("curves", String::strip));
    }
}

package dev.anachron.load.course;

import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Source;
import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.stored.StoredScenario;
import dev.anachron.load.yaml.Fields;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Problems;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Text;
import dev.anachron.load.yaml.Tree;
import dev.anachron.text.UnreadableFileException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the file of a lab, and the scenarios beside it. */
public final class LabReader {
    private static final List<String> KEYS = List.of("lab", "secret", "tasks");
    private static final List<String> TASK_KEYS =
            List.of("title", "scenario", "points", "seeds", "hunt");
    private static final List<String> HUNT_KEYS = List.of("runs", "faults", "nodes");
    private static final long DEFAULT_POINTS = 10;
    private static final long DEFAULT_SEEDS = 5;
    private static final long AT_MOST = 1_000_000;

    private final Source source;
    private final Problems problems = new Problems();

    private LabReader(Source source) {
        this.source = source;
    }

    /**
     * Reads a lab.
     *
     * @throws UnreadableFileException if its file cannot be read
     * @throws InvalidScenarioException if it is wrong, or one of its scenarios cannot be read
     */
    public static Lab read(Path file) throws InvalidScenarioException, UnreadableFileException {
        return new LabReader(Source.read(file.toString(), "a lab")).read();
    }

    private Lab read() throws InvalidScenarioException {
        Tree.Mapping tree = source.keys("a lab, which starts with lab:", problems);
        Fields lab = Fields.checked(tree, KEYS, problems);
        String name = lab.require("lab", "a store with one backup", text -> text, "");
        String secret = lab.read("secret", text -> text, Lab.NO_SECRET);
        List<Lab.Task> tasks = new ArrayList<>();
        Tree listed = lab.need("tasks", "[{ title: It answers, scenario: answers.yaml }]");
        if (listed instanceof Tree.Items items && items.items().isEmpty()) {
            problems.add(listed.place(), "this lab has no task; expected at least one");
        }
        lab.eachMap("tasks", "a task", TASK_KEYS, fields -> {
            Lab.Task task = task(fields);
            if (task != null) {
                tasks.add(task);
            }
        });
        InvalidScenarioException.throwIfAny(problems);
        return new Lab(name, secret, tasks);
    }

    private Lab.@Nullable Task task(Fields fields) {
        String title = fields.require("title", "It answers", text -> text, "");
        String scenario = fields.require("scenario", "answers.yaml", text -> text, "");
        long points = fields.read("points", text -> atLeast(0, text), DEFAULT_POINTS);
        long seeds = fields.read("seeds", text -> atLeast(1, text), DEFAULT_SEEDS);
        if (scenario.isEmpty()) {
            return null;
        }
        try {
            return new Lab.Task(
                    title,
                    points,
                    (int) seeds,
                    StoredScenario.ifHeaded(source.beside(relativeToLab(scenario), "a scenario")),
                    fields.has("hunt") ? hunt(fields.section("hunt", HUNT_KEYS)) : null);
        } catch (UnreadableFileException e) {
            fields.refuse("scenario", String.valueOf(e.getMessage()));
            return null;
        }
    }

    private Lab.HuntPlan hunt(Fields fields) {
        List<String> names =
                RandomFaultKind.OF_HUNT.stream().map(RandomFaultKind::text).toList();
        return new Lab.HuntPlan(
                fields.require("runs", "200", text -> atLeast(1, text), 1L),
                Fields.readEach(
                                Tree.itemsOf(fields.find("faults")),
                                item -> Fields.name(item, "fault of a hunt", names, problems))
                        .stream()
                        .map(name -> RandomFaultKind.OF_HUNT.get(names.indexOf(name)))
                        .toList(),
                fields.list("nodes", text -> (int) atLeast(1, text)));
    }

    private static long atLeast(long least, String text) throws Malformed {
        String complaint =
                " is outside its bounds; expected at least " + least + " and at most " + AT_MOST;
        return Quantities.whole(text, least, AT_MOST, () -> Text.quoted(text) + complaint);
    }

    /** The path from the lab's folder, if an absolute one or one with {@code ..} leads into it. */
    private String relativeToLab(String scenario) {
        try {
            Path folder =
                    Path.of(source.name()).toAbsolutePath().resolveSibling("").normalize();
            Path file = folder.resolve(scenario).normalize();
            return file.startsWith(folder) ? folder.relativize(file).toString() : scenario;
        } catch (InvalidPathException e) {
            return scenario; // reported when it is read
        }
    }
}

package dev.anachron.teach.takeover;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.load.yaml.Malformed;
import dev.anachron.load.yaml.Quantities;
import dev.anachron.load.yaml.Tree;
import dev.anachron.load.yaml.TreeWriter;

import java.util.List;

/**
 * An attack that breaks one choice of settings in a "Break it" exercise. The page replays it to a
 * reader who picks that choice.
 *
 * @param lines the attack's lines of {@code faults} and {@code script}, in the order of time
 * @param untilNanos a moment by which the goal is reached
 */
public record Counterattack(List<String> settings, List<Tree.Mapping> lines, long untilNanos) {
    static List<String> changes(List<Tree.Mapping> lines) {
        return lines.stream()
                .map(line -> (line.find("client") == null ? "faults" : "script") + ".+="
                        + TreeWriter.flow(line))
                .toList();
    }

    /** A duration of a line; 0 if it has none. */
    static long nanos(Tree.Mapping line, String key) {
        try {
            return Quantities.duration(Tree.textOf(line.value(key)));
        } catch (Malformed none) {
            return 0;
        }
    }

    public JsonObject json() {
        JsonObject json = new JsonObject().put("untilNanos", untilNanos);
        settings.forEach(json.putArray("settings")::add);
        JsonArray actions = json.putArray("actions");
        lines.forEach(line -> actions.addObject()
                .put("atNanos", nanos(line, "at"))
                .put("change", changes(List.of(line)).getFirst()));
        return json;
    }
}

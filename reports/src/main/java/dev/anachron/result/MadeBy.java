package dev.anachron.result;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.report.content.JarChecksum;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Writes and reads the JSON keys that say which version of Anachron made a file, and which jars it
 * was given. The program uses one text, such as {@code 0.1.0-SNAPSHOT+3f2a1b9c0d}; files have a
 * separate key for the commit, which follows the plus sign.
 */
public final class MadeBy {
    private static final String VERSION = "anachron";
    private static final String COMMIT = "commit";
    private static final String JARS = "jars";

    private MadeBy() {}

    /** Writes {@code anachron}, and {@code commit} if the build knew it. */
    public static void put(JsonObject node, String version) {
        int plus = version.indexOf('+');
        node.put(VERSION, plus < 0 ? version : version.substring(0, plus));
        if (plus >= 0) {
            node.put(COMMIT, version.substring(plus + 1));
        }
    }

    /** Writes {@code jars}, if there are any. */
    static void put(JsonObject node, List<JarChecksum> jars) {
        if (!jars.isEmpty()) {
            JsonArray all = node.putArray(JARS);
            jars.forEach(
                    jar -> all.addObject().put("name", jar.name()).put("sha256", jar.sha256()));
        }
    }

    static List<JarChecksum> jars(JsonNode node) {
        return node.path(JARS)
                .valueStream()
                .map(jar -> new JarChecksum(
                        jar.path("name").asString(""), jar.path("sha256").asString("")))
                .toList();
    }

    /**
     * The version as one text.
     *
     * @param version the value of {@code anachron}
     */
    static String joined(String version, JsonNode node) {
        JsonNode commit = node.path(COMMIT);
        return commit.isString() ? version + "+" + commit.stringValue() : version;
    }
}

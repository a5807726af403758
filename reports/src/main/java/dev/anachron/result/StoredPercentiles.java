package dev.anachron.result;

import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renames the percentiles of latency in stored data. In format 1 of results and sweeps, up to
 * format 6 of reports and up to format 3 of scenarios, the measure {@code latency.read.p99} counted
 * only answered requests.
 */
public final class StoredPercentiles {
    private static final String KIND = "latency\\.(read|write)\\.";
    private static final String PERCENTILE = "(p[0-9]+|max)";

    /**
     * A key of {@code expect} or {@code published}. A percentile in {@code about} has always
     * counted every request.
     */
    private static final Pattern KEY =
            Pattern.compile(KIND + "(?=" + PERCENTILE + "(@[^\\s:,{}]+)?[\"']? *:)");

    /** A blank in an author's answer. */
    private static final Pattern BLANK =
            Pattern.compile("(?<=\\{)" + KIND + "(?=" + PERCENTILE + ")");

    private static final String ANSWERED = "latency.$1.answered.";

    private StoredPercentiles() {}

    /** Renames the percentiles in the text of a scenario, or in the line of one expectation. */
    public static String inText(String text) {
        return BLANK.matcher(KEY.matcher(text).replaceAll(ANSWERED)).replaceAll(ANSWERED);
    }

    /** Today's name of a stored measure. */
    static String name(String stored) {
        String key = inText(stored + ":");
        return key.substring(0, key.length() - 1);
    }

    /** Renames the expectation that each of these objects has under a key. */
    static void inExpectations(JsonNode objects, String key) {
        for (JsonNode item : objects) {
            if (item instanceof ObjectNode expectation && expectation.path(key).isString()) {
                expectation.put(key, inText(expectation.path(key).asString()));
            }
        }
    }
}

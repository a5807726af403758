package dev.anachron.result;

import dev.anachron.check.Measures;
import dev.anachron.check.SelectedMeasure;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.measure.OperationLatency;
import dev.anachron.sweep.RunMarks;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns the files of a sweep from format 1 into format 2. A line of format 1 names no format, and
 * may lack fields.
 */
final class SweepMigration {
    private static final String SENT = ".sent.";

    private SweepMigration() {}

    /** Changes the design in {@code summary.json} in place, and returns the summary. */
    static JsonNode summary(JsonNode summary) {
        if (summary.path("format").asInt(1) == 1) {
            summary.at("/sweep/cells")
                    .forEach(cell ->
                            StoredPercentiles.inExpectations(cell.path("expectations"), "expect"));
        }
        return summary;
    }

    /** Changes the line of a finished run in place, and returns it. */
    static JsonNode line(JsonNode line) {
        if (line.has("format")) {
            return line;
        }
        JsonNode measures = line.required("measures");
        if (line.path("failures").isEmpty() && measures.has("requests.answered")) {
            long failed = Stream.of("refused", "timed-out", "abandoned")
                    .mapToLong(how -> measures.path("requests." + how).asLong(0))
                    .sum();
            line.withObject("/failures/" + RunMarks.TOTAL)
                    .put("failed", failed)
                    .put("of", failed + measures.required("requests.answered").asLong());
        }
        addOutage(line);
        renamePercentiles((ObjectNode) line);
        StoredPercentiles.inExpectations(line.path("unmet"), "expect");
        return line;
    }

    /**
     * Fills in {@code table.outage}. In format 1, an outage of only some requests is a separate
     * number; it is preferred, since the measure may be shorter.
     */
    private static void addOutage(JsonNode line) {
        String name = Measures.OUTAGE.key();
        ObjectNode numbers = line.withObject("/table/numbers");
        String partial = numbers.propertyNames().stream()
                .filter(key -> key.startsWith(name + "."))
                .findFirst()
                .orElse(name);
        JsonNode millis = numbers.has(partial)
                ? numbers.get(partial)
                : line.path("measures").path(name);
        boolean atLeast = Stream.of(line.path("atLeast"), line.at("/table/atLeast"))
                .flatMap(names -> SweepJson.texts(names).stream())
                .anyMatch(key -> key.equals(name) || key.equals(partial));
        if (millis.isNumber()) {
            numbers.set(name, millis);
        }
        if (millis.isNumber() && numbers.path("clients.few-steps").asInt(0) == 0) {
            line.withObject("/table/outage")
                    .put("millis", millis.asDouble())
                    .put("atLeast", atLeast)
                    .put(
                            "requests",
                            partial.equals(name) ? "" : partial.substring(name.length() + 1))
                    .put("client", "");
        }
    }

    /**
     * Gives a plain name, such as {@code latency.read.p99}, the percentile of sent requests. If the
     * line lacks that, the percentile of answered requests stays as a lower bound.
     */
    private static void renamePercentiles(ObjectNode line) {
        ObjectNode measures = line.withObject("/measures");
        List<String> wereBounds = SweepJson.texts(line.path("atLeast"));
        ArrayNode atLeast = line.putArray("atLeast");
        wereBounds.stream().map(StoredPercentiles::name).forEach(atLeast::add);
        for (Map.Entry<String, JsonNode> stored : measures.deepCopy().properties()) {
            String name = stored.getKey();
            String answered = StoredPercentiles.name(name);
            if (name.contains(SENT)) {
                measures.set(name.replace(SENT, "."), stored.getValue());
            } else if (!answered.equals(name)) {
                measures.set(answered, stored.getValue());
                if (!measures.has(answered.replace(".answered.", SENT))
                        && hasFailures(line, name)) {
                    atLeast.add(name);
                }
            }
        }
    }

    private static boolean hasFailures(JsonNode line, String latency) {
        String kind = RunMarks.key(
                OperationLatency.of(SubjectNames.parse(SelectedMeasure.wholeOf(latency)))
                        .orElseThrow()
                        .reads(),
                SelectedMeasure.clientsOf(latency));
        return Stream.of(kind, RunMarks.TOTAL)
                .anyMatch(key -> line.path("failures").path(key).path("failed").asLong(0) > 0);
    }
}

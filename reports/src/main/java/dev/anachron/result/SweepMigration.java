package dev.anachron.result;

import dev.anachron.report.BrokenPromises;
import dev.anachron.sweep.RunMarks;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds the fields that a line of {@code sweep.jsonl} may lack. A complete line stays as it is. */
final class SweepMigration {
    private SweepMigration() {}

    /** Changes the line of a finished run in place, and returns it. */
    static JsonNode line(JsonNode line) {
        JsonNode measures = line.required("measures");
        if (line.path("failures").isEmpty() && measures.has("requests.answered")) {
            long failed = Stream.of("refused", "timed-out", "abandoned")
                    .mapToLong(how -> measures.path("requests." + how).asLong(0))
                    .sum();
            line.withObject("/failures/" + RunMarks.TOTAL)
                    .put("failed", failed)
                    .put("of", failed + measures.required("requests.answered").asLong());
        }
        ObjectNode table = line.withObject("/table");
        List<String> broke = BrokenPromises.ofSweep(
                SweepJson.texts(table.path("broke")), SweepJson.texts(line.required("violated")));
        broke.forEach(table.putArray("broke")::add);
        return line;
    }
}

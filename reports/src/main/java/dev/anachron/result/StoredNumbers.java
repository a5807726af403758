package dev.anachron.result;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Migrates the page data of a {@code report.json} up to format 6. Those formats kept numbers in
 * each variant's row, in {@code comparison} and in {@code sides}; this class moves them all into
 * {@code table.parts}.
 */
final class StoredNumbers {
    /**
     * The JSON pointer of each number within a variant's row, with the heading of its new column.
     */
    private static final List<Map.Entry<String, String>> CELLS = List.of(
            Map.entry("/asked/word", "asked promise"),
            Map.entry("/linearizable/word", "linearizable"),
            Map.entry("/staleReads", "stale reads"),
            Map.entry("/readMedian", "read median"),
            Map.entry("/readTail", "read p99"),
            Map.entry("/writeTail", "write p99"),
            Map.entry("/transactions/aborts", "aborted attempts"),
            Map.entry("/transactions/mean", "transaction mean"),
            Map.entry("/availability", "availability"),
            Map.entry("/longestWait", "longest outage"),
            Map.entry("/elections", "elections"),
            Map.entry("/safety/word", "safety properties"));

    private StoredNumbers() {}

    static void gather(ObjectNode page) {
        ArrayNode parts = page.withArray("/table/parts");
        List<ObjectNode> rows = page.path("variants")
                .valueStream()
                .map(variant -> variant.path("row"))
                .filter(JsonNode::isObject)
                .map(ObjectNode.class::cast)
                .toList();
        if (parts.isEmpty() && !page.at("/imprint/origin").asString("").equals("HISTORY")) {
            addVariants(parts, rows, page.path("asked").asString(""));
        }
        page.at("/comparison/table/parts").forEach(parts::add);
        page.at("/comparison/table/notes").forEach(page.withArray("/table/notes")::add);
        if (!page.at("/sides/rows").isEmpty()) {
            addSides(parts, page.path("sides"));
        }
        for (ObjectNode row : rows) {
            boolean transactions = !row.at("/transactions/aborts").asString("").isEmpty();
            if (row.at("/mark/style").asString("").isEmpty()) {
                row.withObject("/mark")
                        .put("what", row.at("/promises/word").asString(""))
                        .put("style", row.at("/promises/style").asString(""));
            }
            row.remove("promises");
            CELLS.forEach(cell -> row.remove(cell.getKey().split("/", -1)[1]));
            row.put("transactions", transactions);
        }
        page.at("/comparison/plots").forEach(page.putArray("dotPlots")::add);
        page.remove(List.of("asked", "sides", "comparison"));
    }

    private static void addVariants(ArrayNode parts, List<ObjectNode> rows, String asked) {
        List<Map.Entry<String, String>> cells = CELLS.stream()
                .skip(asked.isEmpty() ? 1 : 0)
                .filter(cell -> rows.stream()
                        .anyMatch(row -> !row.at(cell.getKey()).asString("").isEmpty()))
                .toList();
        if (cells.isEmpty()) {
            return;
        }
        ObjectNode table = add(
                parts,
                cells.stream()
                        .map(cell -> cell.equals(CELLS.getFirst()) ? asked : cell.getValue()));
        for (ObjectNode row : rows) {
            ArrayNode texts =
                    table.withArray("/rows").addArray().add(row.path("name").asString(""));
            cells.forEach(cell -> texts.add(row.at(cell.getKey()).asString("")));
        }
    }

    private static void addSides(ArrayNode parts, JsonNode sides) {
        ObjectNode table = add(
                parts,
                SweepJson.texts(sides.path("sides")).stream()
                        .map(side -> side + ", " + sides.path("when").asString("")));
        for (JsonNode row : sides.path("rows")) {
            ArrayNode texts =
                    table.withArray("/rows").addArray().add(row.path("variant").asString(""));
            row.path("cells")
                    .forEach(cell ->
                            texts.add("available " + cell.path("available").asString("") + "; "
                                    + cell.path("answered").asString("") + " answered"));
        }
    }

    private static ObjectNode add(ArrayNode parts, Stream<String> headings) {
        ObjectNode table = parts.addObject().put("texts", 1);
        headings.forEach(table.putArray("headings").add("variant")::add);
        table.putArray("rows");
        return table;
    }
}

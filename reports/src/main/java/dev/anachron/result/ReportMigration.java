package dev.anachron.result;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns the page of a {@code report.json} of an earlier format into one of format 9, which only
 * adds the rank of grown timeouts.
 */
final class ReportMigration {
    static final int OLDEST = 4;

    private static final Pattern CLASSES = Pattern.compile(" class=\"([^\"]*)\"");

    /**
     * The values that formats 4 and 5 may lack. The item of an array describes every item of the
     * stored array.
     */
    private static final String DEFAULTS = """
            {"subject": {"name": "", "words": ""}, "pictured": {"anchor": ""},
             "table": {"parts": [], "notes": [], "common": {"lines": []}},
             "pictures": [{"figure": $figure}], "setUpLines": {"all": [$line]},
             "overview": {"title": "", "setUp": $line, "note": "", "columns": [{"figures": [$figure]}], "first": false},
             "slides": {"all": [{"aim": "HOLDS", "slide": {"setUp": $line, "ofPicture": {"line": $line}}}]},
             "variants": [{
               "row": {"mark": {"value": "", "what": "", "but": "", "style": ""}},
               "why": {"steps": [$step]}, "turns": [$step], "charts": [{"figure": $figure}],
               "glance": $picture, "script": {"picture": $picture}, "lesson": {"questions": []}}]}
            """.replace("$figure", """
            {"heading": {"note": {"text": ""}}}""")
            .replace("$line", """
            {"variant": "", "values": [{"topic": "OTHER"}], "differing": [{"topic": "OTHER"}]}""")
            .replace("$step", """
            {"caption": {"text": ""}, "parties": {"names": []}}""")
            .replace("$picture", """
            {"wide": "", "narrow": "", "bare": "", "captions": [], "kind": "UNKNOWN",
             "drawing": {"classes": {"kind": "Classes", "names": ""}, "width": 0, "height": 0,
                         "title": "", "description": "", "marks": [], "texts": [], "omitted": []}}""");

    /** Before format 7, the lines of a set-up named no faults. */
    private static final String NO_FAULTS = """
            {"setUpLines": {"sharedFaults": "", "ownFaults": []}}""";

    /** Before format 8, the note of an overview had the settings of its columns. */
    private static final String NO_SETTINGS = """
            {"overview": {"columns": [{"settings": ""}]}}""";

    private ReportMigration() {}

    /**
     * Changes the page in place. Damaged parts stay as they are, so that the reader refuses them.
     */
    static void apply(ObjectNode page, int format) {
        if (format < 6) {
            toFormat6(page);
        }
        if (format < 7) {
            toFormat7(page);
        }
        if (format < 8) {
            toFormat8(page);
        }
    }

    private static void toFormat8(ObjectNode page) {
        fill(page, JsonTree.of(NO_SETTINGS));
        // The label of an axis now names its band, and must be short.
        for (JsonNode axis : page.path("overview").findParents("label")) {
            if (axis.path("label").asString("").startsWith("staleness: ")) {
                ((ObjectNode) axis).put("label", "staleness");
            }
        }
    }

    private static void toFormat7(ObjectNode page) {
        fill(page, JsonTree.of(NO_FAULTS));
        renamePercentiles(page);
        StoredNumbers.gather(page);
        for (JsonNode part : page.path("table").path("parts")) {
            if (part instanceof ObjectNode table) {
                markColumns(table);
            }
        }
    }

    private static void renamePercentiles(ObjectNode page) {
        for (JsonNode variant : page.path("variants")) {
            StoredPercentiles.inExpectations(
                    variant.at("/row/expectations"), ReportJson.EXPECTATION_KEY);
            for (JsonNode item : variant.path("measures")) {
                if (item instanceof ObjectNode measure && measure.path("name").isString()) {
                    measure.put(
                            "name", StoredPercentiles.name(measure.path("name").asString()));
                }
            }
        }
        if (page.get("published") instanceof ObjectNode published
                && published.get("measures") instanceof ArrayNode stored) {
            String family = published.path("family").asString("");
            List<String> names =
                    SweepJson.texts(stored).stream().map(family::concat).toList();
            List<String> currentNames =
                    names.stream().map(StoredPercentiles::name).toList();
            if (!currentNames.equals(names)) {
                currentNames.forEach(published.put("family", "").putArray("measures")::add);
            }
            published
                    .findValues("demanded")
                    .forEach(cell ->
                            StoredPercentiles.inExpectations(cell, ReportJson.EXPECTATION_KEY));
        }
    }

    private static void toFormat6(ObjectNode page) {
        fill(page, JsonTree.of(DEFAULTS));
        if (page.get("imprint") instanceof ObjectNode imprint && !imprint.has("origin")) {
            boolean changed = imprint.path("command").asString("").contains(" --set ");
            imprint.put("origin", changed ? "COMMAND" : "FILE");
        }
        if (!page.has("reply")) {
            ObjectNode reply = page.putObject("reply").put("word", "").put("more", "");
            reply.putArray("parts").addObject().put("role", "").set("text", page.get("answer"));
        }
        for (JsonNode variant : page.path("variants")) {
            if (variant.get("timeline") instanceof ObjectNode timeline && !timeline.has("marks")) {
                listMarks(timeline);
            }
            if (variant.get("row") instanceof ObjectNode row) {
                moveToStory(row, "distinction", "phrases", ", ", "With %s.");
                moveToStory(row, "departures", "sentences", " ", "Not the vendor’s defaults: %s");
            }
        }
    }

    /** Formats 4 and 5 have the classes of a timeline only in its SVG. */
    private static void listMarks(ObjectNode timeline) {
        CLASSES.matcher(timeline.path("overview").asString("")
                        + timeline.path("closeUp").asString(""))
                .results()
                .flatMap(found -> Stream.of(found.group(1).split(" ", -1)))
                .distinct()
                .forEach(timeline.putArray("marks")::add);
    }

    private static void fill(JsonNode stored, JsonNode defaults) {
        if (stored instanceof ObjectNode object && defaults.isObject()) {
            defaults.forEachEntry((key, value) -> {
                object.putIfAbsent(
                        key,
                        value.isArray()
                                ? object.arrayNode()
                                : value.isObject() ? object.objectNode() : value);
                fill(object.get(key), value);
            });
        } else if (stored.isArray()) {
            stored.forEach(item -> fill(item, defaults.path(0)));
        }
    }

    /**
     * Without marks, the leading columns hold words and no cell shows harm. A minor number is a
     * number.
     */
    private static void markColumns(ObjectNode table) {
        ArrayNode kinds = table.arrayNode();
        for (int column = 0; column < table.path("headings").size(); column++) {
            String usual = column < table.path("texts").asInt(0) ? "WORDS" : "NUMBER";
            String kind = table.at("/marks/kinds/" + column).asString(usual);
            kinds.add(kind.equals("MINOR_NUMBER") ? "NUMBER" : kind);
        }
        ArrayNode harm = table.withArray("/marks/harm");
        while (harm.size() < table.path("rows").size()) {
            harm.addArray();
        }
        table.withObject("/marks").set("kinds", kinds);
    }

    /**
     * Format 4 may describe a variant in lists of their own: its changes, and how its system
     * departed from the vendor's.
     */
    private static void moveToStory(
            ObjectNode row, String key, String list, String separator, String sentence) {
        String items = row.path(key)
                .path(list)
                .valueStream()
                .map(item -> item.asString().replace("`", ""))
                .collect(Collectors.joining(separator));
        if (!items.isEmpty()) {
            String story = row.path("story").asString("");
            row.put("story", (story + " " + sentence.replace("%s", items)).strip());
        }
        row.remove(key);
    }
}

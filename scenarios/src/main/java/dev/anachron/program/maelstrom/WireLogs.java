package dev.anachron.program.maelstrom;

import static dev.anachron.program.maelstrom.MaelstromWorkload.body;

import dev.anachron.base.LogRequest;
import dev.anachron.base.LogRequest.Entry;
import dev.anachron.base.Value;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the JSON requests of Maelstrom's workload {@code kafka}, and parses the program's replies.
 */
final class WireLogs {
    private static final String MESSAGES = "msgs";
    private static final String OFFSETS = "offsets";
    private static final String PAIRS = "for each key a list of [offset, message]";

    private WireLogs() {}

    static JsonObject ask(LogRequest request, WireNames names) {
        return switch (request) {
            case LogRequest.Send send ->
                body("send")
                        .put("key", names.log(send.key()))
                        .set("msg", WireValues.json(send.message()));
            case LogRequest.AtOffsets at -> {
                JsonObject offsets = new JsonObject();
                at.offsets().forEach((key, offset) -> offsets.put(names.log(key), offset));
                yield body(at instanceof LogRequest.Poll ? "poll" : "commit_offsets")
                        .set(OFFSETS, offsets);
            }
            case LogRequest.ListOffsets list -> {
                JsonArray keys = new JsonArray();
                list.keys().forEach(key -> keys.add(names.log(key)));
                yield body("list_committed_offsets").set("keys", keys);
            }
        };
    }

    static Value result(LogRequest request, RawObject answer, WireNames names) {
        return switch (request) {
            case LogRequest.Send _ ->
                Value.of(offset(WireValues.required(answer, "offset"), answer, "offset"));
            case LogRequest.CommitOffsets _ -> Value.NIL;
            case LogRequest.ListOffsets _ -> Entry.answer(listedOffsets(answer, names));
            case LogRequest.Poll _ -> Entry.answer(polledMessages(answer, names));
        };
    }

    private static List<Entry> listedOffsets(RawObject answer, WireNames names) {
        List<Entry> entries = new ArrayList<>();
        byKey(answer, OFFSETS, names)
                .forEach((key, raw) ->
                        entries.add(new Entry(key, offset(raw, answer, OFFSETS), Value.NIL)));
        return entries;
    }

    private static List<Entry> polledMessages(RawObject answer, WireNames names) {
        List<Entry> entries = new ArrayList<>();
        byKey(answer, MESSAGES, names).forEach((key, raw) -> {
            for (String pair : WireValues.items(answer, MESSAGES, raw)) {
                List<String> parts = RawObject.items(pair);
                if (parts == null || parts.size() != 2) {
                    throw WireValues.malformed(answer, MESSAGES, PAIRS);
                }
                long offset = offset(parts.get(0), answer, MESSAGES);
                entries.add(new Entry(key, offset, WireValues.value(parts.get(1))));
            }
        });
        return entries;
    }

    private static Map<String, String> byKey(RawObject answer, String field, WireNames names) {
        String raw = WireValues.required(answer, field);
        Map<String, String> byKey = new TreeMap<>();
        try {
            RawObject.of(raw.equals("null") ? "{}" : raw).values().forEach((key, value) -> {
                String log = names.ofLog(key);
                if (log == null) {
                    throw WireValues.malformed(answer, field, "only keys that clients have named");
                }
                byKey.put(log, value);
            });
        } catch (RawObject.MalformedException e) {
            throw WireValues.malformed(answer, field, "an object, { … }");
        }
        return byKey;
    }

    private static long offset(String raw, RawObject answer, String field) {
        if (WireValues.value(raw) instanceof Value.Int offset) {
            return offset.number();
        }
        throw WireValues.malformed(answer, field, "whole numbers as offsets");
    }
}

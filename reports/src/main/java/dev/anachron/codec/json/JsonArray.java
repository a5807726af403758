package dev.anachron.codec.json;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonGenerator;

/** An array of JSON. */
public final class JsonArray implements JsonValue {
    private final List<JsonValue> values = new ArrayList<>();

    public void add(String value) {
        add(JsonValue.of(value));
    }

    public void add(long value) {
        add(JsonValue.of(value));
    }

    public void add(JsonValue value) {
        values.add(value);
    }

    /** Adds an empty object and returns it. */
    public JsonObject addObject() {
        JsonObject object = new JsonObject();
        add(object);
        return object;
    }

    /** Adds an empty array and returns it. */
    public JsonArray addArray() {
        JsonArray array = new JsonArray();
        add(array);
        return array;
    }

    @Override
    public void write(JsonGenerator out) {
        out.writeStartArray();
        values.forEach(value -> value.write(out));
        out.writeEndArray();
    }
}

package dev.anachron.codec.json;

import java.util.ArrayList;
import java.util.List;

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
    public void write(JsonWriter out) {
        out.beginArray();
        values.forEach(value -> value.write(out));
        out.endArray();
    }
}

package dev.anachron.codec.json;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** An object of JSON. Its keys keep the order in which they were first added. */
public final class JsonObject implements JsonValue {
    private final Map<String, JsonValue> values = new LinkedHashMap<>();

    public JsonObject put(String key, @Nullable String value) {
        return set(key, JsonValue.of(value));
    }

    public JsonObject put(String key, long value) {
        return set(key, JsonValue.of(value));
    }

    public JsonObject put(String key, boolean value) {
        return set(key, JsonValue.of(value));
    }

    /** The number with all its digits; null when there is none. */
    public JsonObject put(String key, @Nullable BigDecimal value) {
        return set(key, JsonValue.of(value));
    }

    public JsonObject set(String key, JsonValue value) {
        values.put(key, value);
        return this;
    }

    /** Adds an empty object and returns it. */
    public JsonObject putObject(String key) {
        JsonObject object = new JsonObject();
        set(key, object);
        return object;
    }

    /** Adds an empty array and returns it. */
    public JsonArray putArray(String key) {
        JsonArray array = new JsonArray();
        set(key, array);
        return array;
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    @Override
    public void write(JsonGenerator out) {
        out.writeStartObject();
        values.forEach((key, value) -> value.write(out.writeName(key)));
        out.writeEndObject();
    }
}

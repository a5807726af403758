package dev.anachron.program.language;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.codec.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Converts between JSON and the plain values of a {@link JavaProgram}. */
public final class JavaValues {
    private JavaValues() {}

    public static Map<String, Object> map(JsonNode object) {
        Map<String, Object> map = new LinkedHashMap<>();
        object.properties().forEach(field -> map.put(field.getKey(), value(field.getValue())));
        return map;
    }

    private static @Nullable Object value(JsonNode json) {
        return switch (json.getNodeType()) {
            case OBJECT -> map(json);
            case ARRAY ->
                json.valueStream()
                        .map(JavaValues::value)
                        .collect(Collectors.toCollection(ArrayList::new));
            case STRING -> json.stringValue();
            case BOOLEAN -> json.booleanValue();
            case NUMBER ->
                json.isIntegralNumber() ? (Object) json.longValue() : (Object) json.doubleValue();
            default -> null;
        };
    }

    /** Keys are sorted, since the order of {@code Map.of} differs between processes. */
    public static JsonValue json(@Nullable Object value) {
        return switch (value) {
            case null -> JsonValue.raw("null");
            case Map<?, ?> map -> {
                Map<String, JsonValue> fields = new TreeMap<>();
                map.forEach((key, field) -> fields.put(String.valueOf(key), json(field)));
                JsonObject object = new JsonObject();
                fields.forEach(object::set);
                yield object;
            }
            case List<?> list -> {
                JsonArray array = new JsonArray();
                list.forEach(item -> array.add(json(item)));
                yield array;
            }
            case String _, Enum<?> _ -> JsonValue.of(value.toString());
            case Number _, Boolean _ -> JsonValue.raw(value.toString());
            default ->
                throw new IllegalArgumentException(
                        "a " + value.getClass().getSimpleName()
                                + " is no JSON value; expected a Map, List, String, Number, Boolean or null");
        };
    }
}

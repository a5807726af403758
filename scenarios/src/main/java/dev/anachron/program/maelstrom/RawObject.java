package dev.anachron.program.maelstrom;

import dev.anachron.codec.json.JsonObject;
import dev.anachron.codec.json.JsonValue;
import dev.anachron.result.JsonTree;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;

/**
 * A JSON object that keeps the text of its values, so that the receiver gets a message exactly as
 * its sender wrote it.
 *
 * @param values the values by key, in the order of the text
 */
public record RawObject(Map<String, String> values) implements JsonValue {
    /** The text is not a JSON object. */
    public static final class MalformedException extends Exception {
        private static final long serialVersionUID = 1L;

        MalformedException(String message) {
            super(message);
        }
    }

    public static RawObject of(String text) throws MalformedException {
        Map<String, String> values = new LinkedHashMap<>();
        try (JsonParser in = JsonTree.parser(text)) {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new MalformedException("expected an object, { … }");
            }
            while (in.nextToken() != JsonToken.END_OBJECT) {
                String key = in.currentName();
                in.nextToken();
                values.put(key, rawValue(in, text));
            }
            if (in.nextToken() != null) {
                throw new MalformedException("expected one object in a line");
            }
        } catch (JacksonException e) {
            TokenStreamLocation place = e.getLocation(); // null for what is nested too deeply
            throw new MalformedException(e.getOriginalMessage()
                    + (place == null ? "" : " at character " + place.getColumnNr()));
        }
        return new RawObject(values);
    }

    /** An object that Anachron made. */
    public static RawObject of(JsonObject object) {
        try {
            return of(object.line());
        } catch (MalformedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The text of the items of an array; null if the text is not an array. */
    static @Nullable List<String> items(String text) {
        List<String> items = new ArrayList<>();
        try (JsonParser in = JsonTree.parser(text)) {
            if (in.nextToken() != JsonToken.START_ARRAY) {
                return null;
            }
            while (in.nextToken() != JsonToken.END_ARRAY) {
                items.add(rawValue(in, text));
            }
            return items;
        } catch (JacksonException e) {
            return null;
        }
    }

    private static String rawValue(JsonParser in, String text) {
        int begin = (int) in.currentTokenLocation().getCharOffset();
        in.skipChildren();
        in.finishToken();
        return text.substring(begin, (int) in.currentLocation().getCharOffset());
    }

    /**
     * One text for all ways to write this JSON value: without spaces or needless escapes, and with
     * fields in order.
     */
    public static String canonical(String raw) {
        if (raw.startsWith("{")) {
            try {
                return new TreeMap<>(of(raw).values)
                        .entrySet().stream()
                                .map(field -> JsonValue.of(field.getKey()).line() + ":"
                                        + canonical(field.getValue()))
                                .collect(Collectors.joining(",", "{", "}"));
            } catch (MalformedException e) {
                throw new IllegalStateException("a part of a message is no JSON", e);
            }
        }
        List<String> items = raw.startsWith("[") ? items(raw) : null;
        if (items != null) {
            return items.stream()
                    .map(RawObject::canonical)
                    .collect(Collectors.joining(",", "[", "]"));
        }
        return raw.contains("\\")
                ? JsonValue.of(Objects.requireNonNull(string(raw))).line()
                : raw;
    }

    /** The content of a JSON string; null if this is not a string. */
    static @Nullable String string(@Nullable String raw) {
        if (raw == null || !raw.startsWith("\"")) {
            return null;
        }
        return raw.indexOf('\\') < 0
                ? raw.substring(1, raw.length() - 1)
                : JsonTree.of(raw).stringValue();
    }

    public @Nullable String raw(String key) {
        return values.get(key);
    }

    public @Nullable String text(String key) {
        return string(values.get(key));
    }

    /** A whole number; null if there is none. */
    public @Nullable Long number(String key) {
        String raw = values.get(key);
        try {
            return raw == null ? null : Long.valueOf(raw);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    @Override
    public void write(JsonGenerator out) {
        out.writeStartObject();
        values.forEach((key, value) -> out.writeName(key).writeRawValue(value));
        out.writeEndObject();
    }
}

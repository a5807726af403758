package dev.anachron.result;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads a text into the tree that Jackson's mapper would make. It uses the parser alone, since a
 * mapper takes longer to start than a thousand operations take to read.
 */
public record JsonTree(JsonParser json, boolean strict) {
    private static final JsonFactory PARSERS = new JsonFactory();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** An object has the same key twice. */
    public static final class KeyTwiceException extends StreamReadException {
        private KeyTwiceException(JsonParser json, String key) {
            super(json, "the key '" + key + "' is there twice", json.currentTokenLocation());
        }
    }

    /**
     * The one value of a text; a missing node if the text is blank. Of two equal keys, the later
     * counts.
     *
     * @throws JacksonException if it is not JSON
     */
    public static JsonNode of(String text) {
        return read(text, false);
    }

    /** As {@link #of}, but two equal keys cause a {@link KeyTwiceException}. */
    public static JsonNode strict(String text) {
        return read(text, true);
    }

    /** The tokens of a text, for readers that need their positions. */
    public static JsonParser parser(String text) {
        return PARSERS.createParser(ObjectReadContext.empty(), text);
    }

    /** The reason for an error in a text, without the parser's remarks about itself. */
    static String reason(JacksonException e) {
        return String.valueOf(e.getOriginalMessage()).replaceFirst(" \\(start marker at .*", "");
    }

    private static JsonNode read(String text, boolean strict) {
        try (JsonParser json = parser(text)) {
            JsonNode tree = new JsonTree(json, strict).value(json.nextToken());
            if (json.nextToken() != null) {
                throw new StreamReadException(
                        json, "something follows the value", json.currentTokenLocation());
            }
            return tree;
        }
    }

    /** The value that begins with this token. The parser limits the depth of the recursion. */
    private JsonNode value(@Nullable JsonToken first) {
        if (first == null) {
            return NODES.missingNode();
        }
        return switch (first) {
            case START_OBJECT -> object();
            case START_ARRAY -> array();
            case VALUE_STRING -> NODES.stringNode(json.getString());
            case VALUE_NUMBER_INT -> wholeNumber();
            case VALUE_NUMBER_FLOAT -> NODES.numberNode(json.getDoubleValue());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(json.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    private JsonNode object() {
        ObjectNode object = NODES.objectNode();
        for (String key = json.nextName(); key != null; key = json.nextName()) {
            if (strict && object.has(key)) {
                throw new KeyTwiceException(json, key);
            }
            object.set(key, value(json.nextToken()));
        }
        return object;
    }

    private JsonNode array() {
        ArrayNode array = NODES.arrayNode();
        for (JsonToken next = json.nextToken();
                next != JsonToken.END_ARRAY;
                next = json.nextToken()) {
            array.add(value(next));
        }
        return array;
    }

    private JsonNode wholeNumber() {
        return switch (json.getNumberType()) {
            case INT -> NODES.numberNode(json.getIntValue());
            case LONG -> NODES.numberNode(json.getLongValue());
            default -> NODES.numberNode(json.getBigIntegerValue());
        };
    }
}

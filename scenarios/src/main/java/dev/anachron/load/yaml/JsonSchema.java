package dev.anachron.load.yaml;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.codec.json.JsonValue;
import dev.anachron.load.yaml.Syntax.Defined;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Writes a {@link Syntax} as JSON Schema, in draft 7, which every version of yaml-language-server
 * reads. Each value may be null, since an empty value means the default.
 */
public final class JsonSchema {
    public static final String DEFINITIONS = "definitions";

    /** Words that an editor does not read as text. */
    private static final Pattern LITERAL = Pattern.compile("true|false|0|[1-9]\\d*");

    private JsonSchema() {}

    /** The schema of a whole file, without the definitions of {@link Defined}. */
    public static JsonObject document(String title, List<Key> keys) {
        JsonObject schema = new JsonObject()
                .put("$schema", "http://json-schema.org/draft-07/schema#")
                .put("title", title);
        return describeKeys(schema, keys);
    }

    public static JsonObject of(Syntax syntax) {
        JsonObject schema = new JsonObject();
        switch (syntax) {
            case Syntax.Any _ -> {}
            case Syntax.Single single -> describeSingle(schema, single);
            case Syntax.Keys(List<Key> keys) -> describeKeys(schema, keys);
            case Syntax.MapOf(Syntax value) ->
                typed(schema, "object").set("additionalProperties", of(value));
            case Syntax.ListOf(Syntax item) -> typed(schema, "array").set("items", of(item));
            case Syntax.Either(List<Syntax> forms) -> {
                JsonArray anyOf = schema.putArray("anyOf");
                forms.forEach(form -> anyOf.add(of(form)));
            }
            case Defined defined -> schema.putArray("allOf").add(reference(defined));
        }
        return schema;
    }

    /** The name under which the schema defines a syntax. */
    public static String name(Defined defined) {
        return defined.name().toLowerCase(Locale.ROOT);
    }

    /** Permits these types and null. */
    public static JsonObject typed(JsonObject schema, String... types) {
        JsonArray all = schema.putArray("type");
        List.of(types).forEach(all::add);
        all.add("null");
        return schema;
    }

    private static JsonObject reference(Defined defined) {
        return new JsonObject().put("$ref", "#/" + DEFINITIONS + "/" + name(defined));
    }

    private static void describeSingle(JsonObject schema, Syntax.Single single) {
        JsonArray words = new JsonArray();
        for (String word : single.words()) {
            words.add(LITERAL.matcher(word).matches() ? JsonValue.raw(word) : JsonValue.of(word));
        }
        if (single.only()) {
            words.add(JsonValue.NULL);
            schema.set("enum", words);
            return;
        }
        typed(schema, "string", "number");
        if (!single.words().isEmpty()) {
            schema.set("examples", words);
        }
    }

    private static JsonObject describeKeys(JsonObject schema, List<Key> keys) {
        JsonObject properties = typed(schema, "object").putObject("properties");
        for (Key key : keys) {
            // Settings depend on another key of the same map, so the map gets their definition.
            boolean settings = key.value().equals(Defined.SETTINGS);
            if (settings) {
                schema.putArray("allOf").add(reference(Defined.SETTINGS));
            }
            JsonObject value = of(settings ? Syntax.any() : key.value());
            properties.set(
                    key.name(),
                    key.meaning().isEmpty() ? value : value.put("description", key.meaning()));
        }
        return schema.put("additionalProperties", false);
    }
}

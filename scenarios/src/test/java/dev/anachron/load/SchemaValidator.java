package dev.anachron.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Validates by the keywords of JSON Schema, draft 7, that the schema of scenarios uses, and refuses
 * all others.
 */
record SchemaValidator(JsonNode root) {
    /** The paths of the values that break a rule. */
    List<String> errors(JsonNode value) {
        return errors(root, value, "");
    }

    private List<String> errors(JsonNode schema, JsonNode value, String path) {
        List<String> errors = new ArrayList<>();
        if (schema.isBoolean() && !schema.booleanValue()) {
            errors.add(path);
        }
        for (Map.Entry<String, JsonNode> keyword : schema.properties()) {
            JsonNode rule = keyword.getValue();
            switch (keyword.getKey()) {
                case "$ref" ->
                    errors.addAll(
                            errors(root.requiredAt(rule.asString().substring(1)), value, path));
                case "allOf" -> rule.forEach(one -> errors.addAll(errors(one, value, path)));
                case "if" -> {
                    if (errors(rule, value, path).isEmpty()) {
                        errors.addAll(errors(schema.get("then"), value, path));
                    }
                }
                case "items" -> {
                    if (value.isArray()) {
                        value.forEach(item -> errors.addAll(errors(rule, item, path + "/-")));
                    }
                }
                default -> {
                    if (!holds(keyword.getKey(), rule, value)) {
                        errors.add(path);
                    }
                }
            }
        }
        for (Map.Entry<String, JsonNode> entry : value.properties()) {
            for (JsonNode rule : rules(schema, entry.getKey())) {
                errors.addAll(errors(rule, entry.getValue(), path + "/" + entry.getKey()));
            }
        }
        return errors;
    }

    private boolean holds(String keyword, JsonNode rule, JsonNode value) {
        return switch (keyword) {
            case "type" -> rule.valueStream().anyMatch(type -> isOf(type.asString(), value));
            case "enum" -> rule.valueStream().anyMatch(value::equals);
            case "const" -> rule.equals(value);
            case "anyOf" ->
                rule.valueStream().anyMatch(one -> errors(one, value, "").isEmpty());
            case "required" ->
                !value.isObject() || rule.valueStream().allMatch(key -> value.has(key.asString()));
            case "properties", "patternProperties", "additionalProperties", "then" -> true;
            case "$schema", "title", "description", "examples", "definitions" -> true;
            default -> throw new IllegalArgumentException("unknown keyword " + keyword);
        };
    }

    private static boolean isOf(String type, JsonNode value) {
        return value.getNodeType().name().equalsIgnoreCase(type);
    }

    private static List<JsonNode> rules(JsonNode schema, String key) {
        List<JsonNode> rules = new ArrayList<>();
        schema.path("properties").optional(key).ifPresent(rules::add);
        schema.path("patternProperties").forEachEntry((pattern, rule) -> {
            if (Pattern.compile(pattern).matcher(key).find()) {
                rules.add(rule);
            }
        });
        if (rules.isEmpty()) {
            schema.optional("additionalProperties").ifPresent(rules::add);
        }
        return rules;
    }
}

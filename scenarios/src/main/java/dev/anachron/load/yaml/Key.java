package dev.anachron.load.yaml;

import java.util.List;

/**
 * A key of a map. The map's reader accepts the name, and the schema for editors and the manual show
 * the rest.
 *
 * @param meaning a sentence or two for the scenario's author
 * @param example a valid value for messages; empty for none
 */
public record Key(String name, Syntax value, String meaning, String example) {
    public Key(String name, Syntax value, String meaning) {
        this(
                name,
                value,
                meaning,
                value instanceof Syntax.Single single && !single.words().isEmpty()
                        ? single.words().getFirst()
                        : "");
    }

    /** A key with a single value. */
    public Key(String name, String meaning) {
        this(name, Syntax.single(), meaning);
    }

    public static List<String> names(List<Key> keys) {
        return keys.stream().map(Key::name).toList();
    }
}

package dev.anachron.histories.format;

import dev.anachron.histories.edn.Edn;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Converts Jepsen events that tools in other languages write as JSON. Keywords are texts, with or
 * without a colon, and names of fields may begin with a capital letter, as in Go.
 */
final class JsonEvent {
    private static final Set<String> KEYWORDS = Set.of(":process", ":type", ":f");
    private static final Set<String> FIELDS =
            Set.of(":index", ":time", ":process", ":type", ":f", ":value", ":key", ":error");

    private JsonEvent() {}

    /** The event with Jepsen's keywords. */
    static Edn.Fields inEdn(Edn.Fields map) {
        List<Edn> entries = new ArrayList<>(map.entries().size());
        for (int i = 0; i < map.size(); i++) {
            Edn key = field(map, map.key(i));
            Edn value = map.value(i);
            entries.add(key);
            entries.add(
                    value instanceof Edn.Str text && KEYWORDS.contains(key.text())
                            ? keyword(text)
                            : value);
        }
        return new Edn.Fields(entries, map.line(), map.column());
    }

    private static Edn field(Edn.Fields map, Edn key) {
        String name = ":" + key.name().replaceFirst("^:", "").toLowerCase(Locale.ROOT);
        return FIELDS.contains(name) && map.get(name) == null ? key.wordHere(name) : key;
    }

    private static Edn keyword(Edn.Str text) {
        String name = text.string();
        return text.wordHere(name.startsWith(":") ? name : ":" + name);
    }
}

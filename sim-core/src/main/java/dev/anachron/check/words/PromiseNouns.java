package dev.anachron.check.words;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The nouns for the promises whose names are adjectives. Output has the noun, and input may have either. */
public final class PromiseNouns {
    private static final Map<String, String> NOUNS = new TreeMap<>();

    static {
        NOUNS.put("linearizable", "linearizability");
        NOUNS.put("sequential", "sequential consistency");
        NOUNS.put("causal", "causal consistency");
        NOUNS.put("pram", "PRAM consistency");
        NOUNS.put("regular", "regular semantics");
        NOUNS.put("safe", "safe semantics");
        NOUNS.put("prefix", "prefix consistency");
        NOUNS.put("transactional-causal", "transactional causal consistency");
        NOUNS.put("serializable", "serializability");
        NOUNS.put("strict-serializable", "strict serializability");
        NOUNS.put("strong-session-serializable", "strong session serializability");
    }

    private PromiseNouns() {}

    public static String of(String promise) {
        return NOUNS.getOrDefault(promise, promise);
    }

    public static List<String> of(List<String> promises) {
        return promises.stream().map(PromiseNouns::of).toList();
    }

    /** The nouns between commas. */
    public static String listed(List<String> promises) {
        return String.join(", ", of(promises));
    }

    /** The name of the promise with this noun, which may have hyphens for its spaces; any other text as it is. */
    public static String name(String written) {
        return NOUNS.entrySet().stream()
                .filter(entry -> entry.getValue().equalsIgnoreCase(written.replace('-', ' ')))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(written);
    }
}

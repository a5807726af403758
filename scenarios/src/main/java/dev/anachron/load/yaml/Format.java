package dev.anachron.load.yaml;

import dev.anachron.text.Nearest;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Reads one scalar. */
@FunctionalInterface
public interface Format<T> {
    T read(String text) throws Malformed;

    /** A format that accepts one of these words. */
    static Format<String> oneOf(List<String> words) {
        return written -> {
            // YAML also accepts True and TRUE, and Excel changes true into TRUE.
            boolean truth = written.equalsIgnoreCase("true") || written.equalsIgnoreCase("false");
            String text = truth ? written.toLowerCase(Locale.ROOT) : written;
            if (!words.contains(text)) {
                throw new Malformed(
                        "unknown value " + Text.quoted(text) + Nearest.expectation(text, words));
            }
            return text;
        };
    }

    /** A format that accepts the name of one of these values. */
    static <T> Format<T> oneOf(List<T> values, Function<T, String> name) {
        return text -> {
            List<String> words = values.stream().map(name).toList();
            return values.get(words.indexOf(oneOf(words).read(text)));
        };
    }

    /** Reads one of the two words of YAML 1.2, true and false. */
    static boolean flag(String text) throws Malformed {
        return oneOf(List.of("true", "false")).read(text).equals("true");
    }
}

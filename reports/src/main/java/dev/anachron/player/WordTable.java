package dev.anachron.player;

import dev.anachron.base.Described;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Numbers the texts of a film in the order of first use, so that each is stored once and columns
 * hold only its index.
 */
final class WordTable {
    static final int NONE = -1;

    private final Map<String, Integer> numbers = new LinkedHashMap<>();
    private final Map<Source, Described> sources = new LinkedHashMap<>();

    private record Source(long number, Class<?> type) {}

    int number(String word) {
        return numbers.computeIfAbsent(word, _ -> numbers.size());
    }

    /** The number of an object's text. The object is kept, so that no code has to read the text. */
    int number(Described source) {
        int number = number(source.text());
        sources.putIfAbsent(new Source(number, source.getClass()), source);
        return number;
    }

    /** The object of this class that a text was made of. */
    <T extends Described> T source(long number, Class<T> type) {
        return type.cast(Objects.requireNonNull(sources.get(new Source(number, type))));
    }

    List<String> words() {
        return List.copyOf(numbers.keySet());
    }
}

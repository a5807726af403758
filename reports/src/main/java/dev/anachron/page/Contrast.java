package dev.anachron.page;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/** Two values of one type, and the phrases for the parts in which the first differs from the second. */
record Contrast<T>(T own, T other, List<String> phrases) {

    /** Adds the words for the own part if the other one differs. */
    <P> void add(Function<T, P> part, Function<P, String> words) {
        if (differs(part)) {
            phrases.add(words.apply(part.apply(own)));
        }
    }

    <P> boolean differs(Function<T, P> part) {
        return !Objects.equals(part.apply(own), part.apply(other));
    }

    /** The contrast of a part, which adds to the same phrases. */
    <P> Contrast<P> of(Function<T, P> part) {
        return new Contrast<>(part.apply(own), part.apply(other), phrases);
    }
}

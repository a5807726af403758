package dev.anachron.report.content;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Keeps what several parts of a report derive from one source, so that it is computed once. */
public final class Derived<S> {
    private final Map<Function<S, ?>, Object> results = new HashMap<>();

    /**
     * The function's result for the source. Pass a constant, since the function is the key of the
     * cache.
     */
    @SuppressWarnings("unchecked") // a function is mapped to its result
    public synchronized <T> T get(Function<S, T> function, S source) {
        return (T) results.computeIfAbsent(function, _ -> function.apply(source));
    }
}

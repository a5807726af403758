package dev.anachron.report;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Keeps what several parts of a report derive from all its variants, so that it is computed once. */
public final class Derived {
    private final Map<Function<Report, ?>, Object> results = new HashMap<>();

    /** The function's result for the report. Pass a constant, since the function is the key of the cache. */
    @SuppressWarnings("unchecked") // a function is mapped to its result
    public synchronized <T> T get(Function<Report, T> function, Report report) {
        return (T) results.computeIfAbsent(function, _ -> function.apply(report));
    }
}

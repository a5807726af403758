package dev.anachron.spi;

import dev.anachron.base.Latency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A protocol's settings as values of the right type, one for each {@link Setting} it declares. The
 * loader makes them; a missing or mistyped one here is a fault of the program, not of the user.
 */
public final class Settings {
    /** In the order of names. Each start of a node looks all of them up. */
    private final Map<String, Object> values;

    private Settings(SortedMap<String, Object> values) {
        this.values = new LinkedHashMap<>(values);
    }

    /**
     * Takes values by setting name: {@link Long} nanoseconds for a duration, {@link Range} for a
     * range, {@link Latency} for a duration that is drawn, {@link String} for a choice,
     * {@link Boolean}, {@link Long} for a number or a size in bytes, {@link Double} for a decimal
     * number or a share, {@code List<String>} for names. A setting without default that was not
     * given is missing.
     */
    public static Settings of(Map<String, ?> values) {
        return new Settings(new TreeMap<>(values));
    }

    /** A copy of the settings in which one setting has another value. */
    public Settings with(String name, Object value) {
        SortedMap<String, Object> changed = new TreeMap<>(values);
        changed.put(name, value);
        return new Settings(changed);
    }

    /** A span between two durations, ends included. */
    public record Range(long lowNanos, long highNanos) {}

    /** Whether the setting was given or has a default. */
    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** Whether both have the same value for a setting, or none. */
    public boolean agree(Settings other, String name) {
        return Objects.equals(values.get(name), other.values.get(name));
    }

    public long duration(String name) {
        return get(name, Long.class);
    }

    /** For a setting that may be missing. */
    public long duration(String name, long otherwise) {
        return has(name) ? duration(name) : otherwise;
    }

    public List<Long> durations(String name) {
        return ((List<?>) get(name, List.class)).stream().map(Long.class::cast).toList();
    }

    public Range range(String name) {
        return get(name, Range.class);
    }

    public Latency latency(String name) {
        return get(name, Latency.class);
    }

    public String choice(String name) {
        return get(name, String.class);
    }

    public String word(String name) {
        return get(name, String.class);
    }

    public boolean flag(String name) {
        return get(name, Boolean.class);
    }

    public long number(String name) {
        return get(name, Long.class);
    }

    /** For a setting that may be missing. */
    public long number(String name, long otherwise) {
        return has(name) ? number(name) : otherwise;
    }

    /** In bytes, or bytes per second. */
    public long size(String name) {
        return get(name, Long.class);
    }

    public double decimal(String name) {
        return get(name, Double.class);
    }

    public double share(String name) {
        return get(name, Double.class);
    }

    public List<String> names(String name) {
        return ((List<?>) get(name, List.class)).stream().map(String::valueOf).toList();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Settings that && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return values.toString();
    }

    <T> T get(String name, Class<T> type) {
        Object value = values.get(name);
        if (!type.isInstance(value)) {
            throw new IllegalStateException(
                    "setting '" + name + "' is " + value + ", not a " + type.getSimpleName());
        }
        return type.cast(value);
    }
}

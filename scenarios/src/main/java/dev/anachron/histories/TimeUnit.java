package dev.anachron.histories;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The units of {@code :time}. */
public enum TimeUnit {
    NANOSECONDS("ns", "nanoseconds", 0),
    MICROSECONDS("us", "microseconds", 3),
    MILLISECONDS("ms", "milliseconds", 6),
    SECONDS("s", "seconds", 9);

    private final String text;
    private final String title;
    private final int exponent;

    TimeUnit(String text, String title, int exponent) {
        this.text = text;
        this.title = title;
        this.exponent = exponent;
    }

    /** The unit with this short or long name; null for none. */
    public static @Nullable TimeUnit of(String name) {
        return Stream.of(values())
                .filter(unit -> unit.text.equals(name) || unit.title.equals(name))
                .findFirst()
                .orElse(null);
    }

    /** The names for the command line. */
    public static List<String> names() {
        return Stream.of(values()).map(unit -> unit.text).toList();
    }

    public String title() {
        return title;
    }

    /** The power of ten that gives nanoseconds. */
    public int exponent() {
        return exponent;
    }
}

package dev.anachron.spi;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A setting of a protocol, a workload or a fault. The loader checks scenarios with it, and the
 * reference lists it.
 *
 * <p>Requirements are declared, so that the loader can point out a setting without effect. Watching
 * a run would not show that, since protocols read all settings at the start, and a second run per
 * setting is too slow.
 *
 * @param name as written in YAML, for example {@code election-timeout}
 * @param kind the form of its value
 * @param fallback the default, written as in YAML; empty if it has none
 * @param choices the admissible words, for {@link Kind#CHOICE} and {@link Kind#NAMES}
 * @param meaning one sentence
 * @param requirements it has an effect only if all of them are met
 * @param freeValues other values that a hunt (a search for failing runs) may try
 */
public record Setting(
        String name,
        Kind kind,
        String fallback,
        List<String> choices,
        String meaning,
        List<Requirement> requirements,
        List<String> freeValues) {

    /** A setting that a hunt leaves as it is. */
    public Setting(
            String name,
            Kind kind,
            String fallback,
            List<String> choices,
            String meaning,
            List<Requirement> requirements) {
        this(name, kind, fallback, choices, meaning, requirements, List.of());
    }

    /** A setting that always applies. */
    public Setting(String name, Kind kind, String fallback, List<String> choices, String meaning) {
        this(name, kind, fallback, choices, meaning, List.of());
    }

    /** This setting for scenarios that meet all these requirements; in others it has no effect. */
    public Setting needing(Requirement... all) {
        return new Setting(name, kind, fallback, choices, meaning, List.of(all), freeValues);
    }

    /**
     * This setting with other values for a hunt to try. No promise may depend on it; choose
     * thresholds that short runs reach.
     */
    public Setting free(String... values) {
        return new Setting(name, kind, fallback, choices, meaning, requirements, List.of(values));
    }

    /**
     * This setting, a list of an enum's names, with a requirement for each name. The function
     * returns null for a name without one.
     */
    public <E extends Enum<E>> Setting eachNeeding(
            E[] names, Function<E, @Nullable Requirement> requirement) {
        List<Requirement> all = new ArrayList<>();
        for (E constant : names) {
            Requirement needed = requirement.apply(constant);
            if (needed != null) {
                all.add(needed.forName(Spelling.of(constant)));
            }
        }
        return needing(all.toArray(Requirement[]::new));
    }

    /** The forms a value may take. */
    public enum Kind {
        /** {@code 50ms}. */
        DURATION,
        /** {@code -5ms}: a duration that may be negative. */
        SIGNED_DURATION,
        /** {@code 150ms..300ms}; a single duration is a range of one. */
        DURATION_RANGE,
        /** {@code [0ms, 25ms]}: a list of durations. */
        DURATIONS,
        /** {@code 2ms}, {@code exponential: 2ms}: a duration that is drawn each time. */
        LATENCY,
        /** One of the choices. */
        CHOICE,
        /** {@code true} or {@code false}. */
        FLAG,
        /** A whole number, up to a million. */
        NUMBER,
        /** A whole number, up to the number of nodes. A greater default means all nodes. */
        NODES,
        /** A whole number, less than the number of nodes. A greater default means all but one. */
        PEERS,
        /** A number that may have decimals, from 0 to 1000. */
        DECIMAL,
        /** {@code 5%}, {@code -20%}, {@code 200ppm}: a share, kept as a fraction. */
        SHARE,
        /** {@code 64KB}: a number of bytes. */
        SIZE,
        /** {@code 1MB/s}: bytes per second. */
        BANDWIDTH,
        /** Any word. */
        WORD,
        /** A list of the choices, for example bug switches. */
        NAMES
    }

    public static Setting duration(String name, String fallback, String meaning) {
        return new Setting(name, Kind.DURATION, fallback, List.of(), meaning);
    }

    public static Setting signedDuration(String name, String fallback, String meaning) {
        return new Setting(name, Kind.SIGNED_DURATION, fallback, List.of(), meaning);
    }

    public static Setting latency(String name, String fallback, String meaning) {
        return new Setting(name, Kind.LATENCY, fallback, List.of(), meaning);
    }

    public static Setting size(String name, String fallback, String meaning) {
        return new Setting(name, Kind.SIZE, fallback, List.of(), meaning);
    }

    public static Setting bandwidth(String name, String fallback, String meaning) {
        return new Setting(name, Kind.BANDWIDTH, fallback, List.of(), meaning);
    }

    public static Setting range(String name, String fallback, String meaning) {
        return new Setting(name, Kind.DURATION_RANGE, fallback, List.of(), meaning);
    }

    public static Setting durations(String name, String fallback, String meaning) {
        return new Setting(name, Kind.DURATIONS, fallback, List.of(), meaning);
    }

    public static Setting choice(
            String name, String fallback, List<String> choices, String meaning) {
        return new Setting(name, Kind.CHOICE, fallback, choices, meaning);
    }

    public static Setting word(String name, String meaning) {
        return new Setting(name, Kind.WORD, "", List.of(), meaning);
    }

    public static Setting flag(String name, String fallback, String meaning) {
        return new Setting(name, Kind.FLAG, fallback, List.of(), meaning);
    }

    public static Setting number(String name, String fallback, String meaning) {
        return new Setting(name, Kind.NUMBER, fallback, List.of(), meaning);
    }

    public static Setting nodes(String name, String fallback, String meaning) {
        return new Setting(name, Kind.NODES, fallback, List.of(), meaning);
    }

    public static Setting peers(String name, String fallback, String meaning) {
        return new Setting(name, Kind.PEERS, fallback, List.of(), meaning);
    }

    public static Setting decimal(String name, String fallback, String meaning) {
        return new Setting(name, Kind.DECIMAL, fallback, List.of(), meaning);
    }

    public static Setting share(String name, String fallback, String meaning) {
        return new Setting(name, Kind.SHARE, fallback, List.of(), meaning);
    }

    public static Setting names(String name, List<String> choices, String meaning) {
        return new Setting(name, Kind.NAMES, "", choices, meaning);
    }
}

package dev.anachron.lab;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A step in building a {@link Trial}: the moment at which a fault begins. Each method that names
 * the fault adds it, and returns the trial.
 */
public final class Moment {
    private final Trial trial;
    private final String at;
    private @Nullable String lasting;

    Moment(Trial trial, String at) {
        this.trial = trial;
        this.at = at;
    }

    /** Ends the fault after this time. Otherwise it lasts until the end of the run. */
    public Moment lasting(String span) {
        lasting = span;
        return this;
    }

    /**
     * Cuts the network into these sides, each with its members separated by spaces, for example
     * {@code n1 c1}.
     */
    public Trial partition(String... sides) {
        return fault(
                "partition",
                Stream.of(sides)
                        .map(side -> "[" + String.join(", ", side.trim().split("\\s+")) + "]")
                        .collect(Collectors.joining(", ", "[", "]")));
    }

    /** Crashes a node, or a target such as {@code leader}; it restarts when the fault ends. */
    public Trial crash(String target) {
        return fault("crash", target);
    }

    /** Stops a process for a while, as a garbage collection does. */
    public Trial pause(String target) {
        return fault("pause", target);
    }

    /**
     * Any fault of the catalogue.
     *
     * @param kind for example {@code delay}
     * @param value as YAML writes it, for example <code>{ add: 100ms }</code>
     */
    public Trial fault(String kind, String value) {
        String end = lasting == null ? "" : ", for: " + lasting;
        return trial.fault("{ at: " + at + end + ", " + kind + ": " + value + " }");
    }
}

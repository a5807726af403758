package dev.anachron.scenario;

import java.util.List;

/**
 * The choices that a nemesis (a generator of random faults) drew from the seed, for readers. The
 * set-up already includes them.
 *
 * @param values the choices in order
 * @param faults the faults in the notation of scenarios
 */
public record Drawn(List<Value> values, List<String> faults) {
    /** There is no nemesis. */
    public static final Drawn NOTHING = new Drawn(List.of(), List.of());

    public Drawn {
        values = List.copyOf(values);
        faults = List.copyOf(faults);
    }

    /** A choice: {@code nodes} and {@code 5}. */
    public record Value(String name, String text) {}

    public boolean isNothing() {
        return values.isEmpty() && faults.isEmpty();
    }
}

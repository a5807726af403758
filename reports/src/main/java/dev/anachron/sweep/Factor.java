package dev.anachron.sweep;

import java.util.Map;
import java.util.Objects;

/**
 * A setting that a sweep varies.
 *
 * @param index the setting's place in the {@link Cell#sets} of every cell
 * @param words a noun phrase without its article
 * @param numbers for each {@code path=value}, the value in the unit; empty unless all are different
 *     numbers
 */
public record Factor(
        int index, String path, String words, String unit, Map<String, Double> numbers) {
    public boolean isNumeric() {
        return !numbers.isEmpty();
    }

    public double number(Cell cell) {
        return Objects.requireNonNull(numbers.get(cell.sets().get(index)));
    }

    /**
     * Whether the value is a protocol's time of 0 ms, which usually means "never" and so is not the
     * shortest time.
     */
    public boolean maySwitchOff(Cell cell) {
        return path.startsWith("cluster.settings.") && unit.equals("ms") && number(cell) == 0;
    }

    /** For example {@code read quorum = 3}. */
    String at(String values) {
        return words + " = " + values;
    }

    /** The value as it was written. */
    public String value(Cell cell) {
        return cell.sets().get(index).substring(path.length() + 1);
    }
}

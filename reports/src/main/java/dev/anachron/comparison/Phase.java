package dev.anachron.comparison;

import dev.anachron.spi.Spelling;

import java.io.Serializable;

/**
 * The part of a run to which a request belongs: before, during or after the faults.
 *
 * @param fault the noun for the fault of a phase {@code DURING}; empty if it has all faults of the
 *     run
 */
public record Phase(Part part, String fault) implements Serializable {
    /** The only phase of a run that no fault divides. */
    public static final Phase ALL = new Phase(Part.ALL, "");

    public static final Phase BEFORE = new Phase(Part.BEFORE, "");
    public static final Phase AFTER = new Phase(Part.AFTER, "");

    /** In the order of a table. */
    public enum Part {
        ALL,
        BEFORE,
        DURING,
        AFTER
    }

    public boolean isDuring() {
        return part == Part.DURING;
    }

    /** The name of its part in files. */
    public String key() {
        return Spelling.of(part);
    }
}

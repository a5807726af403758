package dev.anachron.picture.figure;

import dev.anachron.spi.Spelling;

/** The distribution of numbers along an axis. */
public enum Scale {
    LINEAR,
    /** Logarithmic; its numbers are positive. */
    LOG,
    /** Logarithmic from 1 on and linear below, so that there is a place for 0. */
    SYMLOG,
    /**
     * Percentiles below 100, each further nine as wide as the one before: 0, 90, 99 and 99.9 are
     * equally far apart.
     */
    NINES;

    /** How far 0 lies below 1, in powers of ten. */
    private static final double BELOW_ONE = 0.6;

    /** The position of a number on a line. Only differences of positions have a meaning. */
    public double position(double value) {
        return switch (this) {
            case LINEAR -> value;
            case LOG -> StrictMath.log10(value);
            case SYMLOG -> value >= 1 ? StrictMath.log10(value) : BELOW_ONE * (value - 1);
            case NINES -> -StrictMath.log10(1 - value / 100);
        };
    }

    /** The name in listings. */
    public String text() {
        return Spelling.of(this);
    }
}

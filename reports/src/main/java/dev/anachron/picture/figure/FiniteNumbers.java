package dev.anachron.picture.figure;

/** Refuses numbers that a picture cannot show. */
final class FiniteNumbers {
    private FiniteNumbers() {}

    static double require(double value, String what) {
        if (!Double.isFinite(value)) {
            throw new IllegalArgumentException(what + " must be finite, not " + value);
        }
        return value;
    }
}

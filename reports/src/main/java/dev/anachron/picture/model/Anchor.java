package dev.anachron.picture.model;

/** The part of a text that is at its position. */
public enum Anchor {
    START,
    MIDDLE,
    END;

    /** The distance from the left edge of a text to this part. */
    public double before(double width) {
        return this == START ? 0 : this == MIDDLE ? width / 2 : width;
    }
}

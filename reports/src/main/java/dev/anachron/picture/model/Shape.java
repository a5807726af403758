package dev.anachron.picture.model;

/** The shape of a mark. Different kinds differ in shape as well as in colour. */
public enum Shape {
    CIRCLE,
    SQUARE,
    TRIANGLE,
    DIAMOND,
    HOLLOW_DIAMOND,
    CROSS;

    /** Whether the shape is an outline, not filled. */
    public boolean open() {
        return this == CROSS || this == HOLLOW_DIAMOND;
    }
}

package dev.anachron.picture.model;

/** The ways to fill a shape or to draw a line. */
public enum Pen {
    FULL(0, 1, 0, 0),
    /** For marks that may hide each other. */
    TRANSLUCENT(0, 0.75, 0, 0),
    /** For many marks, so that lines of their colour stand out. */
    FAINT(0, 0.55, 0, 0),
    /** For areas through which lines and other areas show. */
    WASH(0, 0.18, 0, 0),
    /** For boxes with texts, which hide the marks behind it. */
    PALE(0, 0.24, 0, 0),
    OUTLINE(2, 1, 0, 0),
    THICK(2.5, 1, 0, 0),
    HEAVY(4, 1, 0, 0),
    DASHED(2.5, 1, 7, 5),
    THIN(1, 1, 0, 0),
    DOTTED(1, 1, 3, 3);

    private final double width;
    private final double strength;
    private final int dash;
    private final int gap;

    Pen(double width, double strength, int dash, int gap) {
        this.width = width;
        this.strength = strength;
        this.dash = dash;
        this.gap = gap;
    }

    public boolean fills() {
        return width == 0;
    }

    public double width() {
        return width;
    }

    /** The share of the full colour. */
    public double strength() {
        return strength;
    }

    /** The length of a dash; 0 for a solid line. */
    public int dash() {
        return dash;
    }

    public int gap() {
        return gap;
    }
}

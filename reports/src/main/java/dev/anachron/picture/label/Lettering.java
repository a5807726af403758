package dev.anachron.picture.label;

/** The look of a text: its classes in the page's style sheet, and the size and weight that they give it. */
public record Lettering(String cssClass, double size, boolean bold) {
    public static final Lettering MUTED = new Lettering("m", 13, false);
    public static final Lettering SMALL = new Lettering("small", 13, false);
    public static final Lettering BOLD = new Lettering("b", 13, true);
    public static final Lettering BIG = new Lettering("big", 15, true);

    public static final Lettering TICK = new Lettering("tick", 12, false);
    public static final Lettering LANE = new Lettering("lane-name", 13, true);
    public static final Lettering FAULT = new Lettering("fault-label", 12, true);
    public static final Lettering REIGN = new Lettering("reign-label", 11.5, true);
    public static final Lettering VALUE = new Lettering("value", 11, true);
    public static final Lettering CALL = new Lettering("call", 13, true);

    /** With more classes, which only give it colours. */
    public Lettering and(String colours) {
        return new Lettering(cssClass + " " + colours, size, bold);
    }

    public double width(String words) {
        return Glyphs.width(words, size, bold);
    }
}

package dev.anachron.picture.model;

/** The look of a text. With classes, size and weight are those that the style sheet gives them. */
public record Lettering(double size, boolean bold, Style style) {
    public static Lettering of(double size, boolean bold, Role role) {
        // The green of writes is light, so that it differs from reads in grey. Letters need a
        // darker one.
        return new Lettering(
                size, bold, new Style.Paint(role == Role.WRITE ? Role.SECOND : role, Pen.FULL));
    }

    /** Creates a lettering in the colour of ordinary text. */
    public static Lettering plain(double size, boolean bold) {
        return of(size, bold, Role.MARK);
    }

    public static Lettering muted(double size) {
        return of(size, false, Role.PLAIN);
    }

    public static Lettering of(double size, boolean bold, String classes) {
        return new Lettering(size, bold, new Style.Classes(classes));
    }

    /** Adds classes, which only give the lettering colours. */
    public Lettering and(Style.Classes colours) {
        return new Lettering(
                size, bold, style instanceof Style.Classes own ? own.and(colours) : colours);
    }

    public double width(String words) {
        return Glyphs.width(words, size, bold);
    }
}

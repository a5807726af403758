package dev.anachron.picture.model;

import java.util.stream.Stream;

/** The look of a text. With classes, size and weight are those that the style sheet gives them. */
public record TextStyle(double size, boolean bold, Style style) {
    public static TextStyle of(double size, boolean bold, Role role) {
        // The green of writes is light, so that it differs from reads in grey. Letters need a
        // darker one.
        return new TextStyle(
                size, bold, new Style.Paint(role == Role.WRITE ? Role.SECOND : role, Pen.FULL));
    }

    /** Creates a lettering in the colour of ordinary text. */
    public static TextStyle plain(double size, boolean bold) {
        return of(size, bold, Role.MARK);
    }

    public static TextStyle muted(double size) {
        return of(size, false, Role.PLAIN);
    }

    public static TextStyle of(double size, boolean bold, String classes) {
        return new TextStyle(size, bold, new Style.Classes(classes));
    }

    /** Adds classes, which only give the lettering colours. */
    public TextStyle and(Style.Classes colours) {
        return new TextStyle(
                size, bold, style instanceof Style.Classes own ? own.and(colours) : colours);
    }

    /** The width of the widest of these texts; 0 if there is none. */
    public double widest(Stream<String> texts) {
        return texts.mapToDouble(this::width).max().orElse(0);
    }

    public double width(String words) {
        return Glyphs.width(words, size, bold);
    }
}

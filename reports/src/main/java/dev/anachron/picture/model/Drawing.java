package dev.anachron.picture.model;

import java.util.List;
import java.util.stream.Stream;

/**
 * A still picture with the position of every element. Renderers only scale it.
 *
 * @param classes the picture's classes in the page's style sheet
 * @param title the picture's finding; empty if the page says it
 * @param description the text for screen readers
 * @param marks in the order of painting
 * @param texts above all marks
 * @param omitted the texts that the picture needs, and that found no place
 */
public record Drawing(
        Style.Classes classes,
        double width,
        double height,
        String title,
        String description,
        List<Mark> marks,
        List<Text> texts,
        List<String> omitted) {
    /** No picture. */
    public static final Drawing NONE =
            new Drawing(new Style.Classes(""), 0, 0, "", "", List.of(), List.of(), List.of());

    public Drawing {
        marks = List.copyOf(marks);
        texts = List.copyOf(texts);
        omitted = List.copyOf(omitted);
    }

    /** A drawing of the same size with other content. */
    public Drawing with(List<Mark> otherMarks, List<Text> otherTexts) {
        return new Drawing(
                classes, width, height, title, description, otherMarks, otherTexts, omitted);
    }

    /** This drawing with the content of another on top. */
    public Drawing under(Drawing other) {
        return new Drawing(
                classes,
                width,
                height,
                title,
                description,
                Stream.concat(marks.stream(), other.marks.stream()).toList(),
                Stream.concat(texts.stream(), other.texts.stream()).toList(),
                Stream.concat(omitted.stream(), other.omitted.stream()).toList());
    }

    /** For a page, which has its own heading. */
    public Drawing untitled() {
        return new Drawing(classes, width, height, "", description, marks, texts, omitted);
    }

    /** The classes of the page's style sheet that its marks have. */
    public List<String> classNames() {
        return Mark.simple(marks).stream()
                .map(mark -> mark.style() instanceof Style.Classes own ? own.names() : "")
                .distinct()
                .flatMap(names -> Stream.of(names.split(" ", -1)))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }
}

package dev.anachron.picture.figure;

import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Role;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A chart as data, without its size and colours. Figures with equal content are equal.
 *
 * @param heading the texts around the picture
 * @param x from left to right
 * @param y from bottom to top
 * @param series the marks, in the order of drawing
 * @param bands shaded stretches behind the marks
 * @param guides reference lines
 */
public record Figure(
        Heading heading,
        Axis x,
        Axis y,
        List<Series> series,
        List<Band> bands,
        List<Guide> guides) {
    public Figure {
        series = List.copyOf(series);
        bands = List.copyOf(bands);
        guides = List.copyOf(guides);
    }

    /** A figure without bands and guides. */
    public Figure(Heading heading, Axis x, Axis y, List<Series> series) {
        this(heading, x, y, series, List.of(), List.of());
    }

    /**
     * The texts around a picture.
     *
     * @param title the picture's finding, or else its subject
     * @param subtitle the numbers behind it, in one short line
     * @param alt the text for screen readers
     * @param notice the text in the middle of a picture without marks; otherwise empty
     * @param note the details that are too much for a slide
     */
    public record Heading(String title, String subtitle, String alt, String notice, Note note) {
        /** A heading without a note. */
        public Heading(String title, String subtitle, String alt, String notice) {
            this(title, subtitle, alt, notice, Note.NONE);
        }
    }

    /** Sentences for the caption in a page; empty for none. */
    public record Note(String text) {
        public static final Note NONE = new Note("");
    }

    /** The note, followed by the explanation of this kind of chart. */
    public String caption(String explanation) {
        return (heading.note().text() + " " + explanation).trim();
    }

    /** A labelled stretch of x, for example while a fault acts. */
    public record Band(double from, double to, String label) {
        public Band {
            FiniteNumbers.require(from, "a band");
            FiniteNumbers.require(to, "a band");
        }
    }

    /** A labelled vertical line at a value of x. */
    public record Guide(double at, String label) {
        public Guide {
            FiniteNumbers.require(at, "a guide");
        }
    }

    public Figure with(Heading other) {
        return new Figure(other, x, y, series, bands, guides);
    }

    public Figure withSeries(List<Series> marks) {
        return new Figure(heading, x, y, marks, bands, guides);
    }

    Figure onAxes(Axis otherX, Axis otherY) {
        return new Figure(heading, otherX, otherY, series, bands, guides);
    }

    public String title() {
        return heading.title();
    }

    public String subtitle() {
        return heading.subtitle();
    }

    public String alt() {
        return heading.alt();
    }

    /** The series in the legend. Series with the same name and colour share a key. */
    public List<Series> legend() {
        Map<List<Object>, Series> keys = new LinkedHashMap<>();
        series.stream()
                .filter(series -> !series.name().isEmpty())
                .forEach(series -> keys.putIfAbsent(List.of(series.name(), series.role()), series));
        return List.copyOf(keys.values());
    }

    /**
     * The series in the lane "no answer", a strip above the plot for requests without a latency.
     */
    List<Series> inLane() {
        return series.stream()
                .filter(some -> some instanceof Series.Rug rug && rug.edge() == Series.Edge.TOP)
                .toList();
    }

    /** The series with these names, and unnamed ones in their colours; all if no name matches. */
    public Figure only(List<String> names) {
        List<Role> roles = series.stream()
                .filter(series -> names.contains(series.name()))
                .map(Series::role)
                .toList();
        List<Series> kept = series.stream()
                .filter(series -> series.name().isEmpty()
                        ? roles.contains(series.role())
                        : names.contains(series.name()))
                .toList();
        return kept.isEmpty() ? this : withSeries(kept);
    }

    /** The figure in the format of a slide. */
    public Drawing drawing() {
        return drawing("");
    }

    /** The drawing for a file, with the name of its run in a corner. */
    public Drawing drawing(String source) {
        return FigureLayout.of(this, source);
    }

    /** A figure with lanes and a bare x axis, as a part of a slide. */
    public Drawing flat(double width, double height) {
        return FigureLayout.flat(this, width, height);
    }

    /** The figure without its heading, legible on a phone. */
    public Drawing compact() {
        return FigureLayout.compact(this);
    }
}

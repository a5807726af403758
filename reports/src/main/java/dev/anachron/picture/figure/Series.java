package dev.anachron.picture.figure;

import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;

import java.util.List;
import java.util.stream.Stream;

/**
 * A group of marks of one kind and colour in a chart, such as points, a line or bars. The set is
 * closed, since every renderer draws every kind. Results store these records, so their names and
 * components must stay.
 */
public sealed interface Series {
    /** The name in the legend; empty if the series has no key. */
    String name();

    Role role();

    /** The series that have marks, so that a legend names nothing that the picture lacks. */
    static List<Series> withMarks(Series... all) {
        return Stream.of(all).filter(series -> !isEmpty(series)).toList();
    }

    private static boolean isEmpty(Series series) {
        return switch (series) {
            case Points points -> points.points().isEmpty();
            case Line line -> line.vertices().isEmpty();
            case Bars bars -> bars.tops().isEmpty();
            case Cards cards -> cards.cards().isEmpty();
            case Cells cells -> cells.cells().isEmpty();
            case Ways ways -> ways.ways().isEmpty();
            case Links links -> links.links().isEmpty();
            case Spans spans -> spans.spans().isEmpty();
            case Labels labels -> labels.labels().isEmpty();
            case Rug rug -> rug.at().isEmpty();
            case Area _ -> false;
        };
    }

    /** A place in a picture. */
    record Vertex(double x, double y) {
        public Vertex {
            FiniteNumbers.require(x, "a place");
            FiniteNumbers.require(y, "a place");
        }
    }

    /**
     * A mark at a place.
     *
     * @param emphasised whether the mark is drawn larger
     * @param note a few words beside the mark; empty for none
     */
    record Point(Vertex at, boolean emphasised, String note) {
        public static Point of(double x, double y) {
            return new Point(new Vertex(x, y), false, "");
        }

        public static Point emphasised(double x, double y) {
            return new Point(new Vertex(x, y), true, "");
        }

        public Point noted(String words) {
            return new Point(at, emphasised, words);
        }
    }

    /** Single marks. */
    record Points(String name, Role role, Shape shape, List<Point> points) implements Series {
        public Points {
            points = List.copyOf(points);
        }
    }

    /**
     * A line from left to right.
     *
     * @param stepped whether a height stays until the next point
     * @param dashed whether the line has gaps, for the less important of two lines with one colour
     */
    record Line(String name, Role role, boolean stepped, boolean dashed, List<Vertex> vertices)
            implements Series {
        public Line {
            vertices = List.copyOf(vertices);
        }

        public static Line straight(String name, Role role, List<Vertex> vertices) {
            return new Line(name, role, /* stepped= */ false, /* dashed= */ false, vertices);
        }

        public static Line steps(String name, Role role, List<Vertex> vertices) {
            return new Line(name, role, /* stepped= */ true, /* dashed= */ false, vertices);
        }

        public Line dashedIf(boolean gaps) {
            return new Line(name, role, stepped, gaps, vertices);
        }
    }

    /** A translucent area within an outline, such as the band of a confidence interval. */
    record Area(String name, Role role, List<Vertex> outline) implements Series {}

    /**
     * Bars from the bottom up.
     *
     * @param width of every bar, in units of x, around its place
     */
    record Bars(String name, Role role, double width, List<Vertex> tops) implements Series {
        public Bars {
            FiniteNumbers.require(width, "a bar's width");
            tops = List.copyOf(tops);
        }
    }

    /** A framed text; {@code at} is its middle. */
    record Card(Vertex at, String words) {}

    /**
     * Framed texts, each behind a mark.
     *
     * @param shape the mark's shape
     * @param dashed whether the frames have gaps, for less certain things
     */
    record Cards(String name, Role role, Shape shape, boolean dashed, List<Card> cards)
            implements Series {
        public Cards {
            cards = List.copyOf(cards);
        }
    }

    /**
     * A box with two lines of text; {@code at} is its middle.
     *
     * @param mark the upper line, in bold
     * @param words the lower line; empty for none
     * @param framed whether the box is emphasised
     */
    record Cell(Vertex at, String mark, String words, boolean framed) {}

    /**
     * Boxes of one size.
     *
     * @param width in units of x
     * @param height in units of y
     */
    record Cells(String name, Role role, double width, double height, List<Cell> cells)
            implements Series {
        public Cells {
            FiniteNumbers.require(width, "a cell's width");
            FiniteNumbers.require(height, "a cell's height");
            cells = List.copyOf(cells);
        }
    }

    /** The style of a line. */
    enum Pen {
        FULL,
        DASHED,
        THIN
    }

    /** Separate straight lines, each between two positions. */
    record Ways(String name, Role role, Pen pen, List<Link> ways) implements Series {
        public Ways {
            ways = List.copyOf(ways);
        }
    }

    /** From one place to another; between cards, the ends are the cards' middles. */
    record Link(Vertex from, Vertex to) {}

    /** Lines between the edges of cards. */
    record Links(String name, Role role, List<Link> links) implements Series {
        public Links {
            links = List.copyOf(links);
        }
    }

    /** The part of its lane that a span fills. */
    enum Height {
        FULL,
        /** A narrow strip under the full ones. */
        THIN
    }

    /**
     * A stretch of a lane.
     *
     * @param lane the number of the lane, from 0 at the top
     * @param label a few words at its beginning; empty for none
     */
    record Span(int lane, double from, double to, String label) {
        public Span {
            FiniteNumbers.require(from, "a span");
            FiniteNumbers.require(to, "a span");
        }
    }

    /** Stretches of lanes; the y axis must be {@link Axis.Lanes}. */
    record Spans(String name, Role role, Height height, List<Span> spans) implements Series {
        public Spans {
            spans = List.copyOf(spans);
        }
    }

    /** A text to the right of the plot, at this height. */
    record Label(double y, String words) {
        public Label {
            FiniteNumbers.require(y, "a label");
        }
    }

    /** Texts to the right of the plot, where they cover no marks. */
    record Labels(String name, Role role, List<Label> labels) implements Series {
        public Labels {
            labels = List.copyOf(labels);
        }

        public static Labels single(Role role, double y, String words) {
            return new Labels("", role, List.of(new Label(y, words)));
        }
    }

    /** An edge of the picture. Stored reports use both. */
    enum Edge {
        TOP,
        BOTTOM
    }

    /**
     * Marks along an edge, for values of x without a y. At the top they lie in the lane "no
     * answer".
     */
    record Rug(String name, Role role, Edge edge, List<Double> at) implements Series {
        /** The lane without marks. */
        public static final Rug EMPTY = new Rug("", Role.MARK, Edge.TOP, List.of());

        public Rug {
            at.forEach(x -> FiniteNumbers.require(x, "a place"));
            at = List.copyOf(at);
        }
    }
}

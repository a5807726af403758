package dev.anachron.picture.diagram;

import dev.anachron.base.Digits;
import dev.anachron.picture.label.Box;
import dev.anachron.picture.label.Label;
import dev.anachron.picture.label.LabelLayout;
import dev.anachron.picture.label.Lettering;

import java.util.List;

/**
 * Writes SVG elements with short coordinates. The page's style sheet defines their styles by class.
 */
public final class SvgCanvas {
    private final StringBuilder out = new StringBuilder();
    private LabelLayout layout = new LabelLayout(0, 0);

    /**
     * Begins a picture.
     *
     * @param label the text for screen readers
     */
    public void open(String cssClass, double width, double height, String label) {
        layout = new LabelLayout(width, height);
        out.append("<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" class=\"")
                .append(cssClass)
                .append("\" viewBox=\"0 0 ")
                .append(number(width))
                .append(' ')
                .append(number(height))
                .append("\" aria-label=\"")
                .append(escape(label))
                .append("\">");
    }

    /** Places the texts above all shapes, and ends the picture. */
    public String close() {
        layout.placed().forEach(this::write);
        return out.append("</svg>").toString();
    }

    public void rect(String cssClass, Box box, String title) {
        out.append("<rect class=\"").append(cssClass).append('"');
        attribute("x", box.x());
        attribute("y", box.y());
        attribute("width", box.width());
        attribute("height", box.height());
        out.append('>');
        title(title);
        out.append("</rect>");
    }

    public void path(String cssClass, CharSequence data, String title) {
        if (data.length() == 0) {
            return;
        }
        out.append("<path class=\"").append(cssClass).append("\" d=\"").append(data);
        out.append(title.isEmpty() ? "\"/>" : "\">");
        if (!title.isEmpty()) {
            title(title);
            out.append("</path>");
        }
    }

    /** A path that belongs to an operation, so that the page can point at it. */
    void bar(String cssClass, int operation, CharSequence data, String title) {
        out.append("<path class=\"").append(cssClass);
        out.append("\" data-op=\"").append(operation);
        out.append("\" d=\"").append(data).append("\">");
        title(title);
        out.append("</path>");
    }

    /** Adds a text with this alignment ({@code start}, {@code middle}, {@code end}) at x. */
    public void text(Lettering lettering, String anchor, double x, double y, String text) {
        label(lettering, anchor, x, y, Label.Reach.NONE, text);
    }

    /** Adds a text that may move, with shorter wordings for want of room. */
    public void label(
            Lettering lettering,
            String anchor,
            double x,
            double y,
            Label.Reach reach,
            String... wordings) {
        layout.add(new Label(lettering, anchor, x, y, List.of(wordings), reach, Label.Rest.NONE));
    }

    /** Text that goes on in another style, wherever its first part ends in the reader's font. */
    public void text(
            Lettering lettering, double x, double y, String text, Lettering other, String rest) {
        if (text.isEmpty()) {
            text(other, "start", x, y, rest);
        } else {
            layout.add(new Label(
                    lettering,
                    "start",
                    x,
                    y,
                    List.of(text),
                    Label.Reach.NONE,
                    new Label.Rest(other, rest)));
        }
    }

    /** A straight line, which texts avoid, most of all a decisive one. */
    public void line(
            String cssClass, double x, double y, double endX, double endY, boolean decisive) {
        path(
                cssClass,
                "M" + number(x) + " " + number(y) + "L" + number(endX) + " " + number(endY),
                "");
        layout.keepClear(x, y, endX, endY, decisive);
    }

    /** A rectangle with a text of its own, which other texts avoid. */
    public void box(String cssClass, Box box, String title) {
        rect(cssClass, box, title);
        layout.keepClear(box);
    }

    private void write(LabelLayout.Placed placed) {
        Label label = placed.label();
        out.append("<text class=\"").append(label.lettering().cssClass()).append('"');
        if (!label.anchor().equals("start")) {
            out.append(" text-anchor=\"").append(label.anchor()).append('"');
        }
        attribute("x", placed.x());
        attribute("y", placed.y());
        out.append('>').append(escape(placed.words()));
        if (!label.rest().words().isEmpty()) {
            out.append("<tspan class=\"")
                    .append(label.rest().lettering().cssClass())
                    .append('"');
            attribute("dx", Label.GAP);
            out.append('>').append(escape(label.rest().words())).append("</tspan>");
        }
        out.append("</text>");
    }

    private void title(String title) {
        if (!title.isEmpty()) {
            out.append("<title>").append(escape(title)).append("</title>");
        }
    }

    private void attribute(String name, double value) {
        out.append(' ').append(name).append("=\"").append(number(value)).append('"');
    }

    /**
     * A number with at most one decimal. More would be invisible, and each byte counts thousands of
     * times.
     */
    public static String number(double value) {
        return Digits.plain(Math.round(value * 10) / 10.0, 1);
    }

    static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}

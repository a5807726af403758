package dev.anachron.picture.diagram;

import dev.anachron.base.Digits;

/**
 * Writes SVG elements with short coordinates. The page's style sheet defines their styles by class.
 */
public final class SvgCanvas {
    private static final double GAP = 8;

    private final StringBuilder out = new StringBuilder();

    /**
     * Begins a picture.
     *
     * @param label the text for screen readers
     */
    public void open(String cssClass, double width, double height, String label) {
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

    public String close() {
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
    public void text(String cssClass, String anchor, double x, double y, String text) {
        if (text.isEmpty()) {
            return;
        }
        out.append("<text class=\"").append(cssClass).append('"');
        if (!anchor.equals("start")) {
            out.append(" text-anchor=\"").append(anchor).append('"');
        }
        attribute("x", x);
        attribute("y", y);
        out.append('>').append(escape(text)).append("</text>");
    }

    /** Text that goes on in another style, wherever its first part ends in the reader's font. */
    public void text(
            String cssClass, double x, double y, String text, String restClass, String rest) {
        if (text.isEmpty() || rest.isEmpty()) {
            text(text.isEmpty() ? restClass : cssClass, "start", x, y, text + rest);
            return;
        }
        out.append("<text class=\"").append(cssClass).append('"');
        attribute("x", x);
        attribute("y", y);
        out.append('>')
                .append(escape(text))
                .append("<tspan class=\"")
                .append(restClass)
                .append('"');
        attribute("dx", GAP);
        out.append('>').append(escape(rest)).append("</tspan></text>");
    }

    private void title(String title) {
        if (!title.isEmpty()) {
            out.append("<title>").append(escape(title)).append("</title>");
        }
    }

    private void attribute(String name, double value) {
        out.append(' ').append(name).append("=\"").append(number(value)).append('"');
    }

    /** A rectangle. */
    public record Box(double x, double y, double width, double height) {}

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

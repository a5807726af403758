package dev.anachron.picture.render;

import dev.anachron.base.ControlCharacters;
import dev.anachron.base.Digits;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Mark.Plot;
import dev.anachron.picture.model.Palette;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Text;
import dev.anachron.picture.model.TextStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Writes drawings as SVG. Colours follow the page, and so its dark mode; without a page they are
 * those of PNG.
 */
public final class Svg {
    private static final int MANY_DOTS = 20;

    private final StringBuilder out = new StringBuilder();
    private final String id;
    private int plots;

    private final Function<Role, String> colours;

    private Svg(String id, Function<Role, String> colours) {
        this.id = escaped(id);
        this.colours = colours;
    }

    /** An {@code svg} element of a drawing without title and plot, which needs no ids. */
    public static String render(Drawing drawing) {
        return render(drawing, "");
    }

    /**
     * An {@code svg} element.
     *
     * @param idPrefix makes the ids inside it unique in the page
     */
    public static String render(Drawing drawing, String idPrefix) {
        return new Svg(idPrefix, Palette::css).element(drawing);
    }

    /** A file with plain colours, since programs for slides do not know the variables of CSS. */
    public static String file(Drawing drawing, String idPrefix) {
        return new Svg(idPrefix, Palette::hex).element(drawing);
    }

    private String element(Drawing drawing) {
        open(drawing);
        drawing.marks().forEach(this::mark);
        drawing.texts().forEach(this::text);
        return out.append("</svg>").toString();
    }

    private void open(Drawing drawing) {
        out.append("<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\"");
        attribute("class", drawing.classes().names());
        attribute(
                "viewBox",
                "0 0 " + SvgPath.number(drawing.width()) + " " + SvgPath.number(drawing.height()));
        if (!drawing.omitted().isEmpty()) {
            attribute("data-omitted", escaped(String.join("; ", drawing.omitted())));
        }
        for (Mark mark : drawing.marks()) {
            if (mark instanceof Plot plot && plot.time() != null) {
                time(plot.area(), plot.time());
            }
        }
        if (drawing.title().isEmpty()) {
            attribute("aria-label", escaped(drawing.description()));
            if (drawing.texts().stream()
                    .anyMatch(text -> text.lettering().style() instanceof Style.Paint)) {
                attribute("fill", "currentColor");
            }
            out.append('>');
            return;
        }
        attribute("aria-labelledby", id + "-title " + id + "-desc");
        out.append(" font-family=\"system-ui, sans-serif\" fill=\"currentColor\">");
        out.append("<title id=\"" + id + "-title\">" + escaped(drawing.title()) + "</title>");
        out.append("<desc id=\"" + id + "-desc\">" + escaped(drawing.description()) + "</desc>");
    }

    /**
     * Writes the plot's bounds for scripts that mark a moment: left, right, top, bottom, from, to.
     */
    private void time(Box area, Plot.Seconds time) {
        StringBuilder numbers = new StringBuilder();
        for (double number : new double[] {
            area.x(), area.right(), area.y(), area.bottom(), time.from(), time.to()
        }) {
            numbers.append(' ').append(Digits.plain(number, 6));
        }
        attribute("data-time", numbers.substring(1));
    }

    private void mark(Mark mark) {
        switch (mark) {
            case Plot plot -> plot(plot);
            case Mark.Titled titled -> simple(titled.mark(), titled.title(), titled.operation());
            case Mark.Simple simple -> simple(simple, "", -1);
        }
    }

    private void simple(Mark.Simple mark, String title, int operation) {
        if (mark instanceof Mark.Boxes boxes
                && boxes.boxes().size() == 1
                && mark.style() instanceof Style.Classes) {
            out.append("<rect");
            style(mark.style());
            box(boxes.boxes().getFirst());
            close("rect", title);
            return;
        }
        if (mark instanceof Mark.Dots dots
                && dots.shape() == Shape.CIRCLE
                && dots.places().size() > MANY_DOTS
                && mark.style() instanceof Style.Paint paint
                && paint.pen().fills()
                && paint.pen() != Pen.PALE
                && operation < 0) {
            roundDots(dots, paint, title);
            return;
        }
        String data = SvgPath.of(mark);
        if (data.isEmpty()) {
            return;
        }
        if (mark.style() instanceof Style.Paint paint && paint.pen() == Pen.PALE) {
            out.append("<path fill=\"" + colours.apply(Role.PAPER) + "\" d=\"" + data + "\"/>");
        }
        out.append("<path");
        style(mark.style());
        if (operation >= 0) {
            attribute("data-op", Integer.toString(operation));
        }
        attribute("d", data);
        close("path", title);
    }

    /**
     * A tiny stroke with round ends looks like a filled circle, and takes a quarter of its bytes.
     */
    private void roundDots(Mark.Dots dots, Style.Paint paint, String title) {
        Role role = paint.role();
        out.append("<path");
        attribute("class", "role-" + role.text());
        attribute("stroke", colours.apply(role));
        attribute("stroke-width", dots.size());
        attribute("stroke-opacity", Digits.plain(paint.pen().strength(), 2));
        attribute("stroke-linecap", "round");
        attribute("d", SvgPath.points(dots.places()));
        close("path", title);
    }

    private void close(String element, String title) {
        out.append(
                title.isEmpty()
                        ? "/>"
                        : "><title>" + escaped(title) + "</title></" + element + ">");
    }

    private void style(Style style) {
        switch (style) {
            case Style.Paint(Role role, Pen pen) -> paint(role, pen);
            case Style.Classes(String names) -> attribute("class", names);
        }
    }

    private void paint(Role role, Pen pen) {
        attribute("class", "role-" + role.text());
        attribute("fill", pen.fills() ? colours.apply(role) : "none");
        if (pen.strength() < 1) {
            attribute("fill-opacity", Digits.plain(pen.strength(), 2));
        }
        if (!pen.fills()) {
            attribute("stroke", colours.apply(role));
            attribute("stroke-width", pen.width());
            attribute("stroke-linejoin", "round");
        }
        if (pen.dash() > 0) {
            attribute("stroke-dasharray", pen.dash() + " " + pen.gap());
        }
    }

    private void plot(Plot plot) {
        Box area = plot.area();
        String clip = id + "-plot" + (plots++ == 0 ? "" : plots);
        out.append("<clipPath id=\"" + clip + "\"><rect");
        box(area);
        out.append("/></clipPath>");
        for (Box band : plot.bands()) {
            out.append("<rect fill-opacity=\".08\"");
            box(band);
            out.append("/>");
        }
        if (!plot.xTicks().isEmpty() || !plot.yTicks().isEmpty()) {
            axes(plot, area);
        }
        out.append("<g clip-path=\"url(#" + clip + ")\">");
        plot.marks().forEach(this::mark);
        out.append("</g>");
    }

    private void axes(Plot plot, Box area) {
        List<Segment> grid = new ArrayList<>();
        List<Segment> axis =
                new ArrayList<>(List.of(Segment.level(area.x(), area.right(), area.bottom())));
        for (Plot.Tick tick : plot.xTicks()) {
            axis.add(new Segment(tick.at(), area.bottom(), tick.at(), area.bottom() + 5));
            Position below = new Position(tick.at(), area.bottom() + 20);
            text(new Text(tick.label(), below, Anchor.MIDDLE, Plot.TICK));
        }
        for (Plot.Tick tick : plot.yTicks()) {
            grid.add(Segment.level(area.x(), area.right(), tick.at()));
            Position beside = new Position(area.x() - 9, tick.at() + 5);
            text(new Text(tick.label(), beside, Anchor.END, Plot.TICK));
        }
        out.append("<path stroke=\"currentColor\" stroke-opacity=\".13\" d=\"" + SvgPath.of(grid)
                + "\"/>");
        out.append("<path stroke=\"currentColor\" stroke-opacity=\".6\" d=\"" + SvgPath.of(axis)
                + "\"/>");
    }

    private void text(Text text) {
        out.append("<text");
        lettering(text.lettering(), false);
        if (text.anchor() != Anchor.START) {
            attribute("text-anchor", text.anchor() == Anchor.END ? "end" : "middle");
        }
        attribute("x", text.at().x());
        attribute("y", text.at().y());
        out.append('>').append(escaped(text.words()));
        if (!text.rest().words().isEmpty()) {
            out.append("<tspan");
            lettering(text.rest().lettering(), true);
            attribute("dx", Text.Rest.GAP);
            out.append('>').append(escaped(text.rest().words())).append("</tspan>");
        }
        out.append("</text>");
    }

    /** A nested text inherits the weight and colour that it does not state. */
    private void lettering(TextStyle lettering, boolean nested) {
        if (!(lettering.style() instanceof Style.Paint paint)) {
            style(lettering.style());
            return;
        }
        // Rounding up could make a text wider than its place.
        attribute("font-size", Math.floor(lettering.size() * 10) / 10);
        if (lettering.bold() || nested) {
            attribute("font-weight", lettering.bold() ? "bold" : "normal");
        }
        if (paint.role() != Role.MARK || nested) {
            attribute("fill", colours.apply(paint.role()));
        }
    }

    private void box(Box box) {
        attribute("x", box.x());
        attribute("y", box.y());
        attribute("width", box.width());
        attribute("height", box.height());
    }

    private void attribute(String name, double value) {
        attribute(name, SvgPath.number(value));
    }

    private void attribute(String name, String value) {
        out.append(' ').append(name).append("=\"").append(value).append('"');
    }

    private static String escaped(String text) {
        return ControlCharacters.escaped(text.replace('\n', ' '))
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }
}

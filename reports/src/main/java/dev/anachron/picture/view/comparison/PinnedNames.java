package dev.anachron.picture.view.comparison;

import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Text;

import java.util.ArrayList;
import java.util.List;

/** The left edge of a dot plot, which a phone keeps in sight while the panels scroll beneath. */
public final class PinnedNames {
    private PinnedNames() {}

    /**
     * The names and phases on plain paper. They are cut from the finished plot, since a stored page
     * has nothing else.
     */
    public static Drawing of(Drawing plot) {
        List<Box> panels = new ArrayList<>();
        for (Mark mark : plot.marks()) {
            if (mark instanceof Mark.Boxes drawn) {
                panels.addAll(drawn.boxes());
            }
        }
        double width = panels.stream().mapToDouble(Box::x).min().orElse(0);
        double bottom = panels.stream().mapToDouble(Box::bottom).max().orElse(0) + Panel.AXIS;
        double top = plot.texts().stream()
                .map(Text::box)
                .filter(box -> box.x() >= width)
                .mapToDouble(Box::y)
                .min()
                .orElse(0);
        List<Text> names = plot.texts().stream()
                .filter(text -> text.box().x() < width
                        && top < text.at().y()
                        && text.at().y() < bottom)
                .toList();
        List<Box> paper = new ArrayList<>(List.of(new Box(0, top, width, bottom - top)));
        // The heading of a phase is wider than the names, and must hide its own copy that scrolls.
        names.forEach(text -> paper.add(text.box().grown(Frame.MARGIN / 2, 1)));
        Mark cover = new Mark.Boxes(new Style.Paint(Role.PAPER, Pen.FULL), paper);
        return new Drawing(
                plot.classes(),
                width,
                plot.height(),
                "",
                "Names",
                List.of(cover),
                names,
                List.of());
    }
}

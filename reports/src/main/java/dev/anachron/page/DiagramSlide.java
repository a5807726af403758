package dev.anachron.page;

import dev.anachron.picture.layout.Canvas;
import dev.anachron.picture.layout.Marks;
import dev.anachron.picture.layout.TextWidth;
import dev.anachron.picture.model.Anchor;
import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Segment;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Style.Paint;
import dev.anachron.picture.model.Text;
import dev.anachron.picture.model.TextStyle;
import dev.anachron.picture.view.Slide;
import dev.anachron.picture.view.messages.DiagramPicture;
import dev.anachron.report.Judged;
import dev.anachron.report.Report;
import dev.anachron.report.SetUpLine;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Lays out a slide with one space-time diagram, or with two side by side. */
final class DiagramSlide {
    private static final double WIDTH = 1000;
    private static final double SEVERAL_WIDTH = 1140;
    private static final double GAP = 36;
    private static final double LEGEND = 20;
    private static final Style.Classes CLASSES = new Style.Classes("diagram");

    private DiagramSlide() {}

    static Slide of(Report report, String title, List<DiagramPicture> pictures) {
        List<Judged> variants = pictures.stream().map(DiagramPicture::judged).toList();
        String source = MessageSlides.source(report, variants);
        double width = pictures.size() == 1 ? WIDTH : SEVERAL_WIDTH;
        // The arrows show whom a client asks, and how long a message took.
        SetUpLine whole = MessageSlides.setUp(report, variants);
        SetUpLine setUp = new SetUpLine(
                "",
                whole.values().stream()
                        .filter(one -> !List.of("sees", "regions", "between").contains(one.key()))
                        .filter(one -> one.party().isEmpty() || pictures.get(0).shows(one.party()))
                        .toList(),
                whole.differing());
        double room = new Slide(title, setUp, "", Drawing.NONE, source).room(width);
        Drawing drawing = pictures.size() == 1
                ? pictures.get(0).draw(CLASSES, width, room)
                : beside(report, pictures, room);
        return new Slide(title, setUp, "", drawing, source);
    }

    /** Each diagram is headed by the settings in which it differs, and by its outcome. */
    private static Drawing beside(Report report, List<DiagramPicture> pictures, double room) {
        double width = (SEVERAL_WIDTH - GAP * (pictures.size() - 1)) / pictures.size();
        Canvas canvas = new Canvas();
        DiagramPicture.pair(pictures);
        double top = 0;
        for (int i = 0; i < pictures.size(); i++) {
            Judged one = pictures.get(i).judged();
            Judged other = pictures.get(i == 0 ? 1 : 0).judged();
            HalfHeading heading = HalfHeading.of(report, one, other);
            double x = i * (width + GAP);
            double y = write(
                    canvas, heading.settings(), TextStyle.plain(18, true), new Box(x, 0, width, 0));
            TextStyle look = TextStyle.of(16, false, heading.wrong() ? Role.VIOLATION : Role.MARK);
            top = Math.max(
                    top, 8 + write(canvas, heading.outcome(), look, new Box(x, y, width, 0)));
            pictures.get(i).follow(pictures.get(0));
        }
        double head = pictures.stream().mapToDouble(DiagramPicture::head).max().orElse(0);
        double foot =
                pictures.stream().mapToDouble(one -> one.foot(width)).max().orElse(0);
        double body = pictures.stream()
                .mapToDouble(DiagramPicture::leastBody)
                .reduce(room - top - head - foot - LEGEND, Math::max);
        double height = top + head + body + foot;
        for (int i = 1; i < pictures.size(); i++) {
            double x = i * (width + GAP) - GAP / 2;
            canvas.line(new Paint(Role.FAINT, Pen.THIN), new Segment(x, 0, x, height));
        }
        String description = pictures.stream()
                .map(one -> "In ‘" + one.judged().variant().name() + "’, " + one.description())
                .collect(Collectors.joining(" "));
        canvas.text(
                TextStyle.muted(13), Anchor.START, 0, height + 15, DiagramPicture.legend(pictures));
        Drawing frame = canvas.drawing(CLASSES, SEVERAL_WIDTH, height + LEGEND, "", description);
        List<Mark> marks = new ArrayList<>(frame.marks());
        List<Text> texts = new ArrayList<>(frame.texts());
        for (int i = 0; i < pictures.size(); i++) {
            Drawing half = pictures.get(i).draw(CLASSES, width, head, body, foot);
            for (Mark.Simple mark : Marks.simple(half.marks())) {
                marks.add(Marks.moved(mark, i * (width + GAP), top));
            }
            for (Text text : half.texts()) {
                texts.add(text.moved(i * (width + GAP), top));
            }
        }
        return frame.with(marks, texts);
    }

    /** Returns the lower end of the text. */
    private static double write(Canvas canvas, String text, TextStyle look, Box from) {
        double y = from.y();
        for (String line : TextWidth.lines(text, look, from.width(), 3)) {
            y += look.size() * 1.3;
            canvas.text(look, Anchor.START, from.x(), y - 5, line);
        }
        return y;
    }
}

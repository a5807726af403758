package dev.anachron.picture.figure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.picture.model.Box;
import dev.anachron.picture.model.Drawing;
import dev.anachron.picture.model.Mark;
import dev.anachron.picture.model.Pen;
import dev.anachron.picture.model.Position;
import dev.anachron.picture.model.Role;
import dev.anachron.picture.model.Shape;
import dev.anachron.picture.model.Style;
import dev.anachron.picture.model.Text;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class FigureLayoutTest {
    private static final Axis TEN = new Axis.Numbers("time", "s", Scale.LINEAR, 0, 10);

    private static Figure figure(List<Series> series, List<Figure.Band> bands) {
        return new Figure(
                new Figure.Heading("Title", "Subtitle", "alt", ""),
                TEN,
                TEN,
                series,
                bands,
                List.of());
    }

    @Property(seed = "20261121")
    void noWordsTouchOthers(
            @ForAll @Size(max = 15) List<@DoubleRange(min = 0, max = 10) Double> starts,
            @ForAll @IntRange(max = 12) int kinds) {
        List<Figure.Band> bands = starts.stream()
                .map(start ->
                        new Figure.Band(start, Math.min(10, start + 1), "partition n1 | n2 n3"))
                .toList();
        List<Series> series = IntStream.range(0, kinds)
                .<Series>mapToObj(
                        i -> new Series.Points("series " + i, Role.READ, Shape.CIRCLE, List.of()))
                .toList();
        assertApart(figure(series, bands).drawing().texts());
    }

    @Property(seed = "20270105", tries = 60)
    void aLegendOnAPhoneIsWholeAndClearOfTheAxis(@ForAll @IntRange(max = 20) int words) {
        String name = "word ".repeat(words) + "end";
        Series series =
                new Series.Points(name, Role.READ, Shape.CIRCLE, List.of(Series.Point.of(1, 1)));
        Drawing drawing = figure(List.of(series), List.of()).compact();
        assertApart(drawing.texts());
        assertThat(drawing.texts()).allMatch(text -> text.box().right() <= drawing.width());
        assertThat(String.join(" ", drawing.texts().stream().map(Text::words).toList()))
                .contains(name);
    }

    private static void assertApart(List<Text> texts) {
        for (int i = 0; i < texts.size(); i++) {
            Text a = texts.get(i);
            assertThat(a.box().x()).isNotNegative();
            assertThat(a.box().right()).isLessThanOrEqualTo(FigureLayout.WIDTH);
            for (Text b : texts.subList(0, i)) {
                assertThat(a.box().overlaps(b.box())).as(a + " and " + b).isFalse();
            }
        }
    }

    @Property(seed = "20261226", tries = 100)
    void longHeadingsAndLabelsBesideThePlotAreWholeAndApart(
            @ForAll @Size(max = 24) List<@DoubleRange(min = 0, max = 10) Double> heights,
            @ForAll @IntRange(max = 30) int words) {
        String text = "word ".repeat(words) + "end";
        List<Series.Label> labels = heights.stream()
                .map(y -> new Series.Label(y, "read p99 over 300 ms"))
                .toList();
        Drawing drawing = new Figure(
                        new Figure.Heading(text, text, "", ""),
                        TEN,
                        TEN,
                        List.of(new Series.Labels("", Role.READ, labels)),
                        List.of(),
                        List.of())
                .drawing();
        assertApart(drawing.texts());
        assertThat(drawing.omitted()).isEmpty();
        assertThat(drawing.texts()).noneMatch(one -> one.words().contains("…"));
        assertThat(drawing.texts())
                .filteredOn(
                        one -> one.lettering().style().equals(new Style.Paint(Role.READ, Pen.FULL)))
                .hasSameSizeAs(labels)
                .allMatch(one -> one.box().x() > plot(drawing).area().right());
    }

    @Test
    void allMarksOfAFigureStandInThePlot() {
        Drawing drawing = figure(
                        List.of(
                                new Series.Points(
                                        "p",
                                        Role.READ,
                                        Shape.CIRCLE,
                                        List.of(Series.Point.of(0, 0), Series.Point.of(10, 10))),
                                new Series.Bars(
                                        "b", Role.WRITE, 2, List.of(new Series.Vertex(5, 5)))),
                        List.of())
                .drawing();
        Box plot = plot(drawing).area();
        Mark.Dots dots = (Mark.Dots) plot(drawing).marks().get(0);
        assertThat(dots.places())
                .containsExactly(
                        new Position(plot.x(), plot.bottom()),
                        new Position(plot.right(), plot.y()));
        Box bar = ((Mark.Boxes) plot(drawing).marks().get(1)).boxes().get(0);
        assertThat(bar.bottom()).isCloseTo(plot.bottom(), within(1e-9));
        assertThat(bar.height()).isCloseTo(plot.height() / 2, within(1e-9));
        assertThat(bar.width()).isCloseTo(plot.width() / 5, within(1e-9));
    }

    private static Mark.Plot plot(Drawing drawing) {
        return drawing.marks().stream()
                .filter(Mark.Plot.class::isInstance)
                .map(Mark.Plot.class::cast)
                .findFirst()
                .orElseThrow();
    }
}

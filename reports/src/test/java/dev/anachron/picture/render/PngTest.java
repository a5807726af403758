package dev.anachron.picture.render;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.picture.figure.Axis;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.figure.Scale;
import dev.anachron.picture.view.chart.Charts;
import dev.anachron.picture.view.chart.SampleRuns;
import dev.anachron.picture.view.chart.staleness.SampleStaleness;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class PngTest {
    /**
     * Small ones: of every mark and word in them there is one in a large one, at the same place.
     */
    @Test
    void aFigureHasTheSameBytesInAnotherLocaleAndTimeZone() {
        Locale locale = Locale.getDefault();
        TimeZone zone = TimeZone.getDefault();
        Map<String, Figure> figures = Gallery.figures();
        List<byte[]> here = small(figures);
        List<byte[]> there;
        try {
            Locale.setDefault(Locale.forLanguageTag("ar-EG-u-nu-arab"));
            TimeZone.setDefault(TimeZone.getTimeZone("Asia/Kathmandu"));
            Map<String, Figure> again = Gallery.figures();
            assertThat(again).isEqualTo(figures);
            there = small(again);
        } finally {
            Locale.setDefault(locale);
            TimeZone.setDefault(zone);
        }
        for (int i = 0; i < here.size(); i++) {
            assertThat(there.get(i)).isEqualTo(here.get(i));
        }
    }

    /** A result's pictures are drawn at the same time. */
    @Test
    void manyThreadsDrawTheSame() {
        Map<String, Figure> figures = Gallery.figures();
        List<byte[]> alone = small(figures);
        List<byte[]> together = figures.values().parallelStream()
                .map(figure -> Png.render(figure.drawing(), 480))
                .toList();
        for (int i = 0; i < alone.size(); i++) {
            assertThat(together.get(i)).isEqualTo(alone.get(i));
        }
    }

    private static List<byte[]> small(Map<String, Figure> figures) {
        return figures.values().stream()
                .map(figure -> Png.render(figure.drawing(), 480))
                .toList();
    }

    @Test
    void othersReadWhatWeWrite() throws IOException {
        byte[] png = Png.render(SampleStaleness.small().drawing());
        BufferedImage image = ImageIO.read(new ByteArrayInputStream(png));
        assertThat(image.getWidth()).isEqualTo(1920);
        assertThat(image.getHeight()).isEqualTo(1080);
        assertThat(image.getRGB(0, 0)).as("the paper").isEqualTo(0xFFFFFFFF);
        assertThat(colours(image)).as("the stale read's colour").contains(0xFFC24E00);
        assertThat(Arrays.stream(image.getRGB(1700, 0, 1, 1080, null, 0, 1), 400, 900))
                .as("the grid")
                .contains(0xFFE2E2E2);
    }

    @Test
    void theContactSheetShowsEachSlideAtAQuarterOfItsSize() throws IOException {
        Figure figure = SampleStaleness.busy();
        ContactSheet sheet = new ContactSheet();
        sheet.add(List.of(SampleStaleness.small()::drawing));
        LazyPng slide = sheet.add(List.of(SampleStaleness.small()::drawing, figure::drawing))
                .get(1);
        BufferedImage grid = ImageIO.read(new ByteArrayInputStream(sheet.png()));
        assertThat(slide.bytes()).isEqualTo(Png.render(figure.drawing()));
        assertThat(grid.getRGB(700, 100)).as("an empty cell").isEqualTo(0xFFFFFFFF);
        int[] large = Png.pixels(Png.image(figure.drawing(), 1920));
        int[] blues = new int[480 * 270];
        for (int at = 0; at < large.length; at++) {
            blues[at / 1920 / 4 * 480 + at % 1920 / 4] += large[at] & 0xFF;
        }
        int[] small = grid.getRGB(480, 270, 480, 270, null, 0, 480);
        assertThat(Arrays.stream(small).map(rgb -> rgb & 0xFF).toArray())
                .isEqualTo(Arrays.stream(blues).map(sum -> sum / 16).toArray());
    }

    @Test
    void aFileHoldsThePictureAndNothingElse() {
        byte[] png = Png.render(Charts.ALL.get(0).draw(SampleRuns.empty()).drawing(), 480);
        assertThat(chunks(png)).containsExactly("IHDR", "IDAT", "IEND");
    }

    private static List<Integer> colours(BufferedImage image) {
        int width = image.getWidth();
        int[] pixels = image.getRGB(0, 0, width, image.getHeight(), null, 0, width);
        return Arrays.stream(pixels).distinct().boxed().toList();
    }

    private static List<String> chunks(byte[] png) {
        List<String> names = new ArrayList<>();
        int at = 8;
        while (at < png.length) {
            int length = java.nio.ByteBuffer.wrap(png).getInt(at);
            names.add(new String(png, at + 4, 4, StandardCharsets.US_ASCII));
            at += 12 + length;
        }
        return names;
    }

    @Test
    void overlappingBandsAreDarker() {
        Axis axis = new Axis.Numbers("", "", Scale.LINEAR, 0, 4);
        Figure figure = new Figure(
                new Figure.Heading("Bands", "", "", ""),
                axis,
                axis,
                List.of(),
                List.of(new Figure.Band(1, 3, ""), new Figure.Band(2, 3, "")),
                List.of());

        BufferedImage image = Png.image(figure.drawing(), 960);

        assertThat(IntStream.of(170, 390, 610, 830).map(x -> image.getRGB(x, 470) & 0xFF))
                .containsExactly(255, 238, 222, 255);
    }
}

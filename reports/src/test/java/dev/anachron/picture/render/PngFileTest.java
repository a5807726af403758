package dev.anachron.picture.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Random;
import java.util.function.IntBinaryOperator;
import javax.imageio.ImageIO;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PngFileTest {
    @ParameterizedTest
    @CsvSource({"1, 1", "3, 700", "7, 5", "64, 64", "333, 41", "1921, 3"})
    void aReaderSeesThePixelsThatWereDrawn(int width, int height) throws IOException {
        Random random = new Random(width);
        check(width, height, (x, y) -> 0xFFFFFF);
        check(width, height, (x, y) -> 0);
        check(width, height, (x, y) -> x / 5 % 2 == 0 ? 0xD55E00 : 0xFFFFFF);
        check(width, height, (x, y) -> y / 3 % 2 == 0 ? 0x0072B2 : 0xFFFFFE);
        check(
                width,
                height,
                (x, y) -> (x * 255 / width) << 16 | (y * 255 / height) << 8 | (x * y & 0xFF));
        check(width, height, (x, y) -> random.nextInt(1 << 24));
    }

    private static void check(int width, int height, IntBinaryOperator colour) throws IOException {
        BufferedImage drawn = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        for (int y = 0; y < height; y++) {
            for (int x = 0; x < width; x++) {
                drawn.setRGB(x, y, colour.applyAsInt(x, y));
            }
        }
        byte[] png = PngFile.bytes(drawn);
        assertThat(PngFile.bytes(drawn)).isEqualTo(png);
        BufferedImage read = ImageIO.read(new ByteArrayInputStream(png));
        assertThat(read.getWidth()).isEqualTo(width);
        assertThat(pixels(read)).isEqualTo(pixels(drawn));
    }

    private static int[] pixels(BufferedImage image) {
        int width = image.getWidth();
        return image.getRGB(0, 0, width, image.getHeight(), null, 0, width);
    }
}

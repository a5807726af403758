package dev.anachron.codec.pack;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.DataFormatException;
import java.util.zip.GZIPInputStream;
import java.util.zip.Inflater;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DeflateTest {
    @Test
    void shortContentComesBack() throws DataFormatException {
        for (int size = 0; size < 12; size++) {
            check(new byte[size]);
            check(Arrays.copyOf(new byte[] {1, 2, 3, 4, 1, 2, 3, 4, 1, 2, 3, 4}, size));
        }
    }

    /** Every length of a match, from near and from the far end of the window and beyond it. */
    @Test
    void copiesComeBackFromEveryDistance() throws DataFormatException {
        Random random = new Random(1);
        for (int distance : new int[] {300, 1000, 32_767, 32_768, 32_769}) {
            for (int length = 3; length < 300; length += 15) {
                byte[] content = new byte[distance + length];
                random.nextBytes(content);
                System.arraycopy(content, 0, content, distance, length);
                check(content);
            }
        }
    }

    @Test
    void runsOfEveryLengthComeBack() throws DataFormatException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (int length = 1; length < 600; length++) {
            for (int i = 0; i < length; i++) {
                content.write(length);
            }
        }
        check(content.toByteArray());
    }

    /** Each byte about as often as the two before it together: without a limit, its code would have 20 bits. */
    @Test
    void noCodeIsLongerThanTheFormatAllows() throws DataFormatException {
        int[] counts = new int[21];
        for (int i = 0; i < counts.length; i++) {
            counts[i] = i < 2 ? 1 : counts[i - 1] + counts[i - 2];
        }
        HuffmanCode code = HuffmanCode.of(counts, 15);
        double sum = 0;
        for (int i = 0; i < counts.length; i++) {
            assertThat(code.length(i)).isBetween(1, 15);
            sum += Math.pow(2, -code.length(i));
        }
        assertThat(sum).as("a complete code").isEqualTo(1);
    }

    @Test
    void flatContentGetsSmall() {
        assertThat(Deflate.picture(new int[1000 * 333], 1000)).hasSizeLessThan(2_500);
        assertThat(Deflate.text(new byte[1_000_000])).hasSizeLessThan(1_300);
    }

    /** Words that come again are found again, and those with longer words around them, too. */
    @Test
    void textGetsSmall() throws DataFormatException {
        Random random = new Random(2);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < 20_000; i++) {
            text.append("{\"from\":\"n").append(random.nextInt(5)).append("\",\"term\":1},");
        }
        byte[] content = text.toString().getBytes(UTF_8);
        check(content);
        assertThat(Deflate.text(content)).hasSizeLessThan(content.length / 25);
    }

    @Test
    void gzipFilesOfOneAndOfSeveralMembersComeBack() throws IOException {
        for (int size : new int[] {0, 1000, (1 << 24) + 1000}) {
            byte[] content = new byte[size];
            Arrays.fill(content, size / 2, size, (byte) 1);
            ByteArrayOutputStream packed = new ByteArrayOutputStream();
            Gzip.pack(new ByteArrayInputStream(content), packed);
            try (InputStream in =
                    new GZIPInputStream(new ByteArrayInputStream(packed.toByteArray()))) {
                assertThat(in.readAllBytes()).isEqualTo(content);
            }
        }
    }

    /** Few colours in short stretches make runs and copies of every kind, also from beyond the window. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7, 86, 87, 500, 1920, 5461, 10_922, 10_923, 12_000})
    void picturesComeBackAsDifferencesToTheLineAbove(int width) throws DataFormatException {
        Random random = new Random(width);
        for (int longest : new int[] {1, 4, 300}) {
            int[] colours = random.ints(3).toArray();
            int[] pixels = new int[width * (3 + 40_000 / width)];
            int at = 0;
            while (at < pixels.length) {
                int end = Math.min(pixels.length, at + 1 + random.nextInt(longest));
                Arrays.fill(pixels, at, end, colours[random.nextInt(colours.length)]);
                at = end;
            }
            comesBack(Deflate.picture(pixels, width), filtered(pixels, width));
        }
    }

    /** Java2D does not promise what it leaves there. */
    @Test
    void theFourthByteOfAPixelChangesNothing() {
        int[] pixels = new int[100 * 3];
        byte[] packed = Deflate.picture(pixels, 100);
        pixels[150] = 0xFF000000;
        assertThat(Deflate.picture(pixels, 100)).isEqualTo(packed);
    }

    /** PNG's filter "up", byte by byte. */
    private static byte[] filtered(int[] pixels, int width) {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        for (int at = 0; at < pixels.length; at++) {
            if (at % width == 0) {
                lines.write(2);
            }
            int above = at < width ? 0 : pixels[at - width];
            for (int shift = 16; shift >= 0; shift -= 8) {
                lines.write((pixels[at] >> shift) - (above >> shift));
            }
        }
        return lines.toByteArray();
    }

    private static void check(byte[] content) throws DataFormatException {
        comesBack(Deflate.zlib(content), content);
    }

    /** The inflater also compares the checksum. */
    private static void comesBack(byte[] packed, byte[] content) throws DataFormatException {
        Inflater inflater = new Inflater();
        inflater.setInput(packed);
        byte[] read = new byte[content.length + 1];
        int size = inflater.inflate(read);
        assertThat(inflater.finished()).isTrue();
        assertThat(inflater.getRemaining()).isZero();
        inflater.end();
        assertThat(Arrays.copyOf(read, size)).isEqualTo(content);
    }
}

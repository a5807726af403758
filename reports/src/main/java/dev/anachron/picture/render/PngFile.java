package dev.anachron.picture.render;

import dev.anachron.codec.pack.Deflate;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;

/**
 * Writes the PNG format (W3C, third edition) in its plainest form: 24-bit colour and the chunks IHDR,
 * IDAT and IEND, without time or software. There is no palette: smooth edges give a chart more than 256 colours.
 */
final class PngFile {
    private static final long SIGNATURE = 0x89504E470D0A1A0AL;

    private PngFile() {}

    /** The content of the file for an image that has one {@code int} per pixel. */
    static byte[] bytes(BufferedImage image) {
        return bytes(Png.pixels(image), image.getWidth());
    }

    /** The content of the file for pixels, line after line. */
    static byte[] bytes(int[] pixels, int width) {
        return bytes(Deflate.picture(pixels, width), width, pixels.length / width);
    }

    /** The content of the file for pixels that {@link Deflate} has packed. */
    static byte[] bytes(byte[] packed, int width, int height) {
        try {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream(packed.length + 64);
            DataOutputStream out = new DataOutputStream(bytes);
            out.writeLong(SIGNATURE);
            chunk(out, "IHDR", header(width, height));
            chunk(out, "IDAT", packed);
            chunk(out, "IEND", new byte[0]);
            return bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
    }

    private static byte[] header(int width, int height) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(width);
        out.writeInt(height);
        // 8 bits a sample, true colour, deflate, adaptive filters, not interlaced.
        out.write(new byte[] {8, 2, 0, 0, 0});
        return bytes.toByteArray();
    }

    private static void chunk(DataOutputStream out, String type, byte[] content)
            throws IOException {
        byte[] name = type.getBytes(StandardCharsets.US_ASCII);
        CRC32 sum = new CRC32();
        sum.update(name);
        sum.update(content);
        out.writeInt(content.length);
        out.write(name);
        out.write(content);
        out.writeInt((int) sum.getValue());
    }
}

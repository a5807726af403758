package dev.anachron.codec.pack;

import java.nio.ByteBuffer;
import java.util.zip.Adler32;

/**
 * Compresses bytes into deflate streams (RFC 1951). The JDK uses the zlib of the system, whose
 * output differs between versions. Here, equal content gives equal bytes everywhere.
 */
public final class Deflate {
    /** The beginning of a zlib stream (RFC 1950): deflate, and a window of 32 KiB. */
    private static final short ZLIB = 0x7801;

    private Deflate() {}

    /**
     * The image data of a PNG file with 24-bit colour, as a zlib stream. Charts are packed fast and well.
     *
     * @param pixels line after line, with red, green and blue in their lowest three bytes
     */
    public static byte[] picture(int[] pixels, int width) {
        return picture(pixels, width, (line, fromX, toX) -> {});
    }

    /** Receives the stretches of a picture that differ from the line above; the first line is compared with black. */
    public interface Changes {
        void between(int line, int fromX, int toX);
    }

    /** The same, and reports the changes, so that the pixels need not be read again. */
    public static byte[] picture(int[] pixels, int width, Changes changes) {
        PixelRuns runs = new PixelRuns(pixels, width, changes);
        return zlib(runs.packed(), runs.checksum());
    }

    /** Good compression for text with repeated words. */
    public static byte[] text(byte[] content) {
        return new Copies(content).packed();
    }

    /** A zlib stream (RFC 1950): the same as {@link #text}, with a checksum. */
    public static byte[] zlib(byte[] text) {
        Adler32 sum = new Adler32();
        sum.update(text);
        return zlib(text(text), (int) sum.getValue());
    }

    private static byte[] zlib(byte[] packed, int checksum) {
        return ByteBuffer.allocate(packed.length + 6)
                .putShort(ZLIB)
                .put(packed)
                .putInt(checksum)
                .array();
    }
}

package dev.anachron.picture.render;

import com.pngencoder.PngEncoder;

import java.awt.image.BufferedImage;

/** Packs an image as PNG. The JDK's ImageIO takes three times as long at its fastest level. */
final class PngFile {
    /** The highest of zlib's fast levels. */
    private static final int LEVEL = 3;

    private PngFile() {}

    static byte[] bytes(BufferedImage image) {
        return new PngEncoder()
                .withBufferedImage(image)
                .withCompressionLevel(LEVEL)
                .withMultiThreadedCompressionEnabled(false) // pictures are painted side by side
                .toBytes();
    }
}

package dev.anachron.picture.render;

import dev.anachron.picture.model.Drawing;
import java.awt.image.BufferedImage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A picture that is painted once, by the first thread that needs it. */
public final class LazyPng {
    private final Supplier<Drawing> drawing;
    private final Consumer<int[]> painted;
    private byte @Nullable [] bytes;

    public LazyPng(Supplier<Drawing> drawing) {
        this(drawing, pixels -> {});
    }

    /** The consumer gets the pixels, which are valid only during its call. */
    LazyPng(Supplier<Drawing> drawing, Consumer<int[]> painted) {
        this.drawing = drawing;
        this.painted = painted;
    }

    /** The bytes that {@link Png#render(Drawing)} gives, painted at the first call. */
    public synchronized byte[] bytes() {
        if (bytes == null) {
            BufferedImage image = Png.image(drawing.get(), Png.WIDTH);
            painted.accept(Png.pixels(image));
            bytes = PngFile.bytes(image);
        }
        return bytes;
    }
}

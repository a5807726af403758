package dev.anachron.picture.render;

import java.io.UncheckedIOException;

/** Checks whether this machine can draw pictures. */
public final class Pictures {
    private Pictures() {}

    /** Called before long work, since drawing needs some space for temporary files. */
    public static void prepare() {
        try {
            Headless.font("DejaVuSans.ttf");
        } catch (ExceptionInInitializerError e) {
            if (e.getCause() instanceof UncheckedIOException cause) {
                throw cause;
            }
            throw e;
        }
    }
}

package dev.anachron.picture.render;

import java.io.UncheckedIOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks whether this Java can paint PNG files, and words the notices for the user if font
 * libraries or letters are missing.
 */
public final class Pictures {
    private static final int LETTERS_SHOWN = 3;

    private static boolean tested;
    private static @Nullable String missing;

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

    /**
     * Whether this Java can paint PNG files. Slim installations lack the native libraries for text.
     */
    public static synchronized boolean canPaint() {
        if (!tested) {
            prepare();
            tested = true;
            try {
                Png.paintLetter();
            } catch (LinkageError | InternalError e) {
                missing = firstCause(e).toString();
            }
        }
        return missing == null;
    }

    /** The notice for the user, if {@link #canPaint} was called and failed. */
    public static synchronized Optional<String> notice() {
        return Optional.ofNullable(missing)
                .map(cause ->
                        "Note: no PNG files were written, since this Java cannot load its font libraries."
                                + " Install HarfBuzz and FreeType (Debian, Ubuntu: libharfbuzz0b and libfreetype6), or a complete Java."
                                + "\nJava reported: " + cause);
    }

    /** The notice for the user if the font of PNG files lacks letters of this text. */
    public static Optional<String> missingLetters(String text) {
        // The font has all of Latin-1, and asking it takes time.
        if (text.chars().allMatch(letter -> letter < 0x100) || !canPaint()) {
            return Optional.empty();
        }
        return Optional.of(Fonts.missing(text, LETTERS_SHOWN))
                .filter(letters -> !letters.isEmpty())
                .map(letters -> "Note: the font of the PNG files lacks letters such as " + letters
                        + ", and shows boxes.");
    }

    private static Throwable firstCause(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure : firstCause(cause);
    }
}

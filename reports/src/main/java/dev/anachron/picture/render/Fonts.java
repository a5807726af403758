package dev.anachron.picture.render;

import java.awt.Font;
import java.awt.FontFormatException;
import java.awt.FontMetrics;
import java.awt.Graphics2D;
import java.awt.font.FontRenderContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The bundled fonts, in every size that was used. The fonts of the system are never used. */
final class Fonts {
    private record Key(float size, boolean bold) {}

    private static final Font PLAIN = load(Headless.font("DejaVuSans.ttf"));
    private static final Font BOLD = load(Headless.font("DejaVuSans-Bold.ttf"));
    private static final Map<Key, Font> SIZES = new ConcurrentHashMap<>();

    /**
     * Measured fonts, kept so that Java does not discard their metrics. Java first publishes the
     * metrics of a font in pixels, and then converts them to units
     * ({@code sun.font.FileFontStrike#getFontMetrics}). Another thread that reads them in between
     * gets a wrong ascent, and all its labels are too low.
     */
    static final Map<Measure, FontMetrics> MEASURED = new HashMap<>();

    record Measure(Font font, FontRenderContext context) {}

    private Fonts() {}

    /**
     * Measures a font in one thread at a time. This must happen before any other use of the font.
     */
    static void measure(Graphics2D graphics, Font font) {
        synchronized (MEASURED) {
            MEASURED.computeIfAbsent(
                    new Measure(font, graphics.getFontRenderContext()),
                    _ -> graphics.getFontMetrics(font));
        }
    }

    static Font of(double size, boolean bold) {
        return SIZES.computeIfAbsent(
                new Key((float) size, bold), key -> (bold ? BOLD : PLAIN).deriveFont(key.size));
    }

    /** The first different letters of the text that the fonts cannot draw. */
    static String missing(String text, int most) {
        return text.codePoints()
                .filter(letter -> !Character.isWhitespace(letter)
                        && !(PLAIN.canDisplay(letter) && BOLD.canDisplay(letter)))
                .distinct()
                .limit(most)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }

    private static Font load(Path file) {
        try {
            return Font.createFont(Font.TRUETYPE_FONT, file.toFile());
        } catch (FontFormatException e) {
            throw new IllegalStateException("the bundled font is damaged: " + file, e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

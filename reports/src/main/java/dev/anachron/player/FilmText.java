package dev.anachron.player;

import dev.anachron.codec.pack.Deflate;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** A film as a page holds it: JSON, packed (RFC 1950), in letters (RFC 4648). */
public final class FilmText {
    private FilmText() {}

    /** The same film makes the same text. */
    public static String of(Film film) {
        byte[] json = FilmJson.of(film).getBytes(StandardCharsets.UTF_8);
        return Base64.getEncoder().encodeToString(Deflate.zlib(json));
    }
}

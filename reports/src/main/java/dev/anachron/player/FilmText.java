package dev.anachron.player;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.DeflaterOutputStream;

/** A film as a page holds it: JSON, packed (RFC 1950), in letters (RFC 4648). */
public final class FilmText {
    private FilmText() {}

    /** The same film unpacks to the same JSON; the letters depend on the machine's zlib. */
    public static String of(Film film) {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(packed)) {
            out.write(FilmJson.of(film).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        }
        return Base64.getEncoder().encodeToString(packed.toByteArray());
    }
}

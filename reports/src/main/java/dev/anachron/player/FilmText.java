package dev.anachron.player;

import dev.anachron.codec.json.Json;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/**
 * Encodes a film for embedding in a page: as JSON, compressed with zlib (RFC 1950), in Base64 (RFC
 * 4648).
 */
public final class FilmText {
    /** zlib's default level takes three times as long for a film that is a twentieth smaller. */
    private static final int LEVEL = 4;

    private static final int BUFFER = 1 << 14;

    private FilmText() {}

    /**
     * Packs a film as text. Equal films unpack to equal JSON, but the Base64 text depends on the
     * machine's zlib.
     */
    public static String of(Film film) {
        Deflater deflater = new Deflater(LEVEL);
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(packed, deflater, BUFFER)) {
            Json.write(out, json -> FilmJson.write(film, json));
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory", e);
        } finally {
            deflater.end();
        }
        return Base64.getEncoder().encodeToString(packed.toByteArray());
    }
}

package dev.anachron.cli;

import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;

import javax.imageio.ImageIO;

/** What the files of results hold, whichever zlib has packed their pictures and films. */
final class Contents {
    private static final Pattern FILM =
            Pattern.compile("(\"film\":\"|<script type=\"text/plain\" data-film[^>]*>)([\\w+/=]+)");
    private static final Pattern CHECKSUM_OF_PACKED =
            Pattern.compile("(?m)^\\w+ \\d+ (?=.*(\\.png|\\.html|report\\.json)$)");

    private Contents() {}

    /** Every file's path and the SHA-256 of its content. */
    static SortedMap<String, String> digests(Path folder) throws Exception {
        SortedMap<String, String> digests = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                byte[] digest = MessageDigest.getInstance("SHA-256").digest(content(file));
                digests.put(folder.relativize(file).toString(), HexFormat.of().formatHex(digest));
            }
        }
        return digests;
    }

    private static byte[] content(Path file) throws IOException {
        if (file.toString().endsWith(".png")) {
            return pixels(ImageIO.read(file.toFile()));
        }
        if (file.toString().endsWith(".html") || file.endsWith("report.json")) {
            return FILM.matcher(Files.readString(file))
                    .replaceAll(
                            film -> Matcher.quoteReplacement(film.group(1) + json(film.group(2))))
                    .getBytes(StandardCharsets.UTF_8);
        }
        if (file.endsWith(".anachron-files")) {
            return CHECKSUM_OF_PACKED
                    .matcher(Files.readString(file))
                    .replaceAll("")
                    .getBytes(StandardCharsets.UTF_8);
        }
        return Files.readAllBytes(file);
    }

    private static byte[] pixels(BufferedImage image) {
        int width = image.getWidth();
        byte[] samples =
                (byte[]) image.getRaster().getDataElements(0, 0, width, image.getHeight(), null);
        return ByteBuffer.allocate(Integer.BYTES + samples.length)
                .putInt(width)
                .put(samples)
                .array();
    }

    private static String json(String film) {
        byte[] packed = Base64.getDecoder().decode(film);
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(packed))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

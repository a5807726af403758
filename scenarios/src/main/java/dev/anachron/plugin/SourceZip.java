package dev.anachron.plugin;

import dev.anachron.program.process.TemporaryFolders;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipFile;

/** Unpacks a student's sources, and trusts neither the names nor the sizes that the zip states. */
final class SourceZip {
    private static final int ENTRIES_AT_MOST = 10_000;
    private static final int MEGABYTES_AT_MOST = 50;

    private SourceZip() {}

    /**
     * A temporary folder for a zip of sources, also one alone in a folder; otherwise the place
     * itself.
     */
    static Path unpacked(Path place, boolean evenWithClasses) throws UnusableProtocolException {
        String[] names = place.toFile().list((folder, name) -> !name.startsWith("."));
        Path file = names != null && names.length == 1 ? place.resolve(names[0]) : place;
        if (!Files.isRegularFile(file) || !isNamedLikeOne(file)) {
            return place;
        }
        try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
            boolean hasClasses = zip.stream().anyMatch(entry -> entry.getName().endsWith(".class"));
            return hasClasses && !evenWithClasses ? place : unpack(zip);
        } catch (IOException | IllegalArgumentException e) {
            throw new UnusableProtocolException(place, "it cannot be unpacked: " + e.getMessage());
        }
    }

    static boolean isNamedLikeOne(Path file) {
        return file.toString().matches("(?i).*\\.zip");
    }

    private static Path unpack(ZipFile zip) throws IOException {
        if (zip.size() > ENTRIES_AT_MOST) {
            throw new IOException("it has more than " + ENTRIES_AT_MOST + " entries");
        }
        Path folder = TemporaryFolders.untilExit("anachron-zip").toRealPath();
        int bytesLeft = MEGABYTES_AT_MOST * 1_000_000;
        for (var entry : zip.stream().toList()) {
            // Windows writes backslashes, and a machine without a locale allows only ASCII.
            String name = entry.getName().replace('\\', '/').replaceAll("[^ -~]", "_");
            Path file = folder.resolve(name).normalize();
            byte[] bytes = zip.getInputStream(entry).readNBytes(bytesLeft + 1);
            bytesLeft -= bytes.length;
            if (!file.startsWith(folder)) {
                throw new IOException("'" + name + "' is outside its folder");
            } else if (bytesLeft < 0) {
                throw new IOException("it holds more than " + MEGABYTES_AT_MOST + " MB");
            } else if (!name.endsWith("/")) {
                Files.createDirectories(file.resolveSibling(""));
                Files.write(file, bytes);
            }
        }
        return folder;
    }
}

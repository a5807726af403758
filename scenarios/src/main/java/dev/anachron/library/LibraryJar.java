package dev.anachron.library;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Tells a library from a jar with protocols without loading its classes, which may need optional jars. */
final class LibraryJar {
    private LibraryJar() {}

    /** Whether this is a jar with classes, none of which refers to a class whose name begins like one of these. */
    static boolean isUnrelated(Path place, List<String> names) {
        if (!Files.isRegularFile(place)) {
            return false;
        }
        // Class files name classes with slashes, in UTF-8 (JVMS 4.2.1).
        List<String> internal = names.stream()
                .map(name -> bytes(name.replace('.', '/').getBytes(StandardCharsets.UTF_8)))
                .toList();
        try (ZipFile jar = new ZipFile(place.toFile())) {
            List<? extends ZipEntry> classes = Collections.list(jar.entries()).stream()
                    .filter(entry -> entry.getName().endsWith(".class"))
                    .toList();
            for (ZipEntry entry : classes) {
                try (InputStream in = jar.getInputStream(entry)) {
                    if (internal.stream().anyMatch(bytes(in.readAllBytes())::contains)) {
                        return false;
                    }
                }
            }
            return !classes.isEmpty();
        } catch (IOException damaged) {
            return false; // loading it says what is wrong
        }
    }

    /** One character for each byte, for searching. */
    private static String bytes(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}

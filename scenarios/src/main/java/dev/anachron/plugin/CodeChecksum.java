package dev.anachron.plugin;

import dev.anachron.result.Sha256;
import dev.anachron.result.StoredFolders;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * A checksum of the user's code that depends neither on its folder nor on the time of its build.
 */
public final class CodeChecksum {
    private static final Pattern IMPORT =
            Pattern.compile("\\b(import|from|require|require_relative|source|use)\\b");

    private final Set<Path> seen = new HashSet<>();
    private final List<String> sums = new ArrayList<>(OwnProtocols.argumentsInUse());

    private CodeChecksum() {}

    /** The checksum of the user's own code; empty if none is in use. */
    public static String inUse() throws IOException {
        CodeChecksum all = new CodeChecksum();
        for (Path place : OwnProtocols.codeInUse()) {
            all.addAll(place, ".*\\.(class|jar|go|mod|properties)");
        }
        return all.sums.isEmpty() ? "" : Sha256.of(all.sums);
    }

    /** Adds a file, or those files of a folder that match, since results may be in it, too. */
    private void addAll(Path place, String names) throws IOException {
        Path real = place.toRealPath();
        try (Stream<Path> all = Files.walk(real)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                if ((file.equals(real) || file.toString().matches(names))
                        && !StoredFolders.isSystemFile(file)
                        && seen.add(file)) {
                    add(file);
                }
            }
        }
    }

    private void add(Path file) throws IOException {
        String ending = file.toString().replaceFirst(".*\\.", ".");
        if (ending.equals(".jar")) {
            addEntries(file);
            return;
        }
        sums.add(Sha256.of(Files.readAllBytes(file)));
        if (ending.matches("\\.(py|m?js|rb|pl|sh)")) {
            addImports(file, ending);
        }
    }

    /**
     * Adds a jar's entries, except the manifest and Maven's files, into which build tools write
     * their version and the time.
     */
    private void addEntries(Path file) throws IOException {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (String name : jar.stream().map(ZipEntry::getName).sorted().toList()) {
                if (!name.matches(".*/|META-INF/(MANIFEST\\.MF|maven/.*)")) {
                    try (InputStream in = jar.getInputStream(jar.getEntry(name))) {
                        sums.add(Sha256.of(in.readAllBytes()));
                    }
                }
            }
        }
    }

    /** Adds the modules and packages beside a script that its imports name. */
    private void addImports(Path script, String ending) throws IOException {
        List<Path> named = Files.readAllLines(script, StandardCharsets.ISO_8859_1).stream()
                .filter(IMPORT.asPredicate())
                .flatMap(line -> Stream.of(line.split("[^\\w-]+")))
                .filter(word -> !word.isEmpty())
                .flatMap(word -> Stream.of(word + ending, word + "/."))
                .map(script::resolveSibling)
                .filter(Files::exists)
                .toList();
        for (Path module : named) {
            addAll(module, ".*" + Pattern.quote(ending));
        }
    }
}

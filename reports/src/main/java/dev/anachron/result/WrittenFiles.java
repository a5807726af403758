package dev.anachron.result;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Reads and stores the list of the files that Anachron wrote into a folder, with their checksums.
 * By that list it refuses to replace a file that a user added or changed.
 *
 * <p>The list has a heading, and then a line for each file: its CRC-32, its size and its path. A
 * CRC notices edits, and costs far less than writing the file. In a default folder, a last line has
 * the {@linkplain EarlierResults origin}.
 */
final class WrittenFiles {
    static final String LIST = ".anachron-files";

    /**
     * The base name of the hidden files and folders in which content is prepared before it moves to
     * its place.
     */
    static final String STAGED = "anachron";

    private static final String HEADING = "Anachron's files of ";
    private static final String ORIGIN = "Made from ";
    private static final Pattern LINE = Pattern.compile("(\\p{XDigit}{8} \\d+|\\? \\?) (.+)");

    /** The checksum of a file in a folder that was stored without checksums. */
    private static final String UNKNOWN = "? ?";

    /** Finds Anachron's files in a folder by their names, or refuses the folder. */
    interface Names {
        List<String> in(Path folder) throws IOException, CannotWriteException;
    }

    private final Path givenPath;
    private final String kind;
    private String origin = "";

    /** A file has two checksums while it is being replaced. */
    private final SortedMap<String, SortedSet<String>> checksums = new TreeMap<>();

    /** @param kind what the folder holds, such as {@code a result} */
    WrittenFiles(Path givenPath, String kind) {
        this.givenPath = givenPath;
        this.kind = kind.replaceAll("\\R", " ");
    }

    /** Reads a folder's list. Without checksums, {@code names} says which files are Anachron's. */
    static WrittenFiles in(Path givenPath, String kind, Names names)
            throws IOException, CannotWriteException {
        WrittenFiles written = new WrittenFiles(givenPath, kind);
        Leftovers.removeBeside(givenPath.resolve(LIST));
        Leftovers.removeBeside(givenPath.resolve(STAGED));
        List<String> lines = lines(givenPath);
        if (!hasChecksums(lines)) {
            names.in(givenPath).stream().filter(written::exists).forEach(written::addByName);
            return written;
        }
        for (String line : lines) {
            Matcher file = LINE.matcher(line);
            if (file.matches() && written.exists(file.group(2))) {
                written.add(file.group(2), file.group(1));
            } else if (line.startsWith(ORIGIN)) {
                written.origin = line.substring(ORIGIN.length());
            }
        }
        String other = lines.getFirst().substring(HEADING.length());
        if (!other.equals(written.kind) && !written.paths().isEmpty()) {
            throw new CannotWriteException(givenPath + " holds " + other + ", not " + written.kind
                    + "; choose another --out");
        }
        return written;
    }

    /** The lines of a folder's list if it has only names; otherwise none. */
    static List<String> namesOnly(Path folder) throws IOException {
        List<String> lines = lines(folder);
        return hasChecksums(lines) ? List.of() : lines;
    }

    static boolean hasChecksums(Path folder) throws IOException {
        return hasChecksums(lines(folder));
    }

    private static boolean hasChecksums(List<String> lines) {
        return !lines.isEmpty() && lines.getFirst().startsWith(HEADING);
    }

    private static List<String> lines(Path folder) throws IOException {
        Path list = folder.resolve(LIST);
        return Files.isRegularFile(list)
                ? new String(Files.readAllBytes(list), StandardCharsets.UTF_8)
                        .lines()
                        .toList()
                : List.of();
    }

    String kind() {
        return kind;
    }

    /** The origin of the folder's result; empty if it is not known. */
    String origin() {
        return origin;
    }

    void setOrigin(String origin) {
        this.origin = origin;
    }

    Set<String> paths() {
        return checksums.keySet();
    }

    boolean exists(String path) {
        return Files.exists(givenPath.resolve(path), LinkOption.NOFOLLOW_LINKS);
    }

    /**
     * Whether only its name says that the file is Anachron's, so that an edit cannot be noticed.
     */
    boolean isKnownByName(String path) {
        return checksums.containsKey(path) && checksums.get(path).contains(UNKNOWN);
    }

    /**
     * The rule of every folder: a file is replaced only if Anachron wrote it, it is unchanged, and
     * the command does not read it.
     */
    void checkReplaceable(String path) throws IOException, CannotWriteException {
        Path file = givenPath.resolve(path);
        WriteProtection.check(file.resolveSibling(""));
        if (!exists(path)) {
            return;
        }
        InputFiles.checkNotAmong(file);
        WriteProtection.check(file);
        Set<String> known = checksums.get(path);
        if (known == null) {
            throw refusal(file + " is in the way, and Anachron did not write it");
        }
        if (!isKnownByName(path)
                && !(Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                        && known.contains(checksum(file)))) {
            throw refusal(file + " has been changed since Anachron wrote it");
        }
    }

    private static CannotWriteException refusal(String why) {
        return new CannotWriteException(why + "; move or delete it, or choose another --out");
    }

    /** Records that this content is, or is about to be, at that path. */
    void add(String path, Path content) throws IOException {
        add(path, checksum(content));
    }

    void addByName(String path) {
        if (!path.equals(LIST) && !path.endsWith("/")) {
            add(path, UNKNOWN);
        }
    }

    /** Takes over what another list knows of a file. */
    void copy(String path, WrittenFiles other) {
        remove(path);
        other.checksums
                .getOrDefault(path, new TreeSet<>())
                .forEach(checksum -> add(path, checksum));
    }

    private void add(String path, String checksum) {
        checksums.computeIfAbsent(path, _ -> new TreeSet<>()).add(checksum);
    }

    void remove(String path) {
        checksums.remove(path);
    }

    /** An empty list of the same kind. */
    WrittenFiles forFolder(Path other) {
        return new WrittenFiles(other, kind);
    }

    void store() throws IOException {
        StringBuilder text = new StringBuilder(HEADING + kind + "\n");
        checksums.forEach((path, all) -> all.forEach(
                checksum -> text.append(checksum).append(' ').append(path).append('\n')));
        text.append(origin.isEmpty() ? "" : ORIGIN + origin + "\n");
        Path list = givenPath.resolve(LIST);
        Files.move(
                WholeFile.beside(list, Content.of(text.toString())),
                list,
                StandardCopyOption.ATOMIC_MOVE);
    }

    private static String checksum(Path file) throws IOException {
        CRC32 crc = new CRC32();
        long size = 0;
        byte[] buffer = new byte[1 << 16];
        try (InputStream in = Files.newInputStream(file)) {
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                crc.update(buffer, 0, read);
                size += read;
            }
        }
        return HexFormat.of().toHexDigits((int) crc.getValue()) + " " + size;
    }
}

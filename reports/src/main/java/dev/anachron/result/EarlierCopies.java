package dev.anachron.result;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Saves a copy of a scenario or table before a command replaces it in a folder that was stored
 * without checksums, where a user's edits cannot be detected. The copy of {@code scenario.yaml} is
 * {@code scenario.earlier.yaml}, with a number if that name is taken.
 */
public final class EarlierCopies {
    private static final Pattern COPY = Pattern.compile(".+\\.earlier(-\\d+)?\\.(yaml|csv)");
    private static final Pattern EDITABLE = Pattern.compile("(.+)\\.(yaml|csv)");

    private EarlierCopies() {}

    /** The copies in a folder and in the folders of its variants. */
    public static List<Path> in(Path folder) {
        try (Stream<Path> all = Files.walk(folder, 2)) {
            return all.filter(EarlierCopies::isCopy).sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of(); // the copies are only listed for a notice
        }
    }

    static boolean isCopy(Path file) {
        return COPY.matcher(String.valueOf(file.getFileName())).matches();
    }

    /**
     * Copies an earlier scenario or table to a name derived from {@code place}, unless its
     * successor exists and has the same content.
     */
    static void keep(Path earlier, Path successor, Path place) throws IOException {
        if (!EDITABLE.matcher(String.valueOf(earlier.getFileName())).matches()
                || !Files.isRegularFile(earlier)
                || (Files.exists(successor) && content(earlier).equals(content(successor)))) {
            return;
        }
        Path copy = place;
        for (int number = 1; copy.equals(place) || Files.exists(copy); number++) {
            copy = copyPath(place, number);
        }
        Files.createDirectories(copy.resolveSibling(""));
        Files.copy(earlier, copy);
    }

    /** Deletes the first copy of a file if the file now has the same content. */
    static void dropIfEqual(Path file) throws IOException {
        Path copy = copyPath(file, 1);
        if (Files.exists(copy) && Files.mismatch(copy, file) < 0) {
            Files.delete(copy);
        }
    }

    private static Path copyPath(Path file, int number) {
        return file.resolveSibling(EDITABLE.matcher(String.valueOf(file.getFileName()))
                .replaceFirst("$1.earlier" + (number == 1 ? "" : "-" + number) + ".$2"));
    }

    /** The text of a file without the line that names Anachron's version, for comparisons. */
    static String content(Path file) throws IOException {
        return ScenarioHeader.removed(Files.readString(file, StandardCharsets.ISO_8859_1));
    }
}

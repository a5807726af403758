package dev.anachron.plugin;

import dev.anachron.program.Program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the program in a folder that a student has handed in, and lists the files that are safe to
 * copy.
 */
final class Submission {
    private static final int DEPTH = 12;

    private Submission() {}

    /**
     * The plain files of a submission. Links could lead to the lab or to another student, so they
     * are left out, and refused if they would be read as code.
     */
    static List<Path> files(Path place) throws UnusableProtocolException {
        try (Stream<Path> all = Files.walk(place)) {
            List<Path> files = new ArrayList<>();
            for (Path file : all.toList()) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    if (!isInToolFolder(place, file)) {
                        files.add(file);
                    }
                } else if (!Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)
                        && (file.equals(place)
                                || SourceZip.isNamedLikeOne(file)
                                || (isSource(file) && !isIgnored(place, file)))) {
                    throw new UnusableProtocolException(
                            place,
                            "'" + file.getFileName()
                                    + "' is a link or a special file; hand in the file itself");
                }
            }
            return files;
        } catch (IOException | UncheckedIOException e) {
            throw new UnusableProtocolException(place, "it cannot be read: " + e.getMessage());
        }
    }

    private static boolean isSource(Path file) {
        return file.toString().matches(".*\\.(py|go|java)");
    }

    /** Whether the file cannot be the program. */
    private static boolean isIgnored(Path place, Path file) {
        return isInToolFolder(place, file)
                || place.relativize(file).toString().matches("(?s)(.*[/\\\\])?\\..*");
    }

    /**
     * Whether the file is in a folder of Git or macOS, or in a Python environment, which PEP 405
     * marks by {@code pyvenv.cfg}.
     */
    private static boolean isInToolFolder(Path place, Path file) {
        Path folder = place;
        for (Path name : place.relativize(file)) {
            folder = folder.resolve(name);
            if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                    && (name.toString().matches("\\.git|__MACOSX|\\.?venv")
                            || Files.exists(folder.resolve("pyvenv.cfg")))) {
                return true;
            }
        }
        return false;
    }

    /**
     * The place itself, unless it is a folder of sources.
     *
     * @param onlySources whether to pass over classes and jars, such as those that an editor has
     *     left
     */
    static Path codeIn(Path place, boolean onlySources) throws UnusableProtocolException {
        if (!Files.isDirectory(place) || Program.in(place) != null) {
            return place;
        }
        try (Stream<Path> all = Files.walk(place.resolve("."), DEPTH)) {
            List<Path> files = all.filter(Files::isRegularFile)
                    .filter(file -> !isIgnored(place, file))
                    .map(Path::normalize)
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                throw new UnusableProtocolException(
                        place, "it is empty; expected a program, or classes");
            }
            if (!onlySources
                    && files.stream()
                            .anyMatch(file -> file.toString().matches(".*\\.(class|jar)"))) {
                return place;
            }
            List<Path> sources = files.stream().filter(Submission::isSource).toList();
            Set<Path> programs = new TreeSet<>();
            for (Path file : sources) {
                if (sources.size() == 1
                        || Pattern.compile("init_ok|implements Protocol")
                                .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                                .find()) {
                    programs.add(file.toString().endsWith(".go") ? file.resolveSibling("") : file);
                }
            }
            if (programs.size() != 1 && !sources.isEmpty()) {
                Collection<Path> candidates = programs.isEmpty() ? sources : programs;
                String names = candidates.stream()
                        .limit(5)
                        .map(Path::toString)
                        .collect(Collectors.joining(", "));
                throw new UnusableProtocolException(
                        place, "expected one program in it, but it has " + names);
            }
            return programs.stream().findFirst().orElse(place);
        } catch (IOException | UncheckedIOException e) {
            throw new UnusableProtocolException(place, "it cannot be read: " + e.getMessage());
        }
    }
}

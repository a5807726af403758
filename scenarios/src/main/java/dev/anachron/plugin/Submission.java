package dev.anachron.plugin;

import dev.anachron.program.Program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the program in a folder that a student has handed in. */
final class Submission {
    private static final int DEPTH = 12;

    private Submission() {}

    /** Its plain files. It refuses links, which could lead to the lab or to another student. */
    static List<Path> files(Path place) throws UnusableProtocolException {
        try (Stream<Path> all = Files.walk(place)) {
            List<Path> files = new ArrayList<>();
            for (Path file : all.toList()) {
                // A Python environment has links of its own. Only a zip would be opened there.
                if (isIgnored(place, file) && !SourceZip.isNamedLikeOne(file)) {
                    continue;
                }
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    files.add(file);
                } else if (!Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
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

    private static boolean isIgnored(Path place, Path file) {
        return place.relativize(file).toString().matches("(?s)(.*[/\\\\])?(\\.|__MACOSX|venv).*");
    }

    /**
     * The place itself, unless it is a folder of sources.
     *
     * @param onlySources whether to pass over classes and jars, such as those that an editor has left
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
            List<Path> sources = files.stream()
                    .filter(file -> file.toString().matches(".*\\.(py|go|java)"))
                    .toList();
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
                throw new UnusableProtocolException(
                        place,
                        "expected one program in it, but it has "
                                + (programs.isEmpty() ? sources : programs)
                                        .stream()
                                                .limit(5)
                                                .map(Path::toString)
                                                .collect(Collectors.joining(", ")));
            }
            return programs.stream().findFirst().orElse(place);
        } catch (IOException | UncheckedIOException e) {
            throw new UnusableProtocolException(place, "it cannot be read: " + e.getMessage());
        }
    }
}

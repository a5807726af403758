package dev.anachron.plugin;

import dev.anachron.program.Program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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

    /** The place itself, unless it is a folder of sources. */
    static Path codeIn(Path place) throws UnusableProtocolException {
        if (!Files.isDirectory(place) || Program.in(place) != null) {
            return place;
        }
        try (Stream<Path> all = Files.walk(place.resolve("."), DEPTH)) {
            List<Path> files = all.filter(Files::isRegularFile)
                    .filter(file -> !place.relativize(file)
                            .toString()
                            .matches("(.*[/\\\\])?(\\.|__MACOSX|venv).*"))
                    .map(Path::normalize)
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                throw new UnusableProtocolException(
                        place, "it is empty; expected a program, or classes");
            }
            if (files.stream().anyMatch(file -> file.toString().matches(".*\\.(class|jar)"))) {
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

package dev.anachron.cli.run;

import dev.anachron.base.Enumerations;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The files of a result before a new run replaces it, to name those that the new result lacks.
 *
 * @param named the folder as the user wrote it
 * @param names the paths within it; those of folders end with a slash
 */
record EarlierFiles(Path named, Path folder, List<String> names) {
    private static final int NAMED_AT_MOST = 12;

    static EarlierFiles in(Path named) {
        try {
            Path folder = named.toRealPath();
            try (Stream<Path> all = Files.walk(folder)) {
                return new EarlierFiles(
                        named,
                        folder,
                        all.skip(1)
                                .map(path -> folder.relativize(path).toString().replace('\\', '/')
                                        + (Files.isDirectory(path) ? "/" : ""))
                                .sorted()
                                .toList());
            }
        } catch (IOException | UncheckedIOException e) {
            return new EarlierFiles(named, named, List.of()); // there is no earlier result
        }
    }

    /** Lists the removed files. A removed folder is listed without its files. */
    void tellRemoved(PrintWriter to) {
        List<String> gone = names.stream()
                .filter(name -> !Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS))
                .filter(name ->
                        Files.exists(Objects.requireNonNull(folder.resolve(name).getParent())))
                .sorted(Comparator.comparingInt(name -> folder.resolve(name).getNameCount()))
                .toList();
        if (!gone.isEmpty()) {
            to.println("anachron: notice: this run replaced the result in " + named
                    + " and removed " + Enumerations.first(NAMED_AT_MOST, gone)
                    + "; use another --out to keep an earlier result");
            to.flush();
        }
    }
}

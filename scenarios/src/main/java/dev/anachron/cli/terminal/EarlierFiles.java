package dev.anachron.cli.terminal;

import dev.anachron.base.Enumerations;
import dev.anachron.result.EarlierCopies;
import dev.anachron.result.EarlierResults;
import dev.anachron.result.InputFiles;
import dev.anachron.result.StoredFolders;
import dev.anachron.result.SweepFolder;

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
 * The files of a result folder before a command writes into it. Afterwards it prints what the
 * command replaced, moved or removed.
 *
 * @param named the folder as the user wrote it
 * @param identity what tells this result from a different one; empty if the folder has no result
 * @param names the paths within it; those of folders end with a slash
 * @param copies the files that were kept under another name before
 */
public record EarlierFiles(
        Path named, Path folder, String identity, List<String> names, List<Path> copies) {
    private static final int NAMED_AT_MOST = 12;

    public static EarlierFiles in(Path named) {
        try {
            Path folder = named.toRealPath();
            String identity = StoredFolders.identity(folder);
            try (Stream<Path> all = identity.isEmpty() ? Stream.empty() : Files.walk(folder)) {
                return new EarlierFiles(
                        named,
                        folder,
                        identity,
                        all.skip(1)
                                .filter(path -> !StoredFolders.isSystemFile(path)
                                        && !path.startsWith(folder.resolve(SweepFolder.UNFINISHED)))
                                .map(path -> folder.relativize(path).toString().replace('\\', '/')
                                        + (Files.isDirectory(path) ? "/" : ""))
                                .sorted()
                                .toList(),
                        EarlierCopies.in(folder));
            }
        } catch (IOException | UncheckedIOException e) {
            // There is no earlier result.
            return new EarlierFiles(named, named, "", List.of(), List.of());
        }
    }

    public void tellInterrupted(PrintWriter to) {
        to.println("\nanachron: interrupted before this result was written"
                + (identity.isEmpty()
                        ? "; nothing was kept"
                        : "; the earlier one in " + named + " stays"));
        to.flush();
    }

    /**
     * Says what the command has moved, replaced or removed. A removed folder is listed without its
     * files.
     */
    public void tellReplaced(PrintWriter to) {
        boolean movedAside = false;
        for (EarlierResults.Move move : InputFiles.moves()) {
            if (isThisFolder(move.from())) {
                movedAside = true;
                to.println("anachron: notice: " + named
                        + " held another experiment, which is now in " + beside(move.to()));
            } else if (isThisFolder(move.to())) {
                to.println("anachron: notice: " + beside(move.from())
                        + " held the same result, and is now merged into " + named);
            }
        }
        if (!movedAside) {
            tellChanges(to);
        }
        to.flush();
    }

    /** Whether a real path is this folder, which another command may have created meanwhile. */
    private boolean isThisFolder(Path real) {
        try {
            return real.equals(named.toRealPath());
        } catch (IOException missing) {
            return false;
        }
    }

    private Path beside(Path real) {
        return named.resolveSibling(Objects.requireNonNull(real.getFileName()));
    }

    private void tellChanges(PrintWriter to) {
        List<String> gone = names.stream()
                .filter(name -> !Files.exists(folder.resolve(name), LinkOption.NOFOLLOW_LINKS))
                .filter(name ->
                        Files.exists(Objects.requireNonNull(folder.resolve(name).getParent())))
                .sorted(Comparator.comparingInt(name -> folder.resolve(name).getNameCount()))
                .toList();
        boolean differs = !identity.isEmpty() && !identity.equals(StoredFolders.identity(folder));
        if (differs || !gone.isEmpty()) {
            to.println("anachron: notice: this command replaced "
                    + (differs ? "a different" : "the") + " result in " + named
                    + (gone.isEmpty()
                            ? ""
                            : " and removed " + Enumerations.first(NAMED_AT_MOST, gone))
                    + "; use another --out to keep an earlier result");
        }
        List<String> kept = EarlierCopies.in(folder).stream()
                .filter(copy -> !copies.contains(copy))
                .map(copy -> named.resolve(folder.relativize(copy)).toString())
                .toList();
        if (!kept.isEmpty()) {
            to.println("anachron: notice: files that you may have edited are kept as "
                    + Enumerations.first(NAMED_AT_MOST, kept));
        }
    }
}

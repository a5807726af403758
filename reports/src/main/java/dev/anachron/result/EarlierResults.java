package dev.anachron.result;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * Decides whether the result in a default output folder belongs to another experiment, and names
 * the folder to which it is then moved: {@code 1} becomes {@code 1-earlier}, with a number if that
 * name is taken. Experiments differ in their <em>origin</em>, a checksum of the input file's path
 * and a sweep's options; editing the file keeps the origin.
 *
 * <p>Each result is kept once. If two of these folders hold the same one, they are merged.
 */
public final class EarlierResults {
    private static final String EARLIER = "-earlier";

    /**
     * A result, with the user's files in it, has left one folder for another. Both paths are real.
     */
    public record Move(Path from, Path to) {}

    private EarlierResults() {}

    /**
     * A file's path from the current folder, so that a project may move. For a pipe, which has no
     * path, its text.
     */
    public static String nameOf(Path file, String text) throws IOException {
        if (!Files.isRegularFile(file)) {
            return text;
        }
        Path project = Path.of("").toRealPath();
        Path real = file.toRealPath();
        return (real.startsWith(project) ? project.relativize(real) : real).toString();
    }

    /** The name that this folder gets if it is moved aside now. */
    static Path placeBeside(Path folder) {
        Path free = Path.of(folder + EARLIER);
        for (int number = 2; Files.exists(free, LinkOption.NOFOLLOW_LINKS); number++) {
            free = Path.of(folder + EARLIER + "-" + number);
        }
        return free;
    }

    /** Merges a result that has just moved aside into an older folder that holds the same one. */
    static void keepOnce(FolderRule rule, Path aside) throws IOException {
        Path kept = aside;
        for (Path twin : sameBeside(rule.target(), aside)) {
            if (merge(aside, twin, rule)) {
                kept = twin;
                break;
            }
        }
        InputFiles.addMove(new Move(rule.target(), kept));
    }

    /** Merges the earlier folders that hold the new result of a default folder into that folder. */
    static void takeBackRepeated(FolderRule rule) throws IOException {
        if (InputFiles.origin().isEmpty()) {
            return;
        }
        for (Path twin : sameBeside(rule.target(), rule.target())) {
            if (merge(twin, rule.target(), rule)) {
                InputFiles.addMove(new Move(twin, rule.target()));
            }
        }
    }

    /** The other folders that were moved aside from a default folder, and hold this result. */
    private static List<Path> sameBeside(Path usual, Path result) throws IOException {
        Pattern aside = Pattern.compile(Pattern.quote(usual.getFileName() + EARLIER) + "(-\\d+)?");
        List<Path> same = new ArrayList<>();
        for (String name : FreshFolder.names(Objects.requireNonNull(usual.getParent()))) {
            Path other = usual.resolveSibling(name);
            if (aside.matcher(name).matches()
                    && !other.equals(result)
                    && Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
                    && isSame(other, result)) {
                same.add(other);
            }
        }
        return same;
    }

    /** Whether both folders hold the same runs. One scenario can give others with other code. */
    private static boolean isSame(Path one, Path other) throws IOException {
        boolean sweeps = Files.exists(one.resolve(SweepFolder.LINES));
        return sweeps == Files.exists(other.resolve(SweepFolder.LINES))
                && isRepeated(one, other)
                && (sweeps || StoredFolders.identity(one).equals(StoredFolders.identity(other)));
    }

    /** Merges a folder into its twin, unless the command reads it or the user works in it. */
    private static boolean merge(Path folder, Path twin, FolderRule rule) throws IOException {
        if (InputFiles.all().stream().anyMatch(input -> input.startsWith(folder))) {
            return false;
        }
        try {
            // Without checksums, every file counts as the user's.
            return FolderRule.check(folder, rule.written().kind(), _ -> List.of())
                    .mergeInto(twin);
        } catch (CannotWriteException changedByUser) {
            return false;
        }
    }

    /**
     * Whether a default folder holds a finished result that has another origin than the fresh one,
     * and other content. An unknown origin counts as another.
     */
    static boolean isOfAnotherOrigin(FolderRule earlier, Path fresh) throws IOException {
        return !InputFiles.origin().isEmpty()
                && !InputFiles.origin().equals(earlier.written().origin())
                && !StoredFolders.identity(earlier.target()).isEmpty()
                && !isRepeated(earlier.target(), fresh);
    }

    /**
     * Whether both folders have the same scenario, and sweeps the same runs. Reports on histories
     * have no scenario.
     */
    static boolean isRepeated(Path earlier, Path fresh) throws IOException {
        if (!Files.exists(fresh.resolve(ResultFiles.SCENARIO))) {
            return StoredFolders.identity(earlier).equals(StoredFolders.identity(fresh));
        }
        Path scenario = earlier.resolve(ResultFiles.SCENARIO);
        Path runs = earlier.resolve(SweepFolder.LINES);
        return Files.exists(scenario)
                && EarlierCopies.content(scenario)
                        .equals(EarlierCopies.content(fresh.resolve(ResultFiles.SCENARIO)))
                && (!Files.exists(runs)
                        || Files.mismatch(runs, fresh.resolve(SweepFolder.LINES)) < 0);
    }
}

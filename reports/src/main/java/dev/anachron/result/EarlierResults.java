package dev.anachron.result;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * Decides whether the result in a default output folder belongs to another experiment, and names the folder to which it
 * is then moved: {@code 1} becomes {@code 1-earlier}, with a number if that name is taken. Experiments differ in their
 * <em>origin</em>, a checksum of the input file's path and a sweep's options; editing the file keeps the origin.
 */
public final class EarlierResults {
    private EarlierResults() {}

    /** A file's path from the current folder, so that a project may move. For a pipe, which has no path, its text. */
    public static String nameOf(Path file, String text) throws IOException {
        if (!Files.isRegularFile(file)) {
            return text;
        }
        Path project = Path.of("").toRealPath();
        Path real = file.toRealPath();
        return (real.startsWith(project) ? project.relativize(real) : real).toString();
    }

    /** The name that this folder gets if it is moved aside now. */
    public static Path placeBeside(Path folder) {
        Path free = Path.of(folder + "-earlier");
        for (int number = 2; Files.exists(free, LinkOption.NOFOLLOW_LINKS); number++) {
            free = Path.of(folder + "-earlier-" + number);
        }
        return free;
    }

    /** Whether a default folder holds a finished result that has another origin than the fresh one, and other content. An unknown origin counts as another. */
    static boolean isOfAnotherOrigin(FolderRule earlier, Path fresh) throws IOException {
        return !InputFiles.origin().isEmpty()
                && !InputFiles.origin().equals(earlier.written().origin())
                && !StoredFolders.identity(earlier.target()).isEmpty()
                && !isRepeated(earlier.target(), fresh);
    }

    /** Whether both folders have the same scenario, and sweeps the same runs. Reports on histories have no scenario. */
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

package dev.anachron.result;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers, per thread, which files the running command has read as its scenario, data or history,
 * so that no output replaces or removes them. It also holds the origin of the command's results, a
 * checksum that identifies the experiment, and the moves of earlier results that this has caused.
 */
public final class InputFiles implements AutoCloseable {
    private static final ThreadLocal<@Nullable InputFiles> CURRENT = new ThreadLocal<>();

    private final Set<Path> read = new LinkedHashSet<>();
    private final Set<Path> repeated = new LinkedHashSet<>();
    private final List<EarlierResults.Move> moves = new ArrayList<>();
    private String origin = "";

    private InputFiles() {}

    /** Protects all files that this thread reads, until the returned object is closed. */
    public static InputFiles protect() {
        InputFiles inputs = new InputFiles();
        CURRENT.set(inputs);
        return inputs;
    }

    @Override
    public void close() {
        CURRENT.remove();
    }

    private static InputFiles current() {
        InputFiles inputs = CURRENT.get();
        return inputs == null ? new InputFiles() : inputs;
    }

    public static void add(Path file) {
        current().read.add(file);
    }

    /**
     * Marks a scenario that runs unchanged. The result around that file may be replaced, and the
     * file stays.
     */
    public static void addRepeated(Path scenario) {
        current().repeated.add(scenario);
    }

    /**
     * Names the {@linkplain EarlierResults origin} of the results that go to a default folder.
     *
     * @param input the {@linkplain EarlierResults#nameOf name} of the main input
     * @param options the options that make another experiment of the input
     */
    public static void setOrigin(String input, List<String> options) {
        current().origin = Sha256.of(List.of(input, Sha256.of(options)));
    }

    /** The origin of the command's results; empty if the user chose the folder. */
    static String origin() {
        return current().origin;
    }

    static void addMove(EarlierResults.Move move) {
        current().moves.add(move);
    }

    /** The earlier results that the command has moved. */
    public static List<EarlierResults.Move> moves() {
        return List.copyOf(current().moves);
    }

    /** The real paths of all inputs. A link counts, and so does its target. */
    public static List<Path> all() {
        return realPaths(current().read);
    }

    /** Whether the folder's own scenario runs unchanged. */
    public static boolean repeats(Path folder) {
        return realPaths(Set.of(folder.resolve(ResultFiles.SCENARIO))).stream()
                .anyMatch(realPaths(current().repeated)::contains);
    }

    /**
     * Whether the command changes a copy of the folder's scenario, such as the copy in a kept test.
     */
    public static boolean changesCopyOf(Path folder) throws IOException {
        Path scenario = folder.resolve(ResultFiles.SCENARIO);
        for (Path input :
                current().repeated.isEmpty() && Files.exists(scenario) ? all() : List.<Path>of()) {
            if (StoredFolders.haveScenario(input) && Files.mismatch(input, scenario) < 0) {
                return true;
            }
        }
        return false;
    }

    /** Refuses to replace a file that is an input. */
    static void checkNotAmong(Path file) throws CannotWriteException {
        if (realPaths(Set.of(file)).stream().limit(1).anyMatch(all()::contains)) {
            throw new CannotWriteException("the output would replace " + file
                    + ", which this command reads; choose another place for the output");
        }
    }

    private static List<Path> realPaths(Set<Path> files) {
        List<Path> real = new ArrayList<>();
        for (Path file : files) {
            try {
                Path target = file.toRealPath();
                if (Files.isSymbolicLink(file)) {
                    real.add(file.resolveSibling(".")
                            .toRealPath()
                            .resolve(Objects.requireNonNull(file.getFileName())));
                }
                real.add(target);
            } catch (IOException e) {
                // A pipe or a missing file has no content to lose.
            }
        }
        return real;
    }
}

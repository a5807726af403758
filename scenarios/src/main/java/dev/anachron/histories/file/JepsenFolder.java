package dev.anachron.histories.file;

import dev.anachron.histories.IllFormedHistoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the history in a folder that Jepsen wrote: that of one run, of all runs of a test, of all
 * tests ({@code store}), or a folder with {@code store}. The link {@code latest} names the last
 * run.
 */
public final class JepsenFolder {
    /**
     * The files in the folder of a run, the best ones first. A run that was stopped has only its
     * log.
     */
    private static final List<String> FILES = List.of(
            "history.edn",
            "history.edn.gz",
            "history.txt",
            "history.txt.gz",
            "jepsen.log",
            "jepsen.log.gz");
    /** The depth of a run's files below {@code store}. */
    private static final int RUN_DEPTH = 3;

    /** The file by which a result of Anachron is recognised. All its variants count as one run. */
    public static final String RESULT = "result.json";

    private JepsenFolder() {}

    /**
     * The history in a folder, or the {@link #RESULT} of the only result in it; null if there is
     * none.
     *
     * @throws IllFormedHistoryException if there are several, and no link names the latest
     */
    public static @Nullable Path historyIn(Path folder)
            throws IOException, IllFormedHistoryException {
        Path direct = historyOfRun(folder);
        if (direct != null) {
            return direct;
        }
        Path latest = folder.resolve("latest");
        Path last = Files.isDirectory(latest) ? historyOfRun(latest) : null;
        if (last != null) {
            return last;
        }
        if (Files.isDirectory(folder.resolve("store"))) {
            return historyIn(folder.resolve("store"));
        }
        Map<Path, Path> runs = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder, RUN_DEPTH)) {
            List<Path> folders = files.filter(
                            file -> Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS))
                    .sorted()
                    .toList();
            for (Path run : folders) {
                Path result = run.resolve(RESULT);
                Path history =
                        Files.isRegularFile(result) && Files.exists(run.resolve("scenario.yaml"))
                                ? result
                                : historyOfRun(run);
                // A run with several objects also has a history for each of them, in subfolders.
                if (history != null && runs.keySet().stream().noneMatch(run::startsWith)) {
                    runs.put(run, history);
                }
            }
        }
        if (runs.size() > 1) {
            throw new IllFormedHistoryException(
                    folder.toString(),
                    "there are " + runs.size() + " runs in this folder; expected one of them: "
                            + runs.keySet().stream()
                                    .limit(3)
                                    .map(Path::toString)
                                    .collect(Collectors.joining(", "))
                            + (runs.size() > 3 ? ", …" : ""));
        }
        return runs.values().stream().findFirst().orElse(null);
    }

    private static @Nullable Path historyOfRun(Path folder) {
        return FILES.stream()
                .map(folder::resolve)
                .filter(Files::isRegularFile)
                .findFirst()
                .orElse(null);
    }
}

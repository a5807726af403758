package dev.anachron.program.process;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ends the processes of a submission when their folder grows too large. Bubblewrap can limit only a
 * file system of its own, but this folder is shared with the simulator, so it is measured again and
 * again.
 */
final class FolderQuota {
    /** Leaves room for Go, whose cache of compiled packages is in the folder. */
    private static final long MEGABYTES = 500;

    private static final long PAUSE_MILLIS = 250;
    private static final ScheduledExecutorService WATCH =
            Executors.newSingleThreadScheduledExecutor(new DaemonThreads("size of confined files"));

    private final Path folder;

    /** The running processes, each with the target of its standard error. */
    private final Map<Process, Redirect> running = new ConcurrentHashMap<>();

    FolderQuota(Path folder) {
        this.folder = folder;
        var _ = WATCH.scheduleWithFixedDelay(
                this::check, PAUSE_MILLIS, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    }

    void watch(Process process, Redirect errors) {
        running.put(process, errors);
    }

    private void check() {
        running.keySet().removeIf(process -> !process.isAlive());
        if (!running.isEmpty() && usedBytes() > MEGABYTES << 20) {
            // The end of any process fails its run, so all logs get the reason first.
            running.values().forEach(errors -> explain(errors.file()));
            for (Process process : running.keySet()) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.toHandle().destroyForcibly();
            }
        }
    }

    /** The student is shown the last lines of the log of a program that has ended. */
    private static void explain(@Nullable File log) {
        if (log == null) {
            return;
        }
        try {
            Files.writeString(
                    log.toPath(),
                    "\nanachron: the submission's files exceed " + MEGABYTES + " MB\n",
                    StandardOpenOption.APPEND);
        } catch (IOException runIsOver) {
            // The log was deleted with its run.
        }
    }

    private long usedBytes() {
        Sizes sizes = new Sizes();
        try {
            Files.walkFileTree(folder, sizes);
        } catch (IOException folderDeleted) {
            // The next check counts again.
        }
        return sizes.bytes;
    }

    /** Adds up the sizes of files, and skips those that a running program deletes meanwhile. */
    private static final class Sizes extends SimpleFileVisitor<Path> {
        long bytes;

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            bytes += attributes.size();
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException gone) {
            return FileVisitResult.CONTINUE;
        }
    }
}

package dev.anachron.program.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Kills the processes that a program has detached, such as daemons. They are no longer its
 * children, so they are found in {@code /proc} by an environment variable that they inherit.
 */
public final class OrphanProcesses {
    /** The environment variable whose value names the node of a process. */
    public static final String MARK = "ANACHRON_NODE";

    private static final int TRIES = 100;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private OrphanProcesses() {}

    /**
     * Ends all processes whose {@link #MARK} has this value. They may be starting others meanwhile.
     *
     * @param programPid the number of the process that left them, which is smaller than theirs
     * @param livedNanos for how long that process has run
     */
    public static void end(String value, long programPid, long livedNanos) {
        // Pids wrap around, but not all the way within a second.
        long minPid = livedNanos < TimeUnit.SECONDS.toNanos(1) && lastStarted() >= programPid
                ? programPid
                : 0;
        for (int i = 0;
                i < TRIES && killMarked(MARK + "=" + value + "\0", programPid, minPid);
                i++) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private static long lastStarted() {
        try {
            String line = Files.readString(Path.of("/proc/loadavg")).strip();
            return Long.parseLong(line.substring(line.lastIndexOf(' ') + 1));
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }

    /** Ends the marked processes that it finds; false if there were none for certain. */
    private static boolean killMarked(String mark, long programPid, long minPid) {
        boolean more = false;
        try (DirectoryStream<Path> all = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : all) {
                long pid = Long.parseLong(process.getFileName().toString());
                String environment = pid < minPid ? "" : environment(process);
                if (environment.contains(mark)) {
                    more = true;
                    ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
                } else if (environment.isEmpty() && pid > programPid) {
                    more |= isStarting(process);
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            return false; // this system does not show processes like this
        }
        return more;
    }

    /**
     * An empty environment means a starting program or a kernel thread, and only the program has an
     * executable file.
     */
    private static boolean isStarting(Path process) {
        try {
            Files.readSymbolicLink(process.resolve("exe"));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static String environment(Path process) {
        try {
            return Files.readString(process.resolve("environ"), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return ""; // it has ended, or is another user's
        }
    }
}

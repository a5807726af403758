package dev.anachron.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The launcher's writer of an archive outlives the script, and still changes a folder that a test
 * is about to delete.
 */
final class BackgroundProcesses {
    private BackgroundProcesses() {}

    /** Waits at most ten minutes until no process works in this folder. Only Linux tells. */
    static void await(Path folder) throws IOException, InterruptedException {
        Path own = folder.toRealPath();
        for (int turn = 0;
                turn < 12_000
                        && ProcessHandle.allProcesses().anyMatch(process -> worksIn(process, own));
                turn++) {
            Thread.sleep(50);
        }
    }

    private static boolean worksIn(ProcessHandle process, Path folder) {
        try {
            return process.info().commandLine().orElse("").contains(folder.toString())
                    || Files.readSymbolicLink(Path.of("/proc", Long.toString(process.pid()), "cwd"))
                            .startsWith(folder);
        } catch (IOException gone) {
            return false;
        }
    }
}

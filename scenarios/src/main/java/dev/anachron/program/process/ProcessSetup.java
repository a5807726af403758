package dev.anachron.program.process;

import java.nio.file.Path;
import java.util.Map;

/**
 * The surroundings in which the process of a node starts.
 *
 * @param folder the process's working directory
 * @param errors the file for its standard error
 * @param environment additional environment variables
 */
public record ProcessSetup(Path folder, Path errors, Map<String, String> environment) {
    /**
     * Otherwise Python orders sets of texts differently in each process, and the tasks of Rust's
     * Tokio race on several threads.
     */
    public static final Map<String, String> REPEATABLE =
            Map.of("PYTHONHASHSEED", "0", "TOKIO_WORKER_THREADS", "1", "PYTHONIOENCODING", "utf-8");
}

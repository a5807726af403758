package dev.anachron.program.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Starts the processes of a program, and decides which files they reach. */
public interface Launcher {
    /** Gives the processes the user's rights and environment. */
    Launcher PLAIN = new Launcher() {};

    default boolean confines() {
        return false;
    }

    /** Starts a process with these further variables. */
    default Process start(ProcessBuilder builder, Map<String, String> variables)
            throws IOException {
        builder.environment().putAll(variables);
        return builder.start();
    }

    /**
     * The place for a file of a temporary folder that the processes use, too. They may have put a
     * link there.
     */
    default Path shared(Path folder, String name) {
        return folder.resolve(name);
    }

    /** Lets the processes change a new shared file or folder. */
    default void handOver(Path shared) throws IOException {}

    /** Lets the processes read a temporary folder. */
    default void reveal(Path folder) throws IOException {}

    /**
     * Lets the processes use an installed tool: a folder, or an executable file with its libraries.
     */
    default void offer(Path tool) throws IOException {}

    /** Deletes a temporary folder with its shared files. */
    default void delete(Path folder) {
        TemporaryFolders.delete(folder);
    }
}

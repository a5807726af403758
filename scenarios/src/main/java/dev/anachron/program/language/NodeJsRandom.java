package dev.anachron.program.language;

import dev.anachron.text.Resources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/**
 * Seeds the random numbers of Node.js. It uses the environment, which also reaches a Node.js that a
 * script starts.
 */
public final class NodeJsRandom {
    public static final String SCRIPT = "random.cjs";

    private final Path script;

    /** Writes the script that Node.js loads first into a new file. */
    public NodeJsRandom(Path script) throws IOException {
        this.script = script;
        Files.writeString(
                script, Resources.text(NodeJsRandom.class, SCRIPT), StandardOpenOption.CREATE_NEW);
    }

    /**
     * Adds the environment variables for one process.
     *
     * @param own the beginning of the names of its temporary files
     */
    public void putInto(Map<String, String> environment, Path own, long seed) {
        String escaped = script.toString().replace("\\", "\\\\").replace("\"", "\\\"");
        environment.put("NODE_OPTIONS", "--require \"" + escaped + "\"");
        environment.put("ANACHRON_SEED", Long.toString(seed));
        environment.put("ANACHRON_STREAMS", own.toAbsolutePath() + ".random");
    }
}

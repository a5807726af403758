package dev.anachron.export;

import dev.anachron.engine.Run;
import dev.anachron.result.Content;

/**
 * A format for runs.
 *
 * @param name the format's name on the command line
 * @param beginning the first characters of every such file
 * @param writer creates the file
 */
public record Export(String name, String beginning, Writer writer) {
    /** Creates the file for a run. */
    @FunctionalInterface
    public interface Writer {
        Content of(Run run) throws NotExportableException;
    }

    public Content of(Run run) throws NotExportableException {
        return writer.of(run);
    }
}

package dev.anachron.export;

import dev.anachron.engine.Run;
import dev.anachron.result.Content;
import dev.anachron.result.HistoryEdn;

import java.util.List;

/**
 * A file format of another tool into which a run can be exported. {@link #ALL} lists them.
 *
 * @param name the format's name on the command line
 * @param beginning the first characters of every such file
 * @param writer creates the file
 */
public record Export(String name, String beginning, Writer writer) {
    /** The formats that can be written, in order of name. */
    public static final List<Export> ALL = List.of(
            new Export("csv", "id,client,", OperationsCsv::of),
            new Export("jepsen", "{:", HistoryEdn::of),
            new Export("perfetto", "{\"displayTimeUnit\"", TraceEvents::of),
            new Export("plume", "", PlumeText::of),
            new Export("porcupine", "{\"Partitions\"", PorcupineJson::of),
            new Export("shiviz", "(?<simtime>", ShivizLog::of));

    /** Creates the file for a run. */
    @FunctionalInterface
    public interface Writer {
        Content of(Run run) throws NotExportableException;
    }

    public Content of(Run run) throws NotExportableException {
        return writer.of(run);
    }
}

package dev.anachron.report.content;

import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;

import java.util.List;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/**
 * The content of the report on a recorded history.
 *
 * @param deciding the findings that the page's question is about
 * @param version Anachron's version
 * @param command the command that wrote the report
 */
public record HistoryReport(
        Judged judged, List<Finding> deciding, Source source, String version, String command) {
    /**
     * What the file of a history adds to its operations.
     *
     * @param notes sentences about how the file was read
     * @param premises sentences about how the file was read that belong to the answer
     * @param timed whether the file has times; otherwise its events are a millisecond apart
     * @param lines the line of an operation, by its number; 0 for none
     * @param words an operation with its result and without its client, in the terms of the file
     */
    public record Source(
            List<String> notes,
            List<String> premises,
            boolean timed,
            IntUnaryOperator lines,
            Function<Operation, String> words) {
        /** For a history with times that comes from no file. */
        public static Source of(List<String> notes) {
            return new Source(notes, List.of(), true, id -> 0, Operation::textWithoutClient);
        }
    }

    public String name() {
        return judged.name();
    }
}

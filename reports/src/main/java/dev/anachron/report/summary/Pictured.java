package dev.anachron.report.summary;

import dev.anachron.history.Operation;
import dev.anachron.report.Judged.Finding;

/** What a variant's first picture shows. {@link TopicTable} chooses it. */
public sealed interface Pictured {
    /** The decisive moments of a violation, a cost or an outage. */
    record OfFinding(Finding finding) implements Pictured {}

    /** One request with its messages. */
    record OfRequest(Operation request) implements Pictured {}

    /**
     * The space-time diagram of one request.
     *
     * @param exactly whether it must be this request, and not a similar one that a fault touched
     * @param otherwise the picture if a leader changed during that request
     */
    record OfMessages(Operation request, boolean exactly, Pictured otherwise) implements Pictured {}

    /** The requests of a script, or else the answers, leaders and faults of the whole run. */
    record OfRun() implements Pictured {}

    /** The logs at the elections, the notes and the end of a run. */
    record OfLogs() implements Pictured {}

    /**
     * The values of the nodes after each step of a script.
     *
     * @param otherwise the picture if these values were not recorded
     */
    record OfSteps(Pictured otherwise) implements Pictured {}
}

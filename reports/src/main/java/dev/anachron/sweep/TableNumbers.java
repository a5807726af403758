package dev.anachron.sweep;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measure;
import dev.anachron.check.Measures;
import dev.anachron.check.measure.ShownLatency;
import dev.anachron.comparison.Outcome;
import dev.anachron.comparison.Outcome.Unserved;
import dev.anachron.report.Judged;
import dev.anachron.report.measure.UnmeasuredTime;
import dev.anachron.subject.Measuring;
import dev.anachron.subject.Subject;
import dev.anachron.trace.RoleSpan;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The extra numbers that a sweep's table needs of each run, beside its measures: the measuring
 * window, the deadline, who was elected, the latencies asked for, and the longest outage. The
 * constants are their keys in {@code numbers}.
 *
 * @param clients the clients, groups or regions that have rows of their own; the empty name stands
 *     for all
 * @param numbers by the names of measures; a percentile without an answer has the time for which
 *     its request waited, unless it was refused
 * @param atLeast the names of the numbers that are lower bounds
 * @param outage the longest one; null if outages mean nothing for these clients
 */
public record TableNumbers(
        List<String> clients,
        SortedMap<String, Double> numbers,
        List<String> atLeast,
        @Nullable Unserved outage)
        implements Serializable {
    /** The measures of each row of clients in a stored sweep that has no single requests. */
    private static final List<Measure> CLIENT_MEASURES = List.of(
            Measures.READ_P50,
            Measures.READ_P99,
            Measures.WRITE_P50,
            Measures.WRITE_P99,
            Measures.STALE_SHARE,
            Measures.STALENESS_MAX);

    // The times under the following names are in milliseconds.
    public static final String FROM = "window.from";
    public static final String UNTIL = "window.until";
    public static final String LONGEST_DEADLINE = "deadline.max";

    /**
     * 1 if each request has a deadline of its own, and then {@link #LONGEST_DEADLINE} is absent.
     */
    public static final String OWN_DEADLINES = "deadline.own";

    /** 1 if most of a fault came before the window; otherwise it is left out. */
    public static final String EARLY_FAULT = "window.early-fault";

    /**
     * Only for a run without clients whose nodes have roles: 1 if no node was elected, otherwise 0.
     * With faults, elections count from the first one on.
     */
    public static final String NOBODY_ELECTED = "nobody-elected";

    /**
     * For runs with {@link #NOBODY_ELECTED}: 1 if an election before the first fault was left out;
     * otherwise it is absent.
     */
    static final String EARLY_ELECTION = "election-before-fault";

    /**
     * The prefix of a key for each node, in runs with {@link #NOBODY_ELECTED}: 1 if the node was
     * elected, otherwise 0.
     */
    static final String ELECTED = "elected@";

    /**
     * Measures a run.
     *
     * @param asked the measures of the curves
     */
    public static TableNumbers of(Judged judged, List<String> clients, List<Subject> asked) {
        Dossier run = judged.dossier();
        SortedMap<String, Double> numbers = measuring(run);
        if (run.history().operations().isEmpty() && judged.hasRoles()) {
            addElected(run, numbers);
        }
        if (UnmeasuredTime.hasEarlyFault(judged)) {
            numbers.put(EARLY_FAULT, 1.0);
        }
        List<String> atLeast = new ArrayList<>();
        for (Subject subject : new LinkedHashSet<>(asked)) {
            ShownLatency.of(subject, run)
                    .filter(latency -> !latency.isRefused())
                    .map(ShownLatency::value)
                    .ifPresent(sample -> {
                        numbers.put(subject.key(), sample.millis());
                        if (sample.over()) {
                            atLeast.add(subject.key());
                        }
                    });
        }
        numbers.values().removeIf(number -> number.isNaN());
        numbers.replaceAll((name, number) -> RunLine.Ran.asWritten(number));
        return new TableNumbers(clients, numbers, atLeast, Outcome.outage(judged));
    }

    private static void addElected(Dossier run, SortedMap<String, Double> numbers) {
        long faultNanos = run.timeline().faults().stream()
                .mapToLong(fault -> fault.fromNanos())
                .min()
                .orElse(0);
        List<RoleSpan> leaderships = run.parts().stream()
                .flatMap(part -> part.timeline().leaderships().stream())
                .toList();
        List<NodeId> elected = leaderships.stream()
                .filter(span -> span.fromNanos() >= faultNanos)
                .map(RoleSpan::node)
                .toList();
        if (elected.size() < leaderships.size()) {
            numbers.put(EARLY_ELECTION, 1.0);
        }
        numbers.put(NOBODY_ELECTED, elected.isEmpty() ? 1.0 : 0.0);
        run.parts().stream()
                .flatMap(part -> part.shard().nodes().stream())
                .forEach(node -> numbers.put(ELECTED + node, elected.contains(node) ? 1.0 : 0.0));
    }

    private static SortedMap<String, Double> measuring(Dossier run) {
        SortedMap<String, Double> numbers = new TreeMap<>();
        Measuring measuring = run.load().measuring();
        numbers.put(FROM, SimTime.toMillis(measuring.window().fromNanos()));
        numbers.put(
                UNTIL,
                SimTime.toMillis(Math.min(run.endNanos(), measuring.window().toNanos())));

        if (!run.byClient().isEmpty() && measuring.deadlineNanos() > 0) {
            numbers.put(LONGEST_DEADLINE, SimTime.toMillis(measuring.deadlineNanos()));
        } else if (!run.byClient().isEmpty()) {
            numbers.put(OWN_DEADLINES, 1.0);
        }
        return numbers;
    }

    static Stream<Measure> ofClients(List<String> clients) {
        return clients.stream()
                .flatMap(group ->
                        CLIENT_MEASURES.stream().map(measure -> Measures.selected(measure, group)));
    }
}

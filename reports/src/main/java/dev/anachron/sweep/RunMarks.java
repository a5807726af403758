package dev.anachron.sweep;

import dev.anachron.check.Dossier;
import dev.anachron.check.FailureCount;
import dev.anachron.check.Measurement;
import dev.anachron.check.SelectedMeasure;

import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The marks that a sweep stores beside a run's plain numbers: which are lower bounds, and how many
 * requests failed. With them each number is a {@link Measurement} again.
 *
 * @param atLeast the measures whose numbers are lower bounds
 * @param failures by {@linkplain #key kind and clients}, or under {@link #TOTAL} alone
 */
public record RunMarks(List<String> atLeast, SortedMap<String, FailureCount> failures)
        implements Serializable {
    /** The key of failures that are not known by kind. */
    public static final String TOTAL = "request";

    public static RunMarks of(
            SortedMap<String, Measurement> measures, List<String> rows, Dossier run) {
        SortedMap<String, FailureCount> failures = new TreeMap<>();
        Stream.concat(measures.keySet().stream().map(SelectedMeasure::clientsOf), rows.stream())
                .distinct()
                .forEach(clients -> {
                    failures.put(key(true, clients), FailureCount.of(run, true, clients));
                    failures.put(key(false, clients), FailureCount.of(run, false, clients));
                });
        return new RunMarks(
                measures.entrySet().stream()
                        .filter(entry -> entry.getValue().atLeast())
                        .map(Map.Entry::getKey)
                        .toList(),
                failures);
    }

    /** The kind, and the clients unless all count: {@code write@europe}. */
    public static String key(boolean reads, String clients) {
        return Latencies.kind(reads) + (clients.isEmpty() ? "" : "@" + clients);
    }
}

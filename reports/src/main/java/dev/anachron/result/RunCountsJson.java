package dev.anachron.result;

import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.comparison.Durations;
import dev.anachron.comparison.Phase;
import dev.anachron.comparison.RunCounts;
import dev.anachron.comparison.RunCounts.InPhase;
import dev.anachron.comparison.RunCounts.Waits;
import dev.anachron.report.text.Texts;
import dev.anachron.trace.FaultType;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Writes and reads the key {@code requests} of a line of {@code sweep.jsonl}: a run's request
 * counts and latency histograms, by clients and phase.
 */
final class RunCountsJson {
    private RunCountsJson() {}

    static void put(JsonObject node, RunCounts counts) {
        JsonArray faults = node.putArray("faults");
        counts.faults().forEach(type -> faults.add(type.name()));
        node.put("transactions", counts.transactions()).put("knowsLosses", counts.knowsLosses());
        JsonArray phases = node.putArray("phases");
        for (InPhase inPhase : counts.phases()) {
            JsonObject row = phases.addObject()
                    .put("clients", inPhase.clients())
                    .put("phase", inPhase.phase().key())
                    .put("fault", inPhase.phase().fault());
            put(row, "reads", inPhase.reads());
            put(row, "writes", inPhase.writes());
            put(row, "locks", inPhase.locks());
            put(row, "staleness", inPhase.staleness());
            row.put("judgedReads", inPhase.judgedReads())
                    .put("unsent", inPhase.unsent())
                    .put("pending", inPhase.pending())
                    .put("lostWrites", inPhase.lostWrites());
        }
    }

    private static void put(JsonObject row, String kind, Waits waits) {
        put(row, kind, waits.answered());
        put(row, "refused" + Texts.capital(kind), waits.refused());
        put(row, "unanswered" + Texts.capital(kind), waits.unanswered());
    }

    /** The microseconds of each bucket are followed by its count. */
    private static void put(JsonObject row, String key, Durations durations) {
        if (!durations.counts().isEmpty()) {
            JsonArray counts =
                    row.putObject(key).put("maxNanos", durations.maxNanos()).putArray("counts");
            durations.counts().forEach((micros, count) -> {
                counts.add(micros.longValue());
                counts.add(count.longValue());
            });
        }
    }

    static RunCounts read(JsonNode node) {
        return new RunCounts(
                node.required("phases").valueStream().map(RunCountsJson::phase).toList(),
                SweepJson.texts(node.required("faults")).stream()
                        .map(FaultType::valueOf)
                        .toList(),
                node.required("transactions").asBoolean(),
                node.required("knowsLosses").asBoolean());
    }

    private static InPhase phase(JsonNode row) {
        return new InPhase(
                row.required("clients").asString(),
                new Phase(
                        Phase.Part.valueOf(
                                row.required("phase").asString().toUpperCase(Locale.ROOT)),
                        row.path("fault").asString("")),
                waits(row, "reads"),
                waits(row, "writes"),
                waits(row, "locks"),
                row.required("judgedReads").asLong(),
                durations(row.path("staleness")),
                row.required("unsent").asLong(),
                row.required("pending").asLong(),
                row.required("lostWrites").asLong());
    }

    /** Format 1 counts refusals as unanswered. */
    private static Waits waits(JsonNode row, String kind) {
        return new Waits(
                durations(row.path(kind)),
                durations(row.path("refused" + Texts.capital(kind))),
                durations(row.path("unanswered" + Texts.capital(kind))));
    }

    private static Durations durations(JsonNode node) {
        SortedMap<Long, Long> counts = new TreeMap<>();
        JsonNode pairs = node.path("counts");
        for (int i = 0; i < pairs.size(); i += 2) {
            counts.put(pairs.required(i).asLong(), pairs.required(i + 1).asLong());
        }
        return new Durations(counts, node.path("maxNanos").asLong(0), List.of());
    }
}

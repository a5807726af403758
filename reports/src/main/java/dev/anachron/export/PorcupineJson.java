package dev.anachron.export;

import dev.anachron.base.SimTime;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Grouping;
import dev.anachron.result.Content;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes the data of Porcupine's viewer ({@code visualization.go}): a partition for each object,
 * its operations as intervals from {@code Start} to {@code End}, which are the ranks of instants
 * times 100, and faults as annotations. An operation that never returned lasts until the end, and
 * failed ones are left out. There are no partial linearizations, since these are the results of a
 * search.
 *
 * <p>The viewer needs every field of its Go types. It draws a line for each {@code ClientId}, in
 * which operations must not overlap. So a client gets a new one after an operation of unknown
 * outcome, like its process.
 */
final class PorcupineJson {
    private static final int RANK_SPACING = 100;

    private final Run run;
    private final Ranks<Long> ranks;
    private final Ranks<Integer> clients;

    private PorcupineJson(Run run) {
        this.run = run;
        TreeSet<Long> instants = new TreeSet<>();
        for (Operation operation : run.history().operations()) {
            instants.add(operation.invokedNanos());
            instants.add(operation.latestEffectNanos());
        }
        for (FaultReport fault : run.faults()) {
            instants.add(fault.atNanos());
            instants.add(fault.untilNanos());
        }
        this.ranks = Ranks.among(instants.stream());
        this.clients = Ranks.among(run.history().operations().stream().map(Operation::process));
    }

    static Content of(Run run) {
        return Content.of(new PorcupineJson(run).node().line() + "\n");
    }

    private JsonObject node() {
        JsonObject node = new JsonObject();
        JsonArray partitions = node.putArray("Partitions");
        for (Collection<Operation> operations : byKey()) {
            JsonObject partition = partitions.addObject();
            JsonArray history = partition.putArray("History");
            operations.forEach(operation -> putOperation(operation, history.addObject()));
            partition.putArray("PartialLinearizations");
            partition.putObject("Largest");
        }
        JsonArray annotations = node.putArray("Annotations");
        List<Long> lines = new ArrayList<>();
        for (FaultReport fault : run.faults()) {
            putFault(fault, line(fault, lines), annotations.addObject());
        }
        return node;
    }

    private Collection<List<Operation>> byKey() {
        Stream<Operation> possible = run.history().operations().stream()
                .filter(operation -> operation.outcome() != Outcome.FAIL);
        return new TreeMap<>(
                        Grouping.by(possible, operation -> operation.command().key()))
                .values();
    }

    private void putOperation(Operation operation, JsonObject node) {
        node.put("ClientId", clients.of(operation.process()));
        putInterval(operation.invokedNanos(), operation.latestEffectNanos(), node);
        node.put("Description", operation.traceText());
        node.put(
                "Metadata",
                operation.servedBy() == null ? "" : "answered by " + operation.servedBy());
    }

    /**
     * The first free line for a fault, since the viewer draws all annotations with one tag on one
     * line.
     *
     * @param lineEnds the end of the last fault in each line
     */
    private static int line(FaultReport fault, List<Long> lineEnds) {
        int line = 0;
        while (line < lineEnds.size() && lineEnds.get(line) >= fault.atNanos()) {
            line++;
        }
        if (line == lineEnds.size()) {
            lineEnds.add(fault.untilNanos());
        }
        lineEnds.set(line, fault.untilNanos());
        return line;
    }

    private void putFault(FaultReport fault, int line, JsonObject node) {
        node.put("ClientId", 0);
        node.put("Tag", line == 0 ? "faults" : "faults " + (line + 1));
        putInterval(fault.atNanos(), fault.untilNanos(), node);
        node.put("Description", fault.what());
        node.put("Details", fault.strike());
        node.put("Annotation", true);
        node.put("TextColor", "");
        node.put("BackgroundColor", "");
    }

    private void putInterval(long fromNanos, long toNanos, JsonObject node) {
        node.put("Start", (long) RANK_SPACING * ranks.of(fromNanos));
        node.put("OriginalStart", SimTime.text(fromNanos));
        node.put("End", (long) RANK_SPACING * ranks.of(toNanos));
        node.put("OriginalEnd", SimTime.text(toNanos));
    }
}

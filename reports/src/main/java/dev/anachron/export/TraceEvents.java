package dev.anachron.export;

import dev.anachron.base.SimTime;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.result.Content;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.FaultChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;

import java.io.IOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes Chrome's trace events, which Perfetto draws, with a process for each node and client. The
 * actions of a node at one instant are one slice of its first thread. A slice lasts a microsecond,
 * or until the next one, so slices never overlap. Each message that arrived is an arrow between
 * slices. A client's operations are slices of its second thread. Faults may overlap, so they are
 * asynchronous slices. The epoch of each node is a counter. Times are in microseconds.
 */
final class TraceEvents {
    private static final int STEPS = 1;
    private static final int OPERATIONS = 2;
    /** Not 0, which Perfetto takes for an idle Linux kernel. */
    private static final int FAULTS = 1;

    private final Run run;
    private final Writer out;
    private final Map<String, Integer> places = new LinkedHashMap<>();
    private final Map<String, Step> steps = new LinkedHashMap<>();
    /** Messages of which no copy has arrived yet. */
    private final Map<Long, Sent> onTheirWay = new HashMap<>();

    private final Map<Integer, FaultChanged> faults = new TreeMap<>();

    private String separator = "\n";

    /** The actions of a party at one instant. */
    private record Step(long atNanos, String name, StringBuilder all) {}

    private TraceEvents(Run run, Writer out) {
        this.run = run;
        this.out = out;
    }

    static Content of(Run run) {
        return Content.lines(out -> new TraceEvents(run, out).write());
    }

    private void write() throws IOException {
        out.append("{\"displayTimeUnit\":\"ms\",\"traceEvents\":[");
        name("process_name", FAULTS, STEPS, "faults");
        for (TraceEvent event : run.trace().events()) {
            event(event);
        }
        for (Map.Entry<String, Step> last : steps.entrySet()) {
            slice(last.getKey(), last.getValue(), SimTime.MICRO);
        }
        for (Operation operation : run.history().operations()) {
            operation(operation);
        }
        for (FaultChanged open : faults.values()) { // a fault that never ended lasts until the end
            fault(open, false, Math.max(open.atNanos(), run.simulatedNanos()));
        }
        out.append("\n]}\n");
    }

    private void event(TraceEvent event) throws IOException {
        switch (event) {
            case FaultChanged fault -> {
                fault(fault, fault.began(), fault.atNanos());
                if (fault.began()) {
                    faults.put(fault.fault(), fault);
                } else {
                    faults.remove(fault.fault());
                }
            }
            case Dropped dropped -> {
                JsonObject node = node("i", place(dropped.place()), STEPS, dropped.atNanos());
                node.put("name", "lost: " + dropped.storedText()).put("s", "t");
                put(node);
            }
            case Sent sent -> {
                step(sent);
                onTheirWay.put(sent.id(), sent);
            }
            case Delivered delivered -> {
                step(delivered);
                arrow(delivered);
            }
            case Noted noted
            when noted.fact() instanceof Fact.Role role -> {
                step(noted);
                JsonObject node = node("C", place(noted.place()), STEPS, noted.atNanos());
                node.put("name", "epoch").putObject("args").put("epoch", role.epoch());
                put(node);
            }
            default -> step(event);
        }
    }

    private void fault(FaultChanged fault, boolean begins, long atNanos) throws IOException {
        JsonObject node = node(begins ? "b" : "e", FAULTS, STEPS, atNanos);
        node.put("cat", "fault").put("id", fault.fault()).put("name", fault.what());
        put(node);
    }

    private void step(TraceEvent event) throws IOException {
        Step open = steps.get(event.place());
        if (open == null || open.atNanos() != event.atNanos()) {
            if (open != null) {
                slice(
                        event.place(),
                        open,
                        Math.min(SimTime.MICRO, event.atNanos() - open.atNanos()));
            }
            open = new Step(event.atNanos(), event.storedText(), new StringBuilder());
            steps.put(event.place(), open);
        }
        open.all().append(open.all().isEmpty() ? "" : "\n").append(event.storedText());
    }

    private void slice(String place, Step step, long nanos) throws IOException {
        JsonObject node = node("X", place(place), STEPS, step.atNanos());
        node.put("name", step.name()).put("dur", micros(nanos));
        node.putObject("args").put("all", step.all().toString());
        put(node);
    }

    /** Draws an arrow for the first copy of a message that arrives. */
    private void arrow(Delivered delivered) throws IOException {
        Sent sent = onTheirWay.remove(delivered.id());
        if (sent == null) {
            return;
        }
        put(endOfArrow("s", sent, sent));
        put(endOfArrow("f", delivered, sent).put("bp", "e"));
    }

    private JsonObject endOfArrow(String phase, TraceEvent event, Sent sent) throws IOException {
        JsonObject node = node(phase, place(event.place()), STEPS, event.atNanos());
        return node.put("cat", "message")
                .put("id", sent.id())
                .put("name", sent.message().type());
    }

    private void operation(Operation operation) throws IOException {
        boolean never = operation.returnedNanos() == SimTime.NEVER;
        long endNanos = never ? run.simulatedNanos() : operation.returnedNanos();
        JsonObject node =
                node("X", place(operation.client().name()), OPERATIONS, operation.invokedNanos());
        node.put("dur", micros(Math.max(0, endNanos - operation.invokedNanos())));
        node.put("cat", operation.outcome().text()).put("name", operation.traceText());
        put(node);
    }

    private int place(String name) throws IOException {
        Integer known = places.get(name);
        if (known != null) {
            return known;
        }
        int number = places.size() + 1 + FAULTS;
        places.put(name, number);
        name("process_name", number, STEPS, name);
        name("thread_name", number, STEPS, "steps");
        name("thread_name", number, OPERATIONS, "operations");
        return number;
    }

    private void name(String what, int process, int thread, String name) throws IOException {
        JsonObject node = new JsonObject();
        node.put("ph", "M").put("pid", process).put("tid", thread).put("name", what);
        node.putObject("args").put("name", name);
        put(node);
    }

    private static JsonObject node(String phase, int process, int thread, long atNanos) {
        JsonObject node = new JsonObject();
        node.put("ph", phase).put("pid", process).put("tid", thread).put("ts", micros(atNanos));
        return node;
    }

    private static BigDecimal micros(long nanos) {
        return BigDecimal.valueOf(nanos, 3);
    }

    private void put(JsonObject node) throws IOException {
        out.append(separator).append(node.line());
        separator = ",\n";
    }
}

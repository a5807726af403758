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
    private static final int STEPS_THREAD = 1;
    private static final int OPERATIONS_THREAD = 2;
    /** Not 0, which Perfetto takes for an idle Linux kernel. */
    private static final int FAULTS_PROCESS = 1;

    private final Run run;
    private final Writer out;
    private final Map<String, Integer> processIds = new LinkedHashMap<>();
    private final Map<String, Step> openSteps = new LinkedHashMap<>();
    /** Messages of which no copy has arrived yet. */
    private final Map<Long, Sent> onTheirWay = new HashMap<>();

    private final Map<Integer, FaultChanged> activeFaults = new TreeMap<>();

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
        writeName("process_name", FAULTS_PROCESS, STEPS_THREAD, "faults");
        for (TraceEvent event : run.trace().events()) {
            event(event);
        }
        for (Map.Entry<String, Step> last : openSteps.entrySet()) {
            slice(last.getKey(), last.getValue(), SimTime.MICRO);
        }
        for (Operation operation : run.history().operations()) {
            operation(operation);
        }
        for (FaultChanged open :
                activeFaults.values()) { // a fault that never ended lasts until the end
            fault(open, false, Math.max(open.atNanos(), run.simulatedNanos()));
        }
        out.append("\n]}\n");
    }

    private void event(TraceEvent event) throws IOException {
        switch (event) {
            case FaultChanged fault -> {
                fault(fault, fault.began(), fault.atNanos());
                if (fault.began()) {
                    activeFaults.put(fault.fault(), fault);
                } else {
                    activeFaults.remove(fault.fault());
                }
            }
            case Dropped dropped -> {
                JsonObject json =
                        jsonEvent("i", processId(dropped.place()), STEPS_THREAD, dropped.atNanos());
                json.put("name", "lost: " + dropped.storedText()).put("s", "t");
                put(json);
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
                JsonObject json =
                        jsonEvent("C", processId(noted.place()), STEPS_THREAD, noted.atNanos());
                json.put("name", "epoch").putObject("args").put("epoch", role.epoch());
                put(json);
            }
            default -> step(event);
        }
    }

    private void fault(FaultChanged fault, boolean begins, long atNanos) throws IOException {
        JsonObject json = jsonEvent(begins ? "b" : "e", FAULTS_PROCESS, STEPS_THREAD, atNanos);
        json.put("cat", "fault").put("id", fault.fault()).put("name", fault.what());
        put(json);
    }

    private void step(TraceEvent event) throws IOException {
        Step open = openSteps.get(event.place());
        if (open == null || open.atNanos() != event.atNanos()) {
            if (open != null) {
                slice(
                        event.place(),
                        open,
                        Math.min(SimTime.MICRO, event.atNanos() - open.atNanos()));
            }
            open = new Step(event.atNanos(), event.storedText(), new StringBuilder());
            openSteps.put(event.place(), open);
        }
        open.all().append(open.all().isEmpty() ? "" : "\n").append(event.storedText());
    }

    private void slice(String place, Step step, long nanos) throws IOException {
        JsonObject json = jsonEvent("X", processId(place), STEPS_THREAD, step.atNanos());
        json.put("name", step.name()).put("dur", micros(nanos));
        json.putObject("args").put("all", step.all().toString());
        put(json);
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
        JsonObject json = jsonEvent(phase, processId(event.place()), STEPS_THREAD, event.atNanos());
        return json.put("cat", "message")
                .put("id", sent.id())
                .put("name", sent.message().type());
    }

    private void operation(Operation operation) throws IOException {
        boolean never = operation.returnedNanos() == SimTime.NEVER;
        long endNanos = never ? run.simulatedNanos() : operation.returnedNanos();
        JsonObject json = jsonEvent(
                "X",
                processId(operation.client().name()),
                OPERATIONS_THREAD,
                operation.invokedNanos());
        json.put("dur", micros(Math.max(0, endNanos - operation.invokedNanos())));
        json.put("cat", operation.outcome().text()).put("name", operation.traceText());
        put(json);
    }

    private int processId(String name) throws IOException {
        Integer known = processIds.get(name);
        if (known != null) {
            return known;
        }
        int number = processIds.size() + 1 + FAULTS_PROCESS;
        processIds.put(name, number);
        writeName("process_name", number, STEPS_THREAD, name);
        writeName("thread_name", number, STEPS_THREAD, "steps");
        writeName("thread_name", number, OPERATIONS_THREAD, "operations");
        return number;
    }

    private void writeName(String what, int process, int thread, String name) throws IOException {
        JsonObject json = new JsonObject();
        json.put("ph", "M").put("pid", process).put("tid", thread).put("name", what);
        json.putObject("args").put("name", name);
        put(json);
    }

    /**
     * @param phase Chrome's code: X is a slice, i an instant, C a counter, b and e bound a fault, s
     *     and f bound an arrow
     */
    private static JsonObject jsonEvent(String phase, int process, int thread, long atNanos) {
        JsonObject json = new JsonObject();
        json.put("ph", phase).put("pid", process).put("tid", thread).put("ts", micros(atNanos));
        return json;
    }

    private static BigDecimal micros(long nanos) {
        return BigDecimal.valueOf(nanos, 3);
    }

    private void put(JsonObject json) throws IOException {
        out.append(separator).append(json.line());
        separator = ",\n";
    }
}

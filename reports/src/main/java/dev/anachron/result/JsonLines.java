package dev.anachron.result;

import dev.anachron.base.Action;
import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.txn.Recorded;
import dev.anachron.codec.json.Json;
import dev.anachron.engine.Run;
import dev.anachron.history.History;
import dev.anachron.history.History.Circumstances;
import dev.anachron.history.Operation;
import dev.anachron.trace.LogLine;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.ClockChanged;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Writes the history and the trace of a run as files with one JSON object per line.
 *
 * <p>{@code history.jsonl}, one operation per line in order of invocation: {@code id} (from 0),
 * {@code client}, {@code process} (Jepsen's number), {@code f} ({@code read}, {@code write},
 * {@code add}, {@code cas}, {@code acquire}, {@code release}), {@code key}, {@code argument} (as
 * text, null for a read), {@code token} (for a write under a lock only: its fencing token),
 * {@code invokedNanos}, {@code returnedNanos} (null when the run ended first), {@code outcome}
 * ({@code ok}, {@code fail}, {@code info}), {@code value} (number, truth value, the token of a
 * lock, or null), {@code version} (the write behind the value, {@code position@epoch}, null when
 * unknown), {@code position} (how far the answering replica had applied, likewise) and
 * {@code servedBy}. A transaction without an answer has {@code aborted} if the store aborted it.
 * The first line also says what holds for the whole run: {@code leaderless} if versions are no
 * positions in a log, and {@code lastFaultNanos} if there were faults.
 *
 * <p>{@code trace.jsonl}, one event per line in order: {@code atNanos}, {@code kind}, {@code
 * place}, {@code text} (see {@link TraceEvent#storedText}); for messages also {@code id}, {@code
 * from} and {@code to}; for the begin and the end of an operation also {@code operation}, its
 * {@code id} in the history; where the place's clocks are not true also {@code believed}, what they
 * show: {@code wallNanos}, {@code monotonicNanos}. The events of an instant are followed by the
 * lines that nodes logged in it, with the kind {@code log} and a {@code level}.
 */
public final class JsonLines {
    private JsonLines() {}

    /**
     * {@code history.jsonl} of a run, which also knows which transactions without an answer were
     * aborted.
     */
    static Content history(Run run) {
        return history(run.history(), Recorded.aborted(run.history(), run.trace()));
    }

    /** {@code history.jsonl}. */
    public static Content history(History history) {
        return history(history, new TreeSet<>());
    }

    private static Content history(History history, SortedSet<Integer> aborted) {
        return out -> Json.write(out, json -> {
            boolean first = true;
            for (Operation operation : history.operations()) {
                json.writeStartObject();
                operation(json, operation);
                if (aborted.contains(operation.id())) {
                    json.writeBooleanProperty("aborted", true);
                }
                if (first) {
                    circumstances(json, history.circumstances());
                    first = false;
                }
                json.writeEndObject().writeRaw('\n');
            }
        });
    }

    private static void circumstances(JsonGenerator json, Circumstances known) {
        if (known.leaderless()) {
            json.writeBooleanProperty("leaderless", true);
        }
        if (known.finalReadsNanos() != SimTime.NEVER) {
            json.writeNumberProperty("finalReadsNanos", known.finalReadsNanos());
        }
        if (known.lastFaultNanos() != Long.MIN_VALUE) {
            json.writeNumberProperty("lastFaultNanos", known.lastFaultNanos());
        }
    }

    /** {@code trace.jsonl}. */
    public static Content trace(Trace trace) {
        return out -> Json.write(out, json -> {
            SortedMap<String, ClockChanged> clocks = new TreeMap<>();
            Deque<LogLine> log = new ArrayDeque<>(trace.log());
            for (TraceEvent event : trace.events()) {
                while (!log.isEmpty() && log.element().atNanos() < event.atNanos()) {
                    logged(json, log.remove());
                }
                if (event instanceof ClockChanged changed) {
                    clocks.put(changed.place(), changed);
                }
                json.writeStartObject();
                event(json, event);
                believed(json, event.atNanos(), clocks.get(event.place()));
                json.writeEndObject().writeRaw('\n');
            }
            for (LogLine line : log) {
                logged(json, line);
            }
        });
    }

    private static void logged(JsonGenerator json, LogLine line) {
        json.writeStartObject();
        json.writeNumberProperty("atNanos", line.atNanos());
        json.writeStringProperty("kind", LogLine.KIND);
        json.writeStringProperty("place", line.node().name());
        json.writeStringProperty("text", line.text());
        json.writeStringProperty("level", line.level());
        json.writeEndObject().writeRaw('\n');
    }

    private static void believed(JsonGenerator json, long atNanos, @Nullable ClockChanged clock) {
        if (clock != null && !(clock.wall().isTrue() && clock.monotonic().isTrue())) {
            json.writeObjectPropertyStart("believed");
            json.writeNumberProperty("wallNanos", clock.wall().at(atNanos));
            json.writeNumberProperty("monotonicNanos", clock.monotonic().at(atNanos));
            json.writeEndObject();
        }
    }

    private static void operation(JsonGenerator json, Operation operation) {
        String argument = operation.command().argument();
        json.writeNumberProperty("id", operation.id());
        json.writeStringProperty("client", operation.client().name());
        json.writeNumberProperty("process", operation.process());
        json.writeStringProperty("f", operation.command().function());
        json.writeStringProperty("key", operation.command().key());
        json.writeStringProperty("argument", argument.isEmpty() ? null : argument);
        if (operation.command() instanceof Command.Write write && write.fenced()) {
            json.writeNumberProperty("token", write.token());
        }
        json.writeNumberProperty("invokedNanos", operation.invokedNanos());
        if (operation.returnedNanos() == SimTime.NEVER) {
            json.writeNullProperty("returnedNanos");
        } else {
            json.writeNumberProperty("returnedNanos", operation.returnedNanos());
        }
        json.writeStringProperty("outcome", operation.outcome().text());
        json.writeName("value");
        boolean withoutSum = operation.command() instanceof Command.Add add && !add.answers();
        value(json, withoutSum ? Value.NIL : operation.value());
        version(json, "version", operation.version());
        version(json, "position", operation.position());
        NodeId servedBy = operation.servedBy();
        json.writeStringProperty("servedBy", servedBy == null ? null : servedBy.name());
    }

    private static void value(JsonGenerator json, Value value) {
        switch (value) {
            case Value.Int number -> json.writeNumber(number.number());
            case Value.Flag flag -> json.writeBoolean(flag.truth());
            case Value.Grant grant -> json.writeNumber(grant.token());
            case Value.Text text -> json.writeString(text.content());
            case Value.Word word -> json.writeString(word.word());
            case Value.Items items -> values(json, items.items());
            case Value.Siblings siblings -> values(json, siblings.values());
            case Value.Listing listing -> values(json, listing.values());
            case Value.Actions actions -> {
                json.writeStartArray();
                actions.actions().forEach(action -> action(json, action));
                json.writeEndArray();
            }
            default -> json.writeNull();
        }
    }

    private static void values(JsonGenerator json, Iterable<? extends Value> values) {
        json.writeStartArray();
        values.forEach(value -> value(json, value));
        json.writeEndArray();
    }

    private static void action(JsonGenerator json, Action action) {
        json.writeStartObject();
        json.writeStringProperty("did", action.kind().name().toLowerCase(Locale.ROOT));
        json.writeStringProperty("key", action.key());
        json.writeName("value");
        value(json, action.value());
        if (action.version() > 0) {
            json.writeNumberProperty("version", action.version());
            json.writeStringProperty("writer", action.writer());
        }
        json.writeEndObject();
    }

    private static void version(JsonGenerator json, String name, Version version) {
        json.writeStringProperty(name, version.equals(Version.NONE) ? null : version.toString());
    }

    private static void event(JsonGenerator json, TraceEvent event) {
        json.writeNumberProperty("atNanos", event.atNanos());
        json.writeStringProperty("kind", event.kind());
        json.writeStringProperty("place", event.place());
        json.writeStringProperty("text", event.storedText());
        switch (event) {
            case TraceEvent.Sent sent -> message(json, sent.id(), sent.from(), sent.to());
            case TraceEvent.Delivered delivered ->
                message(json, delivered.id(), delivered.from(), delivered.to());
            case TraceEvent.Dropped dropped ->
                message(json, dropped.id(), dropped.from(), dropped.to());
            case TraceEvent.Invoked invoked ->
                json.writeNumberProperty("operation", invoked.operation());
            case TraceEvent.Completed completed ->
                json.writeNumberProperty("operation", completed.operation());
            default -> {}
        }
    }

    private static void message(JsonGenerator json, long id, NodeId from, NodeId to) {
        json.writeNumberProperty("id", id);
        json.writeStringProperty("from", from.name());
        json.writeStringProperty("to", to.name());
    }
}

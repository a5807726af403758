package dev.anachron.check.lock;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Invoked;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds out from the trace whether the storage took or refused each unacknowledged write under a
 * lock. The history does not show it, since the outcome is unknown both for a late write that the
 * storage took and for a retried one that it refused.
 */
public final class UnacknowledgedWrites {
    private static final Dossier.Question<UnacknowledgedWrites> QUESTION =
            UnacknowledgedWrites::new;

    private final Map<Integer, Version> taken = new LinkedHashMap<>();
    private final List<Operation> refused = new ArrayList<>();

    private final Map<Operation, Long> refusalNanos = new LinkedHashMap<>();

    /** All attempts of a write have the same serial number. */
    private record Serial(NodeId client, long number) {}

    public static UnacknowledgedWrites of(Dossier run) {
        return run.answer(QUESTION);
    }

    private UnacknowledgedWrites(Dossier run) {
        Map<Integer, Operation> writes = new LinkedHashMap<>();
        run.history().operations().stream()
                .filter(operation -> !operation.ok() && FencedWrites.is(operation))
                .forEach(operation -> writes.put(operation.id(), operation));
        if (writes.isEmpty() || run.trace().events().isEmpty()) {
            writes.values().stream()
                    .filter(operation -> operation.outcome() == Outcome.FAIL)
                    .forEach(refused::add);
        } else {
            follow(writes, run.trace().events());
            refused.sort(Comparator.comparingInt(Operation::id));
        }
        refused.forEach(write -> refusalNanos.putIfAbsent(write, write.returnedNanos()));
    }

    private void follow(Map<Integer, Operation> writes, Iterable<TraceEvent> events) {
        Map<NodeId, Integer> pending = new LinkedHashMap<>();
        Map<Serial, Integer> sent = new LinkedHashMap<>();
        // By the number of an input, the write that it carries or refuses.
        Map<Integer, Integer> inputs = new LinkedHashMap<>();
        for (TraceEvent event : events) {
            switch (event) {
                case Invoked invoked
                when writes.containsKey(invoked.operation()) ->
                    pending.put(invoked.client(), invoked.operation());
                case Sent sending
                when sending.message() instanceof Request request -> {
                    Operation write = writes.get(pending.get(sending.from()));
                    if (write != null && write.command().equals(request.command())) {
                        sent.put(new Serial(request.client(), request.serial()), write.id());
                    }
                }
                case Sent sending
                when sending.message() instanceof Response.Refused refusal -> {
                    Integer write = sent.get(new Serial(sending.to(), refusal.serial()));
                    if (write != null) {
                        refusalNanos.put(writes.get(write), sending.atNanos());
                    }
                }
                case Delivered input -> {
                    Integer write = sent.get(serial(input));
                    if (write != null) {
                        inputs.put(input.number(), write);
                    }
                }
                case Noted noted
                when FencedWrites.isTaken(noted) -> {
                    Integer write = inputs.get(noted.cause());
                    if (write != null) {
                        taken.put(write, ((Fact.Apply) noted.fact()).entry());
                    }
                }
                case Completed end -> {
                    pending.remove(end.client());
                    Integer write = inputs.get(end.cause());
                    if (write != null && write == end.operation()) {
                        refused.add(writes.get(write));
                    }
                }
                default -> {}
            }
        }
    }

    /** Null unless the input is a request or a refusal. */
    private static @Nullable Serial serial(Delivered input) {
        Message message =
                input.message() instanceof Routed routed ? routed.response() : input.message();
        if (message instanceof Request request) {
            return new Serial(request.client(), request.serial());
        }
        return message instanceof Response.Refused refusal
                ? new Serial(input.to(), refusal.serial())
                : null;
    }

    /** The version that the storage gave to such a write; null if it did not take it. */
    public @Nullable Version takenAs(Operation write) {
        return taken.get(write.id());
    }

    /** When the storage last refused each write, even if its client had given up. */
    Map<Operation, Long> refusalNanos() {
        return Collections.unmodifiableMap(refusalNanos);
    }

    /**
     * The writes whose clients got a refusal before they gave up, in the order of their calls.
     * Without a trace, the writes that failed.
     */
    public List<Operation> refused() {
        return List.copyOf(refused);
    }
}

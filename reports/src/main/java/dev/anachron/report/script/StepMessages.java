package dev.anachron.report.script;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.trace.Refusals;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the messages that a client sent and received during an operation (a step). It serves many
 * steps, so that the trace is not read for each.
 */
final class StepMessages {
    private final Trace trace;
    private final Set<NodeId> clients;
    private final long untilNanos;

    /** This cache and the next two are null until they are needed. */
    private @Nullable List<Sent> attempts;

    private @Nullable Set<Arrival> arrivals;

    private @Nullable Map<NodeId, List<TraceEvent>> exchanged;

    private record Arrival(NodeId client, long atNanos) {}

    StepMessages(Collection<Operation> steps, Trace trace) {
        this.trace = trace;
        this.clients = steps.stream().map(Operation::client).collect(Collectors.toSet());
        this.untilNanos = steps.stream().mapToLong(this::endNanos).max().orElse(0);
    }

    /**
     * The requests of the clients during a step, and the replies in which a node says that it lags
     * behind.
     */
    List<Sent> attemptsDuring(Operation step) {
        if (attempts == null) {
            attempts = trace.of(Sent.class)
                    .takeWhile(sent -> sent.atNanos() <= untilNanos)
                    .filter(sent -> sent.message() instanceof Request
                            ? clients.contains(sent.from())
                            : sent.message() instanceof Response.Behind
                                    && clients.contains(sent.to()))
                    .toList();
        }
        return attempts.subList(
                BinarySearch.firstIndex(attempts, sent -> sent.atNanos() >= step.invokedNanos()),
                BinarySearch.firstIndex(attempts, sent -> sent.atNanos() > step.returnedNanos()));
    }

    long endNanos(Operation step) {
        return step.returnedNanos() == SimTime.NEVER ? trace.endNanos() : step.returnedNanos();
    }

    /**
     * The requests that a step's client sent during the step, and the refusals that the client got.
     */
    List<TraceEvent> attemptsAndRefusals(Operation step) {
        if (exchanged == null) {
            Map<NodeId, List<TraceEvent>> byClient = new LinkedHashMap<>();
            clients.forEach(client -> byClient.put(client, new ArrayList<>()));
            trace.events().stream()
                    .takeWhile(event -> event.atNanos() <= untilNanos)
                    .forEach(event -> client(event)
                            .map(byClient::get)
                            .ifPresent(ofClient -> ofClient.add(event)));
            exchanged = byClient;
        }
        List<TraceEvent> ofClient = exchanged.getOrDefault(step.client(), List.of());
        return ofClient.subList(
                BinarySearch.firstIndex(ofClient, event -> event.atNanos() >= step.invokedNanos()),
                BinarySearch.firstIndex(ofClient, event -> event.atNanos() > endNanos(step)));
    }

    /** Who sent this request or got this refusal; empty for other events. */
    private static Optional<NodeId> client(TraceEvent event) {
        if (event instanceof Sent sent && sent.message() instanceof Request) {
            return Optional.of(sent.from());
        }
        return event instanceof Delivered got && Refusals.of(got.message()).isPresent()
                ? Optional.of(got.to())
                : Optional.empty();
    }

    /** Whether the step's client got a message at the moment at which the step ended. */
    boolean ended(Operation step) {
        if (arrivals == null) {
            arrivals = trace.of(Delivered.class)
                    .takeWhile(got -> got.atNanos() <= untilNanos)
                    .filter(got -> clients.contains(got.to()))
                    .map(got -> new Arrival(got.to(), got.atNanos()))
                    .collect(Collectors.toSet());
        }
        return arrivals.contains(new Arrival(step.client(), step.returnedNanos()));
    }
}

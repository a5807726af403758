package dev.anachron.explain.evidence;

import dev.anachron.base.NodeId;
import dev.anachron.base.VersionVector;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.Disturbance;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The trace events of one successful operation: the request, the node's answer, and its arrival.
 * Stories look them up with {@link #of}.
 *
 * @param asked the client's last message to that node before the answer
 * @param served the fact in which the node recorded how it served a read
 * @param completed the event with which the client had its answer
 */
public record Exchange(
        @Nullable Sent asked,
        @Nullable Noted served,
        long answeredNanos,
        @Nullable Completed completed) {
    /** Looks the operation up in the trace. */
    public static Exchange of(Operation operation, Trace trace) {
        NodeId client = operation.client();
        NodeId server = operation.servedBy();
        List<Sent> requests = new ArrayList<>();
        List<Noted> accounts = new ArrayList<>();
        Completed completed = null;
        for (TraceEvent event : trace.events()) {
            if (event.atNanos() > operation.returnedNanos()
                    || (completed != null && !accounts.isEmpty())) {
                break;
            } else if (event.atNanos() < operation.invokedNanos()) {
                continue;
            }
            switch (event) {
                case Sent sent
                when sent.from().equals(client) && sent.to().equals(server) -> {
                    if (completed == null) {
                        requests.add(sent);
                    }
                }
                case Noted noted
                when noted.node().equals(server)
                        && noted.fact() instanceof Fact.Served answer
                        && answer.client().equals(client) -> accounts.add(noted);
                case Completed end when end.operation() == operation.id() -> completed = end;
                default -> {}
            }
        }
        // A node may have served several attempts, but the client took only one answer.
        long sentNanos = accounts.size() == 1
                ? accounts.getFirst().atNanos()
                : answeredNanos(operation, completed, trace);
        Noted served = accounts.stream()
                .filter(account -> account.atNanos() <= sentNanos)
                .reduce((_, later) -> later)
                .orElse(null);
        long answeredNanos = served == null ? sentNanos : served.atNanos();
        Sent asked = requests.stream()
                .filter(sent -> sent.atNanos() <= answeredNanos)
                .reduce((_, later) -> later)
                .orElse(null);
        return new Exchange(asked, served, answeredNanos, completed);
    }

    /** When the node sent the message with which the operation ended. */
    private static long answeredNanos(
            Operation operation, @Nullable Completed completed, Trace trace) {
        return CausalGraph.causes(trace.events(), Stream.ofNullable(completed).toList())
                .values()
                .stream()
                .flatMap(List::stream)
                .flatMap(link -> Stream.ofNullable(link.sent()))
                .filter(sent -> sent.from().equals(operation.servedBy())
                        && sent.atNanos() >= operation.invokedNanos())
                .mapToLong(Sent::atNanos)
                .findFirst()
                .orElse(operation.returnedNanos());
    }

    /** How the node says that it answered a read; null if it does not. */
    public Fact.@Nullable Served account() {
        return served == null ? null : (Fact.Served) served.fact();
    }

    /** Whether a fault altered the message with which the operation ended. */
    public boolean wasAltered(Trace trace) {
        return answers(trace)
                .anyMatch(message -> message.disturbance() != null
                        && message.disturbance().effect() == Disturbance.Effect.ALTERED);
    }

    /** The versions that the answer named to its client. */
    public VersionVector context(Trace trace) {
        return answers(trace)
                .map(got ->
                        got.message() instanceof Routed routed ? routed.response() : got.message())
                .map(message ->
                        message instanceof Response.Done done ? done.context() : VersionVector.NONE)
                .reduce(VersionVector.NONE, (_, later) -> later);
    }

    /** The message with which the operation ended, if there is one. */
    private Stream<Delivered> answers(Trace trace) {
        return completed == null
                ? Stream.empty()
                : trace.of(Delivered.class)
                        .takeWhile(message -> message.atNanos() <= completed.atNanos())
                        .filter(message -> message.number() == completed.cause());
    }

    /** What the replicas answered that the node had asked. */
    public List<Fact.Served.Heard> heard() {
        Fact.Served account = account();
        return account == null ? List.of() : account.heard();
    }
}

package dev.anachron.check.order.version;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Invoked;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the call of a client behind each write of a store, while a trace is read. A retry may be
 * written long after its call has ended.
 */
final class InvocationTimes {
    private final Map<NodeId, Call> lastOfClient = new LinkedHashMap<>();
    private final Map<Request, Call> lastOfRequest = new LinkedHashMap<>();
    private final Map<Version, Long> lateRetries = new LinkedHashMap<>();

    /** The calls whose clients gave up before any node had written them. */
    private final Map<Request, List<Call>> unwritten = new LinkedHashMap<>();

    /** The clients whose present call no node has written yet. */
    private final Set<NodeId> waiting = new LinkedHashSet<>();

    private record Request(NodeId client, Command command) {}

    private record Call(long invokedNanos, long answeredNanos) {}

    void add(Invoked invoked) {
        Call call = new Call(invoked.atNanos(), SimTime.NEVER);
        lastOfClient.put(invoked.client(), call);
        if (!invoked.command().readsOnly()) {
            lastOfRequest.put(new Request(invoked.client(), invoked.command()), call);
            waiting.add(invoked.client());
        }
    }

    void add(Completed completed) {
        if (waiting.remove(completed.client()) && completed.outcome().equals(Outcome.INFO.text())) {
            unwritten
                    .computeIfAbsent(
                            new Request(completed.client(), completed.command()),
                            _ -> new ArrayList<>())
                    .add(Objects.requireNonNull(lastOfClient.get(completed.client())));
        }
        if (!completed.command().readsOnly() && completed.outcome().equals(Outcome.OK.text())) {
            lastOfRequest.computeIfPresent(
                    new Request(completed.client(), completed.command()),
                    (request, call) -> new Call(call.invokedNanos, completed.atNanos()));
        }
    }

    /** When the client asked for a write that a node makes now. */
    long began(Fact.Written written, long nowNanos) {
        Request request = new Request(written.client(), written.command());
        Call call = lastOfRequest.getOrDefault(request, lastOfClient.get(written.client()));
        if (call == null) {
            return nowNanos;
        }
        if (call.equals(lastOfClient.get(written.client()))) {
            waiting.remove(written.client());
        }
        if (call.answeredNanos != SimTime.NEVER) {
            // An equal command with an unknown outcome may take effect this late.
            List<Call> abandoned = unwritten.getOrDefault(request, List.of());
            if (!abandoned.isEmpty()) {
                return abandoned.removeLast().invokedNanos;
            }
            lateRetries.put(written.version(), call.answeredNanos);
        }
        return call.invokedNanos;
    }

    /**
     * When the client had its answer, if that was before this version was written; otherwise
     * {@link SimTime#NEVER}.
     */
    long answered(Version version) {
        return lateRetries.getOrDefault(version, SimTime.NEVER);
    }
}

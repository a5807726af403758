package dev.anachron.adapter.kraft;

import dev.anachron.base.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;

/**
 * KRaft's {@code NetworkChannel} on the simulated network: it sends requests as packets, and
 * matches responses to them by correlation id. As in {@code KafkaNetworkChannel}, a request fails
 * if no response comes in time.
 */
abstract class Network {
    static final ListenerName LISTENER = new ListenerName("CONTROLLER");

    private final Host host;
    private final Map<Integer, Call> calls = new HashMap<>();
    private int correlationId;

    /**
     * What the node provides.
     *
     * @param poll lets the library handle its inbox
     * @param process an id that differs after each restart, so that responses to an earlier process
     *     are ignored
     */
    record Host(
            BiConsumer<NodeId, Packet> sender,
            ScheduledExecutorService executor,
            long requestTimeoutNanos,
            Runnable poll,
            long process) {}

    private record Call(
            RaftRequest.Outbound request,
            CompletableFuture<RaftResponse.Inbound> response,
            Future<?> timeout) {}

    /**
     * Fails a request. It is a named class, since the trace names a timer after the class of its
     * task.
     */
    private final class RequestTimeout implements Runnable {
        private final RaftRequest.Outbound request;

        RequestTimeout(RaftRequest.Outbound request) {
            this.request = request;
        }

        @Override
        public void run() {
            ApiKeys api = ApiKeys.forId(request.data().apiKey());
            complete(
                    request.correlationId(),
                    RaftUtil.errorResponse(api, Errors.BROKER_NOT_AVAILABLE));
            host.executor().execute(host.poll());
        }
    }

    Network(Host host) {
        this.host = host;
    }

    public final int newCorrelationId() {
        return ++correlationId;
    }

    public final ListenerName listenerName() {
        return LISTENER;
    }

    public final void close() {}

    final void send(
            RaftRequest.Outbound request, CompletableFuture<RaftResponse.Inbound> response) {
        Future<?> timeout = host.executor()
                .schedule(
                        new RequestTimeout(request),
                        host.requestTimeoutNanos(),
                        TimeUnit.NANOSECONDS);
        calls.put(request.correlationId(), new Call(request, response, timeout));
        host.sender()
                .accept(
                        new NodeId(request.destination().host()),
                        Packet.request(host.process(), request.correlationId(), request.data()));
    }

    final void receive(
            NodeId from,
            Packet packet,
            long nowMillis,
            Function<RaftRequest.Inbound, CompletionStage<RaftResponse.Outbound>> library) {
        if (packet.isRequest()) {
            library.apply(new RaftRequest.Inbound(
                            LISTENER,
                            packet.correlationId(),
                            packet.version(),
                            packet.data(),
                            nowMillis))
                    .thenAccept(response ->
                            host.sender().accept(from, packet.response(response.data())));
        } else if (packet.process() == host.process()) {
            complete(packet.correlationId(), packet.data());
        }
    }

    private void complete(int id, ApiMessage data) {
        Call call = calls.remove(id);
        if (call != null) {
            call.timeout().cancel(false);
            call.response()
                    .complete(new RaftResponse.Inbound(id, data, call.request().destination()));
        }
    }
}

package dev.anachron.real.system;

import dev.anachron.real.process.Sockets;
import dev.anachron.spi.Fact;
import dev.anachron.spi.RoleKind;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads, writes and asks for the role at one member of etcd, through the library jetcd. A follower
 * passes writes and linearizable reads on to its leader.
 */
final class EtcdClient implements ServerClient {
    private static final String DATA = "data/";
    private static final String CHANGES = "changes/";
    /** Longer than the 7 s after which etcd gives a request up by default. */
    private static final long ANSWERS_WITHIN_SECONDS = 20;

    private final int port;
    private final SslContext tls;
    private @Nullable ManagedChannel channel;
    private @Nullable Client client;

    EtcdClient(int port, SslContext tls) {
        this.tls = tls;
        this.port = port;
    }

    private synchronized Client client() {
        if (client == null) {
            // A retry of the library could apply a write twice.
            client = Client.builder()
                    .endpoints(Etcd.url(port))
                    .sslContext(tls)
                    .retryMaxAttempts(0)
                    .maxInboundMessageSize(Integer.MAX_VALUE)
                    .build();
        }
        return client;
    }

    /**
     * For the frequent question about the role, for which jetcd would open a new connection each
     * time.
     */
    private synchronized ManagedChannel channel() {
        if (channel == null) {
            channel = NettyChannelBuilder.forAddress(Sockets.HOST, port)
                    .sslContext(tls)
                    .build();
        }
        return channel;
    }

    private StatusResponse status() throws IOException, InterruptedException {
        return await(MaintenanceGrpc.newFutureStub(channel())
                .status(StatusRequest.getDefaultInstance()));
    }

    @Override
    public Fact.Role role() throws IOException, InterruptedException {
        StatusResponse status = status();
        long term = status.getRaftTerm();
        return status.getLeader() == status.getHeader().getMemberId()
                ? new Fact.Role("leader", "term", term, true, RoleKind.LEADER)
                : new Fact.Role("follower", "term", term, false, RoleKind.REPLICA);
    }

    void moveLeaderTo(EtcdClient other) throws IOException, InterruptedException {
        await(client().getMaintenanceClient()
                .moveLeader(other.status().getHeader().getMemberId()));
    }

    @Override
    public @Nullable String get(String key, boolean strong)
            throws IOException, InterruptedException {
        List<KeyValue> found = range(DATA + key, GetOption.builder().withSerializable(!strong));
        return found.isEmpty() ? null : found.get(0).getValue().toString(StandardCharsets.UTF_8);
    }

    private List<KeyValue> range(String key, GetOption.Builder option)
            throws IOException, InterruptedException {
        return await(client().getKVClient().get(bytes(key), option.build())).getKvs();
    }

    @Override
    public void put(String key, String text, String id) throws IOException, InterruptedException {
        putIf(key, text, id);
    }

    @Override
    public boolean compareAndPut(String key, @Nullable String expected, String text, String id)
            throws IOException, InterruptedException {
        CmpTarget<?> target =
                expected == null ? CmpTarget.version(0) : CmpTarget.value(bytes(expected));
        return putIf(key, text, id, new Cmp(bytes(DATA + key), Cmp.Op.EQUAL, target));
    }

    private boolean putIf(String key, String text, String id, Cmp... conditions)
            throws IOException, InterruptedException {
        return await(client().getKVClient()
                        .txn()
                        .If(conditions)
                        .Then(
                                Op.put(bytes(DATA + key), bytes(text), PutOption.DEFAULT),
                                Op.put(bytes(CHANGES + id), bytes(id), PutOption.DEFAULT))
                        .commit())
                .isSucceeded();
    }

    @Override
    public Set<String> changes() throws IOException, InterruptedException {
        return range(CHANGES, GetOption.builder().isPrefix(true)).stream()
                .map(change -> change.getValue().toString(StandardCharsets.UTF_8))
                .collect(Collectors.toSet());
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    static <T> T await(Future<T> answer) throws IOException, InterruptedException {
        try {
            return answer.get(ANSWERS_WITHIN_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | CancellationException e) {
            Status.Code code = Status.fromThrowable(e).getCode();
            if (code == Status.Code.INVALID_ARGUMENT || code == Status.Code.UNIMPLEMENTED) {
                throw new IllegalStateException(e.getMessage(), e);
            }
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        } catch (TimeoutException e) {
            throw new IOException("no answer within " + ANSWERS_WITHIN_SECONDS + " s", e);
        }
    }

    @Override
    public synchronized void disconnect() {
        if (channel != null) {
            channel.shutdownNow();
            channel = null;
        }
        if (client != null) {
            client.close();
            client = null;
        }
    }
}

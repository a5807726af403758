package org.apache.kafka.raft;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.RecordBatch;
import org.apache.kafka.common.utils.LogContext;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.internals.StringSerde;
import org.apache.kafka.server.common.Feature;
import org.apache.kafka.server.common.OffsetAndEpoch;

/**
 * A {@link KafkaRaftClient} whose clock and messages a test moves by hand. It is in Kafka's package
 * for the constructor that takes a queue. Its log holds one batch, which is all that these tests
 * append.
 */
final class Replica {
    private static final ListenerName LISTENER = new ListenerName("CONTROLLER");

    private final int id;
    private final List<Integer> voters;
    private final Path stateFile;
    private final Deque<RaftMessage> inbox = new ArrayDeque<>();
    private final Map<String, RaftRequest.Outbound> latestRequests = new HashMap<>();
    private MemoryRecords records = MemoryRecords.EMPTY;
    private long nowMillis = 1_000_000;
    private int correlationId;
    private KafkaRaftClient<String> client;

    /** For each poll, how long it wanted to wait for a message. */
    final List<Long> waitsMillis = new ArrayList<>();

    Replica(int id, List<Integer> voters, Path folder) {
        this.id = id;
        this.voters = voters;
        this.stateFile = folder.resolve("quorum-state-" + id);
        restart();
    }

    /** Starts a new client with the same log and state file. */
    void restart() {
        inbox.clear();
        latestRequests.clear();
        client = new KafkaRaftClient<>(
                OptionalInt.of(id),
                new Uuid(1, id),
                new StringSerde(),
                stub(NetworkChannel.class),
                stub(RaftMessageQueue.class),
                stub(ReplicatedLog.class),
                MemoryPool.NONE,
                stub(Time.class),
                stub(ExpirationService.class),
                500,
                true,
                "cluster",
                List.of(),
                Endpoints.fromInetSocketAddresses(Map.of(LISTENER, address(id))),
                Feature.KRAFT_VERSION.supportedVersionRange(),
                new LogContext(),
                new Random(id),
                new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, Map.of(), false)));
        client.initialize(
                voters.stream().collect(Collectors.toMap(voter -> voter, Replica::address)),
                new FileQuorumStateStore(stateFile.toFile()),
                new Metrics(),
                ignored -> {});
    }

    private static InetSocketAddress address(int id) {
        return InetSocketAddress.createUnresolved("n" + id, 9093);
    }

    QuorumState quorum() {
        return client.quorum();
    }

    void elapse(long millis) {
        nowMillis += millis;
    }

    void poll(int times) {
        for (int i = 0; i < times; i++) {
            client.poll();
        }
    }

    /**
     * Delivers this replica's latest request to another one, and the response. Other messages are
     * lost.
     */
    void ask(Replica other) {
        poll(3);
        RaftRequest.Outbound request = latestRequests.remove("n" + other.id);
        ApiMessage data = request.data();
        RaftRequest.Inbound inbound = new RaftRequest.Inbound(
                LISTENER,
                request.correlationId(),
                data.highestSupportedVersion(),
                data,
                other.nowMillis);
        other.client.handle(inbound);
        other.poll(3);
        ApiMessage response = inbound.completion.getNow(null).data();
        request.completion.complete(
                new RaftResponse.Inbound(request.correlationId(), response, request.destination()));
        poll(3);
    }

    private <T> T stub(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this::answer));
    }

    private Object answer(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.isDefault()) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
        }
        RecordBatch batch = records.firstBatch();
        long endOffset = batch == null ? 0 : batch.nextOffset();
        int lastEpoch = batch == null ? 0 : batch.partitionLeaderEpoch();
        return switch (method.getName()) {
            case "milliseconds" -> nowMillis;
            case "failAfter" -> new CompletableFuture<>();
            case "listenerName" -> LISTENER;
            case "newCorrelationId" -> ++correlationId;
            case "send" -> {
                RaftRequest.Outbound request = (RaftRequest.Outbound) arguments[0];
                yield latestRequests.put(request.destination().host(), request);
            }
            case "add" -> inbox.add((RaftMessage) arguments[0]);
            case "poll" -> {
                waitsMillis.add((Long) arguments[0]);
                yield inbox.poll();
            }
            case "appendAsLeader", "appendAsFollower" -> {
                records = (MemoryRecords) arguments[0];
                yield new LogAppendInfo(0, records.firstBatch().lastOffset());
            }
            case "read" ->
                new LogFetchInfo(
                        (Long) arguments[0] == 0 ? records : MemoryRecords.EMPTY,
                        new LogOffsetMetadata((Long) arguments[0]));
            case "startOffset" -> 0L;
            case "endOffset" -> new LogOffsetMetadata(endOffset);
            case "endOffsetForEpoch" -> new OffsetAndEpoch(endOffset, lastEpoch);
            case "lastFetchedEpoch" -> lastEpoch;
            case "topicPartition" -> new TopicPartition("__cluster_metadata", 0);
            case "topicId" -> Uuid.METADATA_TOPIC_ID;
            case "latestSnapshot", "latestSnapshotId", "earliestSnapshotId" -> Optional.empty();
            case "flush", "wakeup", "initializeLeaderEpoch", "updateHighWatermark" -> null;
            default -> throw new UnsupportedOperationException(method.getName());
        };
    }
}

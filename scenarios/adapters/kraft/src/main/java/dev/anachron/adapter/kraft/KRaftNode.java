package dev.anachron.adapter.kraft;

import dev.anachron.base.NodeId;
import dev.anachron.host.HostedNode;
import dev.anachron.host.LogWatcher;
import dev.anachron.host.Registers.Change;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Request;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.raft.ExpirationService;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.server.common.Feature;
import org.jspecify.annotations.Nullable;

/**
 * One replica of KRaft. This class builds its {@link KafkaRaftClient}, and polls it as Kafka's own
 * driver thread does.
 */
final class KRaftNode extends HostedNode implements ExpirationService {
    private static final Release RELEASE = Release.onClassPath();

    /**
     * How long a leader holds a fetch for which it has no records; Kafka has no property for it.
     */
    private static final int FETCH_WAIT_MILLIS = 500;

    /** A few polls without waiting are usual when a node changes its role. */
    private static final int POLLS_OF_A_BUSY_LOOP = 5;

    /**
     * Virtual time stands still in a busy loop, so the loop goes on after this time, or at the next
     * message.
     */
    private static final long BUSY_LOOP_STEP_MILLIS = 20;

    private final Inbox<?> inbox = RELEASE.inbox();
    private final JournalLog log = RELEASE.log(journal(), log());
    private final Network network;
    private final KafkaRaftClient<Change> client;
    private final StateMachine machine;
    private final Configuration config;
    private final NodeTime time = new NodeTime(clock(), context().clock());
    private @Nullable QuorumState quorum;
    private @Nullable Future<?> nextPoll;

    KRaftNode(NodeContext context) {
        super(context);
        config = new Configuration(context);
        network = RELEASE.network(new Network.Host(
                this::send,
                executor(),
                context.settings().duration("request-timeout"),
                this::poll,
                random().nextLong()));
        client = Internals.newClient(List.of(
                OptionalInt.of(config.id()),
                config.directoryId(),
                ChangeSerde.INSTANCE,
                network,
                inbox,
                log,
                new SmallBuffers(),
                time,
                this,
                FETCH_WAIT_MILLIS,
                config.isVoter(), // only controllers flush what they fetch
                "cluster",
                config.bootstrapServers(),
                config.listeners(),
                Feature.KRAFT_VERSION.supportedVersionRange(),
                RELEASE.logContext(),
                random(),
                config.quorum()));
        machine = new StateMachine(client, context.nodes(), registers(), out());
    }

    @Override
    protected void boot() {
        registers().requireEachChange();
        if (!journal().recovered().isEmpty()) {
            log.recover();
        }
        client.register(machine);
        client.initialize(
                config.voters(),
                new ElectionStore(journal(), out(), context().nodes()),
                new Metrics(time),
                ignored -> {});
        quorum = Internals.quorum(client);
        poll();
    }

    @Override
    protected void receive(NodeId from, Object message) {
        network.receive(
                from,
                (Packet) message,
                time.milliseconds(),
                request -> RELEASE.handle(client, request));
        poll();
    }

    @Override
    protected void serve(Request request) {
        machine.serve(request);
        poll();
    }

    /** Polls until the library would wait, and sets a timer for the end of that wait. */
    private void poll() {
        int idlePolls = 0;
        do {
            client.poll();
            idlePolls = inbox.takeActivity() ? 0 : idlePolls + 1;
        } while (idlePolls == 0
                || (inbox.timeoutMillis() <= 0 && idlePolls < POLLS_OF_A_BUSY_LOOP));
        boolean busy = inbox.timeoutMillis() <= 0;
        if (busy && context().settings().flag("busy-loop-throws")) {
            throw new IllegalStateException("KafkaRaftClient polls in a busy loop");
        }
        if (nextPoll != null) {
            nextPoll.cancel(false);
        }
        nextPoll = later(new Poll(), busy ? BUSY_LOOP_STEP_MILLIS : inbox.timeoutMillis());
    }

    private Future<?> later(Runnable task, long delayMillis) {
        return executor().schedule(task, delayMillis, TimeUnit.MILLISECONDS);
    }

    /**
     * The next poll. It is a named class, since the trace names a timer after the class of its
     * task.
     */
    private final class Poll implements Runnable {
        @Override
        public void run() {
            // A scheduled task would keep an exception in its future.
            executor().execute(KRaftNode.this::poll);
        }
    }

    private record Expiration(CompletableFuture<?> future) implements Runnable {
        @Override
        public void run() {
            future.completeExceptionally(new TimeoutException());
        }
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the callback only removes the timer
    public <T> CompletableFuture<T> failAfter(long timeoutMillis) {
        CompletableFuture<T> future = new CompletableFuture<>();
        Future<?> timer = later(new Expiration(future), timeoutMillis);
        future.whenComplete((result, failure) -> timer.cancel(false));
        return future;
    }

    @Override
    protected LogWatcher.@Nullable Status status() {
        return quorum == null
                ? null
                : new LogWatcher.Status(
                        role(quorum),
                        quorum.epoch(),
                        log.highWatermark().offset(),
                        machine.applied());
    }

    private static String role(QuorumState quorum) {
        if (quorum.isLeader()) {
            return "leader";
        } else if (quorum.isFollower()) {
            return quorum.isVoter() ? "follower" : "observer";
        } else if (quorum.isCandidate()) {
            return "candidate";
        } else if (quorum.isProspective()) {
            return "prospective";
        }
        return quorum.isResigned() ? "resigned" : "unattached";
    }
}

package dev.anachron.adapter.microraft;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Phrase;
import dev.anachron.base.SimTime;
import dev.anachron.host.FieldText;
import dev.anachron.host.HostedNode;
import dev.anachron.host.LogWatcher;
import dev.anachron.host.Registers;
import dev.anachron.spi.Administer;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Settings;
import io.microraft.MembershipChangeMode;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.NotLeaderException;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.RaftNodeImpl;
import io.microraft.impl.state.RaftState;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs MicroRaft as one simulated node: it passes messages and requests to the library, and is the
 * library's executor, transport and state machine.
 */
@SuppressWarnings(
        "FutureReturnValueIgnored") // operators get no answer, and the library cancels no task
final class MicroRaftNode extends HostedNode implements RaftNodeExecutor, Transport, StateMachine {
    static final FieldText TEXT = FieldText.PLAIN
            .naming(name -> name.replaceAll("^Default|OrBuilder$", ""))
            .without("groupId", "sender", "builder");

    private @Nullable RaftNodeImpl raft;

    MicroRaftNode(NodeContext context) {
        super(context, TEXT);
    }

    @Override
    protected void boot() {
        registers().requireEachChange();
        JournalStore store = new JournalStore(journal(), log());
        RaftNode.RaftNodeBuilder builder = RaftNode.newBuilder()
                .setGroupId("group")
                .setConfig(config(context().settings()))
                .setExecutor(this)
                .setTransport(this)
                .setStateMachine(this)
                .setStore(store)
                .setClock(clock())
                .setRandom(random());
        store.restored()
                .ifPresentOrElse(
                        builder::setRestoredState,
                        () -> builder.setLocalEndpoint(Endpoint.of(context().self()))
                                .setInitialGroupMembers(context().nodes().stream()
                                        .<RaftEndpoint>map(Endpoint::of)
                                        .toList()));
        raft = (RaftNodeImpl) builder.build();
        raft.start();
    }

    private static RaftConfig config(Settings settings) {
        return RaftConfig.newBuilder()
                .setLeaderElectionTimeoutMillis(
                        settings.duration("election-timeout") / SimTime.millis(1))
                .setLeaderHeartbeatPeriodSecs(settings.number("heartbeat-seconds"))
                .setLeaderHeartbeatTimeoutSecs(settings.number("heartbeat-timeout-seconds"))
                .setCommitCountToTakeSnapshot(Math.toIntExact(settings.number("snapshot-every")))
                .setAppendEntriesRequestBatchSize(
                        Math.toIntExact(settings.number("entries-per-message")))
                .build();
    }

    private RaftNode raft() {
        return Objects.requireNonNull(raft);
    }

    @Override
    protected LogWatcher.@Nullable Status status() {
        if (raft == null) {
            return null;
        }
        RaftState state = raft.state();
        return new LogWatcher.Status(
                state.role().name().toLowerCase(Locale.ROOT),
                state.term(),
                state.commitIndex(),
                state.lastApplied());
    }

    @Override
    protected void receive(NodeId from, Object message) {
        raft().handle((RaftMessage) message);
    }

    @Override
    protected void serve(Request request) {
        QueryPolicy policy = request.level().equals(MicroRaftProtocol.LEASE)
                ? QueryPolicy.LEADER_LEASE
                : request.level().equals(ConsistencyLevel.EVENTUAL)
                        ? QueryPolicy.EVENTUAL_CONSISTENCY
                        : QueryPolicy.LINEARIZABLE;
        CompletableFuture<Ordered<Object>> result = request.command().readsOnly()
                ? raft().query(request, policy, Optional.empty(), Optional.empty())
                : raft().replicate(Registers.Change.of(request));
        // The library completes a future in the task that ran the operation, so the state is still
        // the same.
        result.whenComplete((done, failure) -> {
            Response response =
                    failure == null ? registers().answer(request) : refusal(request, failure);
            if (response != null) {
                out().reply(request, response);
            }
        });
    }

    /** The response to a failed request; null if its outcome is unknown. */
    private static @Nullable Response refusal(Request request, Throwable failure) {
        if (failure instanceof NotLeaderException other) {
            RaftEndpoint leader = other.getLeader();
            return new Response.Redirect(
                    request.serial(),
                    request.attempt(),
                    leader == null ? null : Endpoint.node(leader));
        }
        return failure instanceof CannotReplicateException
                ? new Response.Busy(
                        request.serial(), request.attempt(), new Phrase("cannot replicate"))
                : null;
    }

    @Override
    public boolean heeds(Administer instruction) {
        return true;
    }

    @Override
    protected void administer(Administer instruction) {
        Endpoint node = Endpoint.of(instruction.node());
        if (instruction instanceof Administer.TransferLeadership) {
            raft().transferLeadership(node);
            return;
        }
        MembershipChangeMode mode = instruction instanceof Administer.RemoveServer
                ? MembershipChangeMode.REMOVE_MEMBER
                : MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER;
        raft().changeMembership(node, mode, raft().getCommittedMembers().getLogIndex());
    }

    @Override
    public void execute(Runnable task) {
        executor().execute(task);
    }

    @Override
    public void submit(Runnable task) {
        executor().execute(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        executor().schedule(task, delay, unit);
    }

    /** The receiver is null if the library acknowledges a snapshot while it knows no leader. */
    @Override
    public void send(@Nullable RaftEndpoint to, RaftMessage message) {
        if (to != null) {
            send(Endpoint.node(to), message);
        }
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;
    }

    @Override
    public Object runOperation(long index, Object operation) {
        if (operation instanceof Request) {
            // A query comes with the commit index, but may see only the entries that the library
            // has applied.
            registers().applyUpTo(Objects.requireNonNull(raft).state().lastApplied());
        } else {
            registers().apply(index, (Described) operation);
        }
        return operation;
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
        chunks.accept(registers().snapshot(index));
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
        registers().install(chunks.get(0));
    }

    @Override
    public Object getNewTermOperation() {
        return new Phrase("no-op");
    }
}

package dev.anachron.adapter.hazelcast;

import com.hazelcast.cp.CPGroupId;
import com.hazelcast.cp.CPMember;
import com.hazelcast.cp.internal.raft.impl.RaftEndpoint;
import com.hazelcast.cp.internal.raft.impl.RaftIntegration;
import com.hazelcast.cp.internal.raft.impl.RaftNode;
import com.hazelcast.cp.internal.raft.impl.RaftNodeStatus;
import com.hazelcast.cp.internal.raft.impl.dto.AppendFailureResponse;
import com.hazelcast.cp.internal.raft.impl.dto.AppendRequest;
import com.hazelcast.cp.internal.raft.impl.dto.AppendSuccessResponse;
import com.hazelcast.cp.internal.raft.impl.dto.InstallSnapshot;
import com.hazelcast.cp.internal.raft.impl.dto.PreVoteRequest;
import com.hazelcast.cp.internal.raft.impl.dto.PreVoteResponse;
import com.hazelcast.cp.internal.raft.impl.dto.TriggerLeaderElection;
import com.hazelcast.cp.internal.raft.impl.dto.VoteRequest;
import com.hazelcast.cp.internal.raft.impl.dto.VoteResponse;
import com.hazelcast.logging.ILogger;
import com.hazelcast.spi.impl.InternalCompletableFuture;
import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.Phrase;
import dev.anachron.host.Registers;
import dev.anachron.spi.Request;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives Hazelcast's Raft node the simulator's thread, network and state machine. It follows
 * Hazelcast's {@code NodeEngineRaftIntegration}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the library cancels no task
record Integration(
        ScheduledExecutorService executor,
        BiConsumer<NodeId, Object> network,
        Registers registers,
        ILogger logger,
        Runnable onSteppedDown)
        implements RaftIntegration {

    /** Hands a node a message that another one has sent. */
    static void deliver(Object message, RaftNode raft) {
        if (message instanceof PreVoteRequest typed) {
            raft.handlePreVoteRequest(typed);
        } else if (message instanceof PreVoteResponse typed) {
            raft.handlePreVoteResponse(typed);
        } else if (message instanceof VoteRequest typed) {
            raft.handleVoteRequest(typed);
        } else if (message instanceof VoteResponse typed) {
            raft.handleVoteResponse(typed);
        } else if (message instanceof AppendRequest typed) {
            raft.handleAppendRequest(typed);
        } else if (message instanceof AppendSuccessResponse typed) {
            raft.handleAppendResponse(typed);
        } else if (message instanceof AppendFailureResponse typed) {
            raft.handleAppendResponse(typed);
        } else if (message instanceof InstallSnapshot typed) {
            raft.handleInstallSnapshot(typed);
        } else if (message instanceof TriggerLeaderElection typed) {
            raft.handleTriggerLeaderElection(typed);
        }
    }

    /**
     * Messages and requests arrive on the group's partition thread, which runs such a task at once.
     */
    @Override
    public void execute(Runnable task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            logger.severe(e);
        }
    }

    @Override
    public void submit(Runnable task) {
        executor.execute(() -> execute(task));
    }

    /**
     * The timer only submits the task, since a scheduled task's exception would be hidden in its
     * future.
     */
    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        executor.schedule(() -> submit(task), delay, unit);
    }

    @Override
    public Object runOperation(Object operation, long commitIndex) {
        // A query (a Request) also comes with the commit index, but must not advance the registers,
        // since the library may not have applied that far.
        if (!(operation instanceof Request)) {
            registers.apply(commitIndex, (Described) operation);
        }
        return operation;
    }

    @Override
    public Object takeSnapshot(long commitIndex) {
        return registers.snapshot(commitIndex);
    }

    @Override
    public void restoreSnapshot(Object snapshot, long commitIndex) {
        registers.install(snapshot);
    }

    @Override
    public Object getAppendedEntryOnLeaderElection() {
        return new Phrase("no-op");
    }

    @Override
    public void onNodeStatusChange(RaftNodeStatus status) {
        if (status == RaftNodeStatus.STEPPED_DOWN) {
            submit(onSteppedDown);
        }
    }

    @Override
    public void onGroupDestroyed(CPGroupId group) {}

    @Override
    public InternalCompletableFuture<Object> newCompletableFuture() {
        return new InternalCompletableFuture<>();
    }

    @Override
    public boolean isLinearizableReadOptimizationEnabled() {
        return true;
    }

    @Override
    public ILogger getLogger(String name) {
        return logger;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    /** As in a cluster whose failure detector has not yet dropped a member. */
    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;
    }

    /** The library asks only for its log, and prints the endpoint instead. */
    @Override
    public @Nullable CPMember getCPMember(RaftEndpoint endpoint) {
        return null;
    }

    private boolean transmit(Object message, RaftEndpoint to) {
        network.accept(Endpoint.node(to), message);
        return true;
    }

    @Override
    public boolean send(PreVoteRequest message, RaftEndpoint to) {
        return transmit(message, to);
    }

    @Override
    public boolean send(PreVoteResponse message, RaftEndpoint to) {
        return transmit(message, to);
    }

    @Override
    public boolean send(VoteRequest message, RaftEndpoint to) {
        return transmit(message, to);
    }

    @Override
    public boolean send(VoteResponse message, RaftEndpoint to) {
        return transmit(message, to);
    }

    @Override
    public boolean send(AppendRequest message, RaftEndpoint to) {
        return transmit(message, to);
    }

    @Override
    public boolean send(AppendSuccessResponse message, RaftEndpoint to) {
        return transmit(message, to);
    }

    @Override
    public boolean send(AppendFailureResponse message, RaftEndpoint to) {
        return transmit(message, to);
    }

    @Override
    public boolean send(InstallSnapshot message, RaftEndpoint to) {
        return transmit(message, to);
    }

    @Override
    public boolean send(TriggerLeaderElection message, RaftEndpoint to) {
        return transmit(message, to);
    }
}

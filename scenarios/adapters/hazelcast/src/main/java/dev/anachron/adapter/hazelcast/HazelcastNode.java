package dev.anachron.adapter.hazelcast;

import com.hazelcast.config.cp.RaftAlgorithmConfig;
import com.hazelcast.cp.CPGroupId;
import com.hazelcast.cp.exception.CannotReplicateException;
import com.hazelcast.cp.exception.LeaderDemotedException;
import com.hazelcast.cp.exception.NotLeaderException;
import com.hazelcast.cp.internal.RaftGroupId;
import com.hazelcast.cp.internal.raft.MembershipChangeMode;
import com.hazelcast.cp.internal.raft.impl.RaftEndpoint;
import com.hazelcast.cp.internal.raft.impl.RaftNodeImpl;
import com.hazelcast.cp.internal.raft.impl.state.RaftState;
import com.hazelcast.internal.util.ConcurrencyUtil;
import com.hazelcast.spi.impl.InternalCompletableFuture;
import dev.anachron.base.NodeId;
import dev.anachron.base.Phrase;
import dev.anachron.host.HostedNode;
import dev.anachron.host.LogWatcher;
import dev.anachron.host.Registers;
import dev.anachron.spi.Administer;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Runs Hazelcast's Raft as one simulated node: it passes messages, client requests and operators'
 * instructions to the library, and reports its role. Like Hazelcast's {@code RaftService} for a CP
 * member with one group, it creates and ends the library's Raft node.
 */
@SuppressWarnings("FutureReturnValueIgnored") // operators get no answer
final class HazelcastNode extends HostedNode {
    private static final CPGroupId GROUP = new RaftGroupId("group", 0, 0);

    private final JournalStore store = new JournalStore(journal(), log());
    private final RaftAlgorithmConfig config;
    private final List<RaftEndpoint> initialMembers;
    private final Integration integration;

    /** Null until a spare node is added, and after the restart of a removed one. */
    private @Nullable RaftNodeImpl raft;

    HazelcastNode(NodeContext context) {
        super(context);
        config = HazelcastProtocol.config(context.settings());
        initialMembers = context.nodes().stream()
                .limit(context.nodes().size() - context.settings().number("spares"))
                .<RaftEndpoint>map(Endpoint::of)
                .toList();
        TraceLogger logger = new TraceLogger(this::logLine, context.settings().flag("rethrow"));
        integration = new Integration(executor(), this::send, registers(), logger, store::delete);
    }

    @Override
    protected void boot() {
        registers().requireEachChange();
        if (store.wasDeleted()) {
            return;
        }
        store.restored()
                .ifPresent(state -> launch(
                        RaftNodeImpl.restoreRaftNode(GROUP, state, config, integration, store)));
        if (raft == null && initialMembers.contains(Endpoint.of(context().self()))) {
            create();
        }
    }

    /** A member that joins later also begins with the initial members, which do not include it. */
    private void create() {
        launch(RaftNodeImpl.newRaftNode(
                GROUP, Endpoint.of(context().self()), initialMembers, config, integration, store));
    }

    private void launch(RaftNodeImpl node) {
        raft = node;
        node.start();
    }

    @Override
    protected LogWatcher.@Nullable Status status() {
        if (raft == null) {
            return null;
        }
        RaftState state = raft.state();
        String role = raft.isTerminatedOrSteppedDown()
                ? "removed"
                : state.role().name().toLowerCase(Locale.ROOT);
        return new LogWatcher.Status(role, state.term(), state.commitIndex(), state.lastApplied());
    }

    @Override
    protected void receive(NodeId from, Object message) {
        if (raft != null) {
            Integration.deliver(message, raft);
        } else if (!store.wasDeleted()) {
            // Hazelcast, too, drops the message that tells a new member of its group.
            create();
        }
    }

    @Override
    protected void serve(Request request) {
        if (raft == null) {
            out().reply(request, redirect(request, null));
            return;
        }
        InternalCompletableFuture<?> result = request.command().readsOnly()
                ? raft.query(request, HazelcastProtocol.policy(request.level()))
                : raft.replicate(Registers.Change.of(request));
        // This runs right after the operation, so the state is still the same.
        result.whenCompleteAsync(
                (done, failure) -> {
                    Response response = failure == null
                            ? registers().answer(request)
                            : refusal(request, failure);
                    if (response != null) {
                        out().reply(request, response);
                    }
                },
                ConcurrencyUtil.CALLER_RUNS);
    }

    /**
     * The response to a failed request; null if its outcome is unknown. Hazelcast repeats any
     * operation after these three exceptions.
     */
    private @Nullable Response refusal(Request request, Throwable failure) {
        if (failure instanceof NotLeaderException other) {
            return redirect(request, other.getLeaderUuid());
        } else if (failure instanceof LeaderDemotedException demoted) {
            return redirect(request, demoted.getLeaderUuid());
        }
        return failure instanceof CannotReplicateException
                ? new Response.Busy(
                        request.serial(), request.attempt(), new Phrase("cannot replicate"))
                : null;
    }

    private Response redirect(Request request, @Nullable UUID leader) {
        return new Response.Redirect(
                request.serial(),
                request.attempt(),
                context().nodes().stream()
                        .filter(node -> Endpoint.of(node).getUuid().equals(leader))
                        .findFirst()
                        .orElse(null));
    }

    @Override
    public boolean heeds(Administer instruction) {
        return true;
    }

    @Override
    protected void administer(Administer instruction) {
        if (raft == null) {
            return;
        }
        Endpoint node = Endpoint.of(instruction.node());
        int size = raft.getAppliedMembers().size();
        long membersIndex = raft.state().committedGroupMembers().index();
        // Hazelcast keeps at least two members, fills a group only up to its first size, and never
        // readmits an identity. So only initial members leave here, and only spare nodes join.
        boolean isInitial = initialMembers.contains(node);
        if (instruction instanceof Administer.TransferLeadership) {
            raft.transferLeadership(node);
        } else if (instruction instanceof Administer.RemoveServer && isInitial && size > 2) {
            raft.replicateMembershipChange(node, MembershipChangeMode.REMOVE, membersIndex);
        } else if (instruction instanceof Administer.AddServer
                && !isInitial
                && size < initialMembers.size()) {
            raft.replicateMembershipChange(node, MembershipChangeMode.ADD, membersIndex);
        }
    }
}

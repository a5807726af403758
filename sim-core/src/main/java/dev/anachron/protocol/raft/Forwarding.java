package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.base.Phrase;
import dev.anachron.protocol.raft.ForwardMessage.Forward;
import dev.anachron.protocol.raft.ForwardMessage.ReadIndex;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Message;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets a follower forward its clients' requests to the leader, and answer when the leader has
 * ({@link ForwardMode}). If the leader changes meanwhile, a read starts again, and a relayed change
 * that was lost is refused.
 */
final class Forwarding {
    private static final Phrase LEADER_CHANGED = new Phrase("leader-changed");

    private final Server server;
    private final Reads reads;
    private final Commands commands;
    private final transient BiConsumer<Request, Outbox> onRequest;

    /** By client, its latest request. */
    private final Map<NodeId, Forwarded> forwarded = new LinkedHashMap<>();

    /** The confirmed reads whose index is not applied yet. */
    private final List<Confirmed> confirmed = new ArrayList<>();

    /** The term, leader and applied term at the last search for requests whose leader has gone. */
    private View checked = new View(0, false, 0);

    private record Forwarded(Request request, @Nullable NodeId leader, long term) {}

    private record Confirmed(Request read, NodeId leader, long index) {}

    private record View(long term, boolean hasLeader, long appliedTerm) {}

    Forwarding(
            Server server, Reads reads, Commands commands, BiConsumer<Request, Outbox> onRequest) {
        this.server = server;
        this.reads = reads;
        this.commands = commands;
        this.onRequest = onRequest;
    }

    /** Sends the request to the leader. Returns false if it cannot. */
    boolean forwards(Request request, Outbox out) {
        NodeId leader = server.leader();
        if (leader == null
                && server.isMemberItself()
                && !server.seemsRemoved
                && mayForward(request)
                && server.settings.forward() == ForwardMode.PROPOSE) {
            // As in etcd, the request waits for a leader, and its client hears nothing.
            forwarded.put(request.client(), new Forwarded(request, null, server.currentTerm()));
            out.waits(request.client(), to -> to.word("a leader"));
            return true;
        } else if (leader == null || !mayForward(request)) {
            return false;
        }
        if (server.followerAnswers(request)) {
            if (commands.isExecuted(request, out)) {
                return true;
            }
            commands.answerWhenExecuted(request);
        }
        forwarded.put(request.client(), new Forwarded(request, leader, server.currentTerm()));
        out.send(leader, new Forward(server.currentTerm(), request.by(server.self())));
        server.reasons.waitsForLeader(request, leader, out);
        return true;
    }

    private boolean mayForward(Request request) {
        return server.settings.forward() != ForwardMode.NONE
                && server.hasCopy()
                && !server.isForwarded(request);
    }

    /** Whether the message only passes through this follower, and so need not wait for its disk. */
    boolean passes(Message message) {
        return switch (message) {
            case Request request ->
                mayForward(request)
                        && server.leader() != null
                        && server.leaseholder() == null
                        && (!request.command().readsOnly()
                                || RaftNode.isForLeader(request.level()));
            case ReadIndex _ -> true;
            case Routed _ -> server.leaseholder() == null;
            default -> false;
        };
    }

    void onForward(Forward forward, Outbox out) {
        if (isForThisLeader(server, forward)) {
            onRequest.accept(forward.request(), out);
        } else {
            server.redirect(forward.request(), out);
        }
    }

    /**
     * Whether this server leads the request's term, and still replicates to the sender. A removed
     * sender would wait for its entry in vain.
     */
    static boolean isForThisLeader(Server server, Forward forward) {
        NodeId follower = forward.request().router();
        return server.role() instanceof Leader leader
                && forward.term() == server.currentTerm()
                && follower != null
                && leader.find(follower) != null;
    }

    void onAnswer(NodeId leader, Routed answer, Outbox out) {
        Forwarded open = forwarded.get(answer.beyond());
        Response response = answer.response();
        if (open == null || open.request.serial() != response.serial()) {
            return;
        }
        Request request = open.request;
        if (response instanceof Response.Done) {
            forwarded.remove(request.client());
            if (request.router() == null) { // so that the history names the node whose state it was
                out.send(request.client(), new Routed(leader, response));
            } else {
                out.reply(request, response);
            }
        } else if (response.attempt() == request.attempt()) {
            forwarded.remove(request.client());
            out.reply(
                    request,
                    response instanceof Response.Redirect ? leaderChanged(request) : response);
        }
    }

    void onReadIndex(NodeId leader, ReadIndex answer, Outbox out) {
        Forwarded open = forwarded.get(answer.client());
        if (open != null && open.request.serial() == answer.serial()) {
            forwarded.remove(answer.client());
            confirmed.add(new Confirmed(open.request, leader, answer.index()));
            if (server.replica.applied().position() < answer.index()) {
                server.reasons.waitsForReadIndex(open.request, out);
            }
            answerConfirmed(out);
        }
    }

    /**
     * After every event: answers confirmed reads, and handles the requests whose leader has
     * changed.
     */
    void proceed(Outbox out) {
        if (!confirmed.isEmpty()) {
            answerConfirmed(out);
        }
        if (forwarded.isEmpty()) {
            return;
        }
        View now = new View(
                server.currentTerm(),
                server.leader() != null,
                server.replica.applied().epoch());
        if (!now.equals(checked)) {
            checked = now;
            List.copyOf(forwarded.values()).forEach(open -> checkLeader(open, out));
        }
    }

    private void answerConfirmed(Outbox out) {
        long applied = server.replica.applied().position();
        for (Confirmed ready : confirmed) {
            if (ready.index <= applied) {
                reads.answer(
                        ready.read, new ReadBasis.LeadersIndex(ready.leader, ready.index), out);
            }
        }
        confirmed.removeIf(confirmed -> confirmed.index <= applied);
    }

    /**
     * A read, or a request that has waited for a leader, can start again at once. The fate of a
     * change is known when an entry of a later term is applied.
     */
    private void checkLeader(Forwarded open, Outbox out) {
        Request request = open.request;
        if (request.command().readsOnly() || open.leader == null) {
            if (open.term != server.currentTerm()
                    || !Objects.equals(open.leader, server.leader())
                    || server.role() instanceof Leader) {
                forwarded.remove(request.client());
                onRequest.accept(request, out);
            }
        } else if (server.replica.applied().epoch() > open.term) {
            forwarded.remove(request.client());
            // A proposal is forgotten, as in etcd. An eventual write may have been acknowledged and
            // lost.
            if (server.settings.forward() == ForwardMode.RELAY
                    && !request.level().equals(ConsistencyLevel.EVENTUAL)
                    && !commands.wasExecuted(request, out)) {
                server.reasons.lostWithLeader(request, open.leader, out);
                out.reply(request, leaderChanged(request));
            }
        }
    }

    private static Response leaderChanged(Request request) {
        return new Response.Busy(request.serial(), request.attempt(), LEADER_CHANGED);
    }
}

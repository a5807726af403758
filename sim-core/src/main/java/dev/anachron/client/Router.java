package dev.anachron.client;

import dev.anachron.base.Described;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.Routed;
import dev.anachron.spi.Timer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A router as a separate process, like MongoDB's mongos: clients know only the router, not the
 * shards. It passes each request to the shard that keeps the object, and passes the answer back.
 * Requests and answers contain what the session has seen. So a crash of the router loses no session
 * guarantee. The router sets no timers: after a timeout, the client retries. For a client that
 * {@linkplain Insistence#sparesSilentNodes spares silent nodes}, the router does so, too.
 *
 * <p>If a replica is behind, the router tries another, whatever the client's {@code when-behind}.
 * The trace marks a request forwarded for alice with {@code of alice}.
 */
public final class Router implements Node {
    private final NodeContext context;
    private final Sessions sessions;
    private final boolean writesAnywhere;
    private final transient Tcp tcp;
    private final transient Function<NodeId, Insistence> insistence;

    /** The latest request of each client, which has at most one at a time. */
    private final SortedMap<NodeId, Passed> latest = new TreeMap<>();

    /** A request that the router has forwarded, and where. */
    private static final class Passed implements Described {
        final Request request;
        final Session shard;
        /** The copies of the request, over all attempts. */
        final Copies copies;

        NodeId asked;
        /** The number of the shard's nodes that have answered that they are behind. */
        int behind;

        Passed(Request request, Session shard, Copies copies, NodeId asked) {
            this.copies = copies;
            this.request = request;
            this.shard = shard;
            this.asked = asked;
        }

        /** Describes what the router waits for. */
        @Override
        public void describe(Description to) {
            to.value(asked + ", to which it had forwarded the request");
        }

        boolean isOlderThan(Request other) {
            return request.serial() < other.serial()
                    || (request.serial() == other.serial() && request.attempt() < other.attempt());
        }

        /** Whether the client can be sure that no other node is executing this attempt. */
        boolean isRefusedBy(NodeId node, Response response) {
            return node.equals(asked) && response.attempt() == request.attempt();
        }
    }

    /**
     * Prepares a router, which knows the placement of objects from the start.
     *
     * @param writesAnywhere whether every node accepts writes
     * @param insistence how each client insists on an answer
     */
    public Router(
            NodeContext context,
            Shards shards,
            Reach reach,
            boolean writesAnywhere,
            Tcp tcp,
            Function<NodeId, Insistence> insistence) {
        this.tcp = tcp;
        this.insistence = insistence;
        this.context = context;
        this.sessions = new Sessions(shards, reach, Markers.PER_SHARD, context.clock());
        this.writesAnywhere = writesAnywhere;
    }

    @Override
    public void start(Outbox out) {}

    @Override
    public void onMessage(NodeId from, Message message, Outbox out) {
        if (message instanceof Request request) {
            onRequest(request, out);
        } else if (message instanceof Routed answer) {
            onAnswer(from, answer, out);
        }
    }

    private void onRequest(Request request, Outbox out) {
        Passed before = latest.get(request.client());
        if (before != null && !before.isOlderThan(request)) {
            return; // the network delivered it twice, or late
        }
        Session shard = sessions.of(request.command().key());
        ReadPolicy policy = policyFor(request);
        if (before == null || before.request.serial() != request.serial()) {
            if (before != null) {
                leaveIfSilent(before);
            }
            begin(
                    new Passed(request, shard, new Copies(), policy.first(shard, context.random())),
                    out);
            return;
        }
        shard.leaderIs(null); // the known leader does not answer
        NodeId node = before.asked;
        for (int i = 0; i < shard.reachable().size(); i++) {
            node = policy.next(shard, node, context.random());
            if (!surelyHas(node, before)) {
                begin(new Passed(request, shard, before.copies, node), out);
                return;
            }
        }
    }

    /** If a client repeats no change, only its next request shows that a node has not answered. */
    private void leaveIfSilent(Passed previous) {
        if (previous.copies.at(previous.asked) != null
                && previous.asked.equals(previous.shard.lastAsked())
                && !insistence.apply(previous.request.client().owner()).repeatsChanges()) {
            previous.shard.leaderIs(null);
            previous.shard.asked(previous.shard.after(previous.asked));
        }
    }

    private void begin(Passed passed, Outbox out) {
        latest.put(passed.request.client(), passed);
        forward(passed, passed.asked, out);
    }

    private boolean surelyHas(NodeId node, Passed passed) {
        Copies.Copy copy = passed.copies.at(node);
        return copy != null
                && !tcp.mayHaveLost(node, copy.mark())
                && insistence.apply(passed.request.client().owner()).sparesSilentNodes();
    }

    /**
     * The policy for a request, as in a client's library: operations that a leader must order or
     * confirm go to the leader.
     */
    private ReadPolicy policyFor(Request request) {
        boolean anyReplica =
                request.command().readsOnly() && !request.level().equals(ConsistencyLevel.STRONG);
        return anyReplica || writesAnywhere ? ReadPolicies.SPREAD : ReadPolicies.LEADER;
    }

    private void onAnswer(NodeId from, Routed answer, Outbox out) {
        Passed passed = latest.get(answer.beyond());
        Response response = answer.response();
        if (passed == null || response.serial() != passed.request.serial()) {
            return; // its client has given up, or this router has crashed since
        }
        boolean done = response instanceof Response.Done;
        if (done) {
            passed.copies.clear(); // the answer may be lost on its way to the client
        } else {
            passed.copies.remove(from);
        }
        if (!done && !passed.isRefusedBy(from, response)) {
            return; // another node has been asked since then, and may execute it
        }
        NodeId next = done ? null : anotherNode(passed, response);
        if (next == null) {
            out.send(answer.beyond(), new Routed(from, response));
        } else if (!surelyHas(next, passed)) {
            forward(passed, next, out);
        }
    }

    /** Another node that may have newer data; null if the client must wait and try again. */
    private @Nullable NodeId anotherNode(Passed passed, Response response) {
        if (response instanceof Response.Redirect redirect) {
            passed.shard.leaderIs(redirect.leader());
            NodeId leader = passed.shard.leader();
            return passed.asked.equals(leader) ? null : leader;
        }
        boolean behind = response instanceof Response.Behind;
        return behind && ++passed.behind < passed.shard.reachable().size()
                ? passed.shard.after(passed.asked)
                : null;
    }

    private void forward(Passed passed, NodeId node, Outbox out) {
        passed.asked = node;
        passed.shard.asked(node);
        passed.copies.sent(node, passed.request.attempt(), tcp.mark());
        out.waits(passed.request.client(), passed);
        out.send(node, passed.request.by(context.self()));
    }

    @Override
    public void onTimer(Timer timer, Outbox out) {}

    @Override
    public NodeState state() {
        return new NodeState("router", 0, false, List.of(), List.of(), RoleKind.OTHER);
    }
}

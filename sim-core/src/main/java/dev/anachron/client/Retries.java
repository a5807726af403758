package dev.anachron.client;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.client.Backlog.Found;
import dev.anachron.client.Copies.Copy;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Response;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an unanswered request is sent again. The connections of a client share one.
 *
 * <p>With {@code repeats: reads}, a change is sent again only after its node has rejected it, or
 * refused the connection. With {@code speculates: false}, that holds for every request until its
 * connection breaks.
 *
 * <p>With an explicit {@code retry}, a request is repeated at that interval. Without it, a
 * {@link SpeculativeRetry} decides if the store has no leader. Otherwise these rules apply, so that
 * a slow store gets no further work:
 *
 * <ol>
 * <li>A request that no node has, since its copies were lost or found replicas behind, is repeated,
 *     up to ten times.
 * <li>Any other waits in a {@link Backlog}, from which one request in each interval asks a further
 *     node.
 * <li>Once a node has served a repeated request, the others follow.
 * <li>A node that surely has the request never gets a second copy.
 * </ol>
 */
final class Retries {
    /**
     * Enough for the default timeout. With a longer one, repeating every request of an outage would
     * take quadratic time.
     */
    private static final int ATTEMPTS_WITHOUT_TURN = 10;

    private final ClientSettings settings;
    private final ClientContext context;
    private final NodeChooser chooser;

    /** Null unless the client is open. Only then can a request wait for another one. */
    private final @Nullable ConnectionPool pool;

    /** Whether the four rules apply. */
    private final boolean sparesSilentNodes;

    private final Map<Destination, Backlog> backlogs = new LinkedHashMap<>();

    /** When each node last sent any response. This is kept from the first backlog on. */
    private final Map<NodeId, Long> heardNanos = new LinkedHashMap<>();

    /**
     * The key of a backlog. Each shard has its own nodes, and a read at a replica need not wait for
     * an election.
     */
    private record Destination(String shard, boolean leader) {}

    Retries(
            ClientSettings settings,
            ClientContext context,
            NodeChooser chooser,
            @Nullable ConnectionPool pool) {
        this.settings = settings;
        this.context = context;
        this.chooser = chooser;
        this.pool = pool;
        this.sparesSilentNodes = settings.insistence().sparesSilentNodes();
    }

    void onSent(PendingOperation current, NodeId node, long attempt) {
        Insistence insistence = settings.insistence();
        boolean repeatable =
                !insistence.patient() && (current.isRead() || insistence.repeatsChanges());
        current.sent(attempt, repeatable);
        if (sparesSilentNodes) {
            current.copySent(node, context.tcp().mark());
        }
    }

    /** Whether the node may be sent the request, since it does not surely have it. */
    boolean maySend(PendingOperation current, NodeId node) {
        Copy copy = current.copies.at(node);
        return current.isRepeatable() && (copy == null || isInDoubt(current, copy));
    }

    /**
     * Whether a copy may be lost. A copy at a router always may, since the router passes a second
     * one to another node or ignores it.
     */
    private boolean isInDoubt(PendingOperation current, Copy copy) {
        Tcp tcp = context.tcp();
        return (tcp.mayHaveLost(copy.node(), copy.mark())
                        || context.shards().routers().contains(copy.node()))
                && !tcp.isUnderWay(current.request.client(), copy.node());
    }

    /**
     * The nodes to ask now that the retry timer has fired. If there are none, this sets the timer
     * again where needed.
     */
    List<NodeId> afterTimeout(PendingOperation current, Outbox out) {
        if (!current.isRepeatable()) {
            current.retrySkipped();
            leaveBacklog(current);
            chooser.leaveSilentNode(current);
            return List.of();
        }
        if (!needsTurn(current) || chooser.hedges(current)) {
            leaveBacklog(current);
            return nextNodes(current, null);
        }
        Backlog backlog = current.backlog();
        if (backlog == null) {
            backlog = backlogOf(current);
            current.joined(backlog);
        }
        Found found = backlog.found;
        if (found != null && shouldMoveTo(current, found)) {
            return nextNodes(current, found.node());
        }
        return takesTurn(current, backlog) ? search(current, backlog, out) : List.of();
    }

    /**
     * Whether the request must wait for its turn in a backlog. A rejected transaction need not,
     * since its abort has reasons of its own.
     */
    private boolean needsTurn(PendingOperation current) {
        return !current.copies.isEmpty()
                || (sparesSilentNodes
                        && (current.wasTurnedAway()
                                || current.attempts.count() >= ATTEMPTS_WITHOUT_TURN)
                        && !(current.request.command() instanceof Command.Transaction));
    }

    /**
     * Returns whether this request may search now. Otherwise it waits in the backlog until it is
     * woken.
     */
    private boolean takesTurn(PendingOperation current, Backlog backlog) {
        boolean hadTurn = current.equals(backlog.searcher) && backlog.movesLeft == 0;
        if (backlog.searcher == null || (hadTurn && backlog.isEmpty())) {
            backlog.giveTurnTo(current);
        } else if (hadTurn) {
            passTurn(backlog);
            backlog.addBehindAll(current);
        } else if (!current.equals(backlog.searcher)) {
            backlog.add(current);
        }
        return current.equals(backlog.searcher);
    }

    private List<NodeId> search(PendingOperation current, Backlog backlog, Outbox out) {
        List<NodeId> nodes = List.of();
        if (nowNanos() >= backlog.nextMoveNanos) {
            nodes = nextNodes(current, null);
            backlog.nextMoveNanos = SimTime.plus(nowNanos(), settings.retryNanos());
            backlog.movesLeft = nodes.isEmpty() ? 0 : backlog.movesLeft - 1;
        }
        if (nodes.isEmpty()) {
            out.setTimer(ClientTimer.RETRY_DUE, backlog.nextMoveNanos - nowNanos());
        }
        return nodes;
    }

    /**
     * The nodes for the next attempt: one, or in PBFT all replicas, so that they notice a primary
     * that ignores the request.
     */
    private List<NodeId> nextNodes(PendingOperation current, @Nullable NodeId found) {
        NodeId next = chooser.afterTimeout(current, node -> maySend(current, node));
        if (next == null) {
            return List.of();
        }
        if (found != null || current.replies == null) {
            return List.of(Objects.requireNonNullElse(found, next));
        }
        return current.session.reachable().stream()
                .filter(node -> maySend(current, node))
                .toList();
    }

    /**
     * Whether a request should move to the node that has served another. It stays with a node that
     * is only slow, to avoid overloading the next.
     */
    private boolean shouldMoveTo(PendingOperation current, Found found) {
        Attempts attempts = current.attempts;
        if (found.answeredNanos() < attempts.sentNanos(attempts.count())
                || !chooser.mayAsk(current, found.node())) {
            return false;
        }
        Copy copyAtNode = current.copies.at(found.node());
        if (current.replies != null) {
            return copyAtNode == null && !drains(current.backlog());
        }
        if (copyAtNode != null) { // a later request has overtaken this one
            return attempts.sentNanos(copyAtNode.attempt()) < found.sentNanos()
                    && isInDoubt(current, copyAtNode);
        }
        return current.copies.all().stream()
                .allMatch(copy -> !wasHeardLately(copy.node()) || isInDoubt(current, copy));
    }

    /**
     * Whether the backlog shrinks without retries, as when PBFT replicas pass requests to a new
     * primary, which copies would only flood.
     */
    private boolean drains(@Nullable Backlog backlog) {
        return backlog != null && backlog.servedNanos > nowNanos() - settings.retryNanos();
    }

    private boolean wasHeardLately(NodeId node) {
        Long heard = heardNanos.get(node);
        return heard != null && nowNanos() - heard < settings.retryNanos();
    }

    void onResponse(NodeId from) {
        if (pool != null && !backlogs.isEmpty()) {
            heardNanos.put(from, nowNanos());
        }
    }

    void onServed(PendingOperation current, NodeId from, Response.Done done) {
        Backlog joined = current.backlog();
        if (joined != null && done.attempt() == 1) {
            joined.servedNanos = nowNanos();
        }
        if (pool == null || !sparesSilentNodes || done.attempt() == 1) {
            return;
        }
        Backlog backlog = backlogOf(current);
        // In PBFT all replicas answer, and their answers name the primary.
        NodeId leader = current.replies == null ? null : current.session.leader();
        NodeId node = Objects.requireNonNullElse(leader, from);
        Found found = new Found(node, current.attempts.sentNanos(done.attempt()), nowNanos());
        backlog.found = found;
        // In PBFT it takes a moment to see whether the backlog drains by itself.
        long delayNanos = leader == null ? 0 : settings.retryNanos();
        backlog.removeAll(other -> shouldMoveTo(other, found), nowNanos())
                .forEach(other -> wake(other, delayNanos));
    }

    /**
     * A waiting request whose last copy is gone is repeated in its own rhythm, so that a crash does
     * not wake all at once.
     */
    void onCopyGone(PendingOperation current) {
        Backlog backlog = current.backlog();
        if (!needsTurn(current) && backlog != null && backlog.remove(current)) {
            long sentNanos = current.attempts.sentNanos(current.attempts.count());
            wake(current, Math.floorMod(sentNanos - nowNanos(), settings.retryNanos()));
        }
    }

    /** A change that was rejected only after its retry was due needs a new timer. */
    void afterRejection(PendingOperation current, Outbox out) {
        if (current.isOwedRetry()) {
            current.retryRescheduled();
            out.setTimer(ClientTimer.RETRY_DUE, settings.retryNanos());
        }
    }

    /** The request follows a redirect, so it has a retry timer again. */
    void stopWaiting(PendingOperation current) {
        Backlog backlog = current.backlog();
        if (backlog != null) {
            backlog.remove(current);
        }
    }

    void leaveBacklog(PendingOperation current) {
        Backlog backlog = current.backlog();
        if (backlog != null && !backlog.remove(current) && current.equals(backlog.searcher)) {
            passTurn(backlog);
        }
    }

    private void passTurn(Backlog backlog) {
        PendingOperation next = backlog.passTurn();
        if (next != null) {
            wake(next, Math.max(backlog.nextMoveNanos, nowNanos()) - nowNanos());
        }
    }

    private void wake(PendingOperation waiting, long delayNanos) {
        Objects.requireNonNull(pool).retryAfter(waiting.request.client(), delayNanos);
    }

    private Backlog backlogOf(PendingOperation current) {
        String shard = context.shards().of(current.request.command().key()).name();
        return backlogs.computeIfAbsent(
                new Destination(shard, chooser.isForLeader(current)), _ -> new Backlog());
    }

    private long nowNanos() {
        return context.clock().nowNanos();
    }
}

package dev.anachron.client;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A client's operation under way. */
final class Waiting {
    final int operation;
    final Request request;
    /** The session with the nodes that can answer it. */
    final Session session;
    /** Whether it is an operation of the workload, which may continue after its end. */
    final boolean ofWorkload;

    final Attempts attempts = new Attempts();
    /** The answers so far; null if one answer is enough. */
    final @Nullable Answers answers;

    NodeId asked;

    /** The leader that its first retry made the client forget. */
    @Nullable
    NodeId doubted;

    /** The nodes that it asked before that one. */
    final List<NodeId> tried = new ArrayList<>();

    /** The number of answers from replicas that were behind. */
    long behind;

    /** The replicas that gave these answers. */
    List<NodeId> excused = List.of();

    /** Whether the script named the first node to ask. */
    boolean directed;

    /** Whether its retry timer has fired. */
    boolean retried;

    Waiting(
            int operation,
            Request request,
            Session session,
            int answersNeeded,
            NodeId asked,
            boolean ofWorkload) {
        this.answers = answersNeeded > 1 ? new Answers(answersNeeded) : null;
        this.operation = operation;
        this.request = request;
        this.session = session;
        this.asked = asked;
        this.ofWorkload = ofWorkload;
    }

    void asks(NodeId node) {
        if (!node.equals(asked) && !tried.contains(asked)) {
            tried.add(asked);
        }
        asked = node;
        session.asked(node);
    }

    boolean isRead() {
        return request.command().readsOnly();
    }

    boolean hasAsked(NodeId node) {
        return node.equals(asked) || tried.contains(node);
    }

    /** A node that is behind, or that refused the connection, was not silent. */
    void excuse(NodeId node) {
        if (!excused.contains(node)) {
            excused = Stream.concat(excused.stream(), Stream.of(node)).toList();
        }
    }

    /** The nodes that failed to serve it before this one was asked, or at all for null. A replica that is behind still works. */
    List<NodeId> failedBefore(@Nullable NodeId served) {
        List<NodeId> all = Stream.concat(tried.stream(), Stream.of(asked)).toList();
        return all
                .subList(0, served == null ? all.size() : Math.max(0, all.indexOf(served)))
                .stream()
                .filter(node -> !excused.contains(node))
                .toList();
    }

    /** If its first choice or the known leader answers late, the retries were needless, and say nothing against that node. */
    void stayWith(NodeId from, Response.Done done) {
        if ((done.attempt() == 1 || from.equals(doubted)) && session.reachable().contains(from)) {
            session.asked(from);
        }
        if (done.attempt() == 1 && session.leader() == null) {
            session.leaderIs(doubted);
        }
    }
}

package dev.anachron.explain.consensus;

import dev.anachron.base.DescriptionSearch;
import dev.anachron.base.Fingerprint;
import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.explain.ConsensusClaim.Miscounted;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads from the trace which replies a node had received when it made a decision, and which request
 * each one answered. Stories use this to find a reply that the node should not have counted: an old
 * one, a repeated one, or a refusal.
 */
final class Replies {
    private static final int REPLIES_KEPT = 1000;

    private final Trace trace;
    private final NodeId node;
    private final Deque<Reply> recent = new ArrayDeque<>();
    private final Map<Long, Sent> sends = CausalGraph.recent();

    /**
     * The node's own messages, keyed by the number of the input event with which the receiver
     * handled each.
     */
    private final Map<Integer, Sent> requests = CausalGraph.recent();

    /** By receiver and type, the node's latest message that was no repetition. */
    private final Map<List<Object>, Sent> latestRequests = new LinkedHashMap<>();

    private @Nullable Reply decidingReply;

    /** A message, and the request that it answered, if any. */
    record Reply(Delivered message, Sent sent, @Nullable Sent request) {
        NodeId from() {
            return sent.from();
        }

        String type() {
            return sent.message().type();
        }
    }

    /** Reads the trace up to the input that caused an event of this node. */
    Replies(NodeId node, TraceEvent decision, Dossier part) {
        this.trace = part.trace();
        this.node = node;
        for (TraceEvent event : trace.events()) {
            if (event.atNanos() > decision.atNanos()) {
                break;
            }
            Reply reply = take(event, part.shard().nodes());
            if (event instanceof TraceEvent.Input input && input.number() == decision.cause()) {
                decidingReply = reply;
                break;
            }
        }
    }

    private @Nullable Reply take(TraceEvent event, List<NodeId> nodes) {
        switch (event) {
            case Sent sent
            when nodes.contains(sent.from()) && nodes.contains(sent.to()) -> {
                sends.put(sent.id(), sent);
                if (sent.from().equals(node)) {
                    latestRequests.merge(
                            key(sent), sent, (old, next) -> isRepetition(old, next) ? old : next);
                }
            }
            case Delivered message -> {
                Sent sent = sends.get(message.id());
                if (sent != null && sent.from().equals(node)) {
                    requests.put(message.number(), sent);
                } else if (sent != null && sent.to().equals(node)) {
                    return remember(message, sent);
                }
            }
            case ProcessChanged change
            when change.node().equals(node) && change.change() == ProcessChanged.Change.CRASHED -> {
                latestRequests.clear();
                recent.clear();
            }
            default -> {}
        }
        return null;
    }

    private Reply remember(Delivered message, Sent sent) {
        Sent request = requests.get(sent.cause());
        // A node that joins a view change sends the same kind of message, and answers nothing.
        boolean answers = request != null
                && !request.message().type().equals(sent.message().type());
        Reply reply = new Reply(message, sent, answers ? request : null);
        recent.add(reply);
        if (recent.size() > REPLIES_KEPT) {
            recent.remove();
        }
        return reply;
    }

    private static boolean isRepetition(Sent first, Sent second) {
        return Fingerprint.of(first.message()) == Fingerprint.of(second.message());
    }

    private static List<Object> key(Sent sent) {
        return List.of(sent.to(), sent.message().type());
    }

    private long beganNanos(Sent request) {
        return latestRequests.getOrDefault(key(request), request).atNanos();
    }

    /**
     * The replies to the node's latest round of requests. If the deciding message was no reply, the
     * messages of one type that name this epoch.
     */
    List<Reply> round(String era, long epoch) {
        Sent asked = decidingReply == null ? null : decidingReply.request();
        if (asked != null) {
            String type = asked.message().type();
            return recent.stream()
                    .filter(reply -> {
                        Sent request = reply.request();
                        return request != null
                                && request.message().type().equals(type)
                                && reply.message().atNanos() >= beganNanos(request);
                    })
                    .toList();
        }
        List<Reply> named = recent.stream()
                .filter(reply ->
                        DescriptionSearch.saysNumber(reply.message().message(), era, epoch))
                .toList();
        return named.stream()
                .filter(reply -> reply.type().equals(named.getLast().type()))
                .toList();
    }

    /** Why a reply of a round must not count for a decision; empty if it may. */
    Optional<Miscounted> flaw(Reply reply, List<Reply> round, Noted decision) {
        Sent request = reply.request();
        if (request == null) {
            return Optional.empty();
        }
        Miscounted.Flaw flaw = null;
        if (isRefusal(reply.sent())) {
            flaw = Miscounted.Flaw.REFUSAL;
        } else if (request.atNanos() < beganNanos(request)) {
            flaw = Miscounted.Flaw.OLD;
        } else if (round.subList(0, round.indexOf(reply)).stream()
                .anyMatch(other -> other.from().equals(reply.from())
                        && isRepetition(other.sent(), reply.sent()))) {
            flaw = Miscounted.Flaw.REPEATED;
        }
        return Optional.ofNullable(flaw).map(found -> claim(decision, reply, found, request));
    }

    private boolean isRefusal(Sent sent) {
        return trace.reasons().stream()
                .anyMatch(reason -> reason.cause() == sent.cause()
                        && reason.kind() == Reason.Kind.REFUSES
                        && reason.party().equals(node));
    }

    /**
     * The last outdated reply: it has the type of the deciding reply, and arrived after
     * {@code sinceNanos} for a request sent before then.
     */
    Optional<Miscounted> askedBefore(long sinceNanos, Noted decision, Predicate<NodeId> senders) {
        String type = decidingReply == null ? "" : decidingReply.type();
        return recent.stream()
                .filter(reply -> reply.type().equals(type)
                        && reply.message().atNanos() >= sinceNanos
                        && senders.test(reply.from()))
                .flatMap(reply -> Stream.ofNullable(reply.request())
                        .filter(request -> request.atNanos() < sinceNanos)
                        .map(request -> claim(decision, reply, Miscounted.Flaw.OLD, request)))
                .reduce((_, later) -> later);
    }

    private static Miscounted claim(
            Noted decision, Reply reply, Miscounted.Flaw flaw, Sent request) {
        return new Miscounted(
                reply.message().atNanos(), decision, reply.message(), flaw, request.atNanos());
    }
}

package dev.anachron.explain;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.Routed;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.Reason;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows what a client asked for during a stretch of time. A path goes from a message to those that its handler sends. A
 * node that keeps somebody waiting may act later and for several at once, so from then on all of its messages are followed.
 */
final class RequestPaths {
    /** A request that is answered sooner has not waited. */
    private static final long LONG_NANOS = 100 * SimTime.MILLI;

    private final StoryBuilder story;
    private final @Nullable NodeId client;
    private final long fromNanos;
    private final long toNanos;

    final MessageEnds messages;
    final Reasons reasons = new Reasons();
    final Load load;

    /** The parties all of whose messages are followed. */
    private final Set<NodeId> waiting = new TreeSet<>();

    /** By the number of its input, a followed message that was handled. */
    private final Map<Integer, Delivered> handled = CausalGraph.recent();

    private final Deque<Reason> given;

    /** Requests that nodes have taken up and not answered. */
    private final Map<Attempt, Delivered> open = new LinkedHashMap<>();

    private final Map<NodeId, String> awaited = new TreeMap<>();
    private final List<Path.PutOff> putOff = new ArrayList<>();

    /** The serial numbers of the client's latest request, and of those that it gave up. */
    private long serial;

    private final Set<Long> givenUp = new TreeSet<>();

    private long askedNanos;
    private long silentSinceNanos;
    private long silentNanos;

    private record Attempt(NodeId node, long serial, long attempt) {}

    /**
     * Reads the trace.
     *
     * @param client null to follow only the nodes that ask for votes
     */
    RequestPaths(StoryBuilder story, @Nullable NodeId client, long fromNanos, long toNanos) {
        this.story = story;
        this.client = client;
        this.fromNanos = fromNanos;
        this.toNanos = toNanos;
        this.askedNanos = fromNanos;
        this.messages = new MessageEnds(story, toNanos);
        this.load = new Load(story.timeline(), fromNanos, toNanos);
        this.given = new ArrayDeque<>(Reasons.between(
                story.trace(), fromNanos, toNanos - (toNanos - fromNanos) / OutageStory.FEW));
        if (client != null) {
            waiting.add(client);
        }
        for (TraceEvent event : story.trace().events()) {
            if (messages.isOver(event) && load.isOver(event)) {
                break;
            }
            load.take(event);
            take(event);
        }
        explainUpTo(SimTime.NEVER);
        asked(toNanos);
    }

    private void asked(long atNanos) {
        if (atNanos - askedNanos > silentNanos) {
            silentSinceNanos = askedNanos;
            silentNanos = atNanos - askedNanos;
        }
        askedNanos = atNanos;
    }

    /** The longest time in which the client sent nothing, if that is most of all. */
    Optional<Path.Silent> silence() {
        if (client == null || 2 * silentNanos <= toNanos - fromNanos) {
            return Optional.empty();
        }
        long untilNanos = silentSinceNanos + silentNanos;
        long pausedNanos = story.timeline().stoppedNanos(client, silentSinceNanos, untilNanos);
        return Optional.of(new Path.Silent(
                silentSinceNanos, untilNanos, client, 2 * pausedNanos > silentNanos));
    }

    private void take(TraceEvent event) {
        explainUpTo(event.atNanos() - 1);
        Sent taken = messages.take(event);
        if (taken != null) {
            handle((Delivered) event);
            if (taken.to().equals(client)
                    && response(taken) instanceof Response.Done done
                    && givenUp.contains(done.serial())) {
                messages.count(taken, Path.End.GIVEN_UP, TraceEvent.NO_FAULT, event.atNanos());
            }
        } else if (event.atNanos() < fromNanos || event.atNanos() > toNanos) {
            return;
        } else if (event instanceof Sent sent && isFollowed(sent)) {
            messages.follow(sent);
            answer(sent);
            if (sent.from().equals(client)) {
                asked(sent.atNanos());
                serial = sent.message() instanceof Request request ? request.serial() : serial;
            }
        } else if (event instanceof Completed end
                && end.client().equals(client)
                && !end.outcome().equals(Outcome.OK.text())) {
            givenUp.add(serial);
        } else if (event instanceof Noted noted
                && noted.fact() instanceof Fact.Role role
                && role.stands()) {
            waiting.add(noted.node());
        }
    }

    private boolean isFollowed(Sent sent) {
        Delivered cause = handled.get(sent.cause());
        boolean toOtherClient =
                (sent.message() instanceof Response || sent.message() instanceof Routed)
                        && response(sent) == null;
        return !toOtherClient
                && (waiting.contains(sent.from())
                        || (cause != null && cause.to().equals(sent.from())));
    }

    private void handle(Delivered delivered) {
        handled.put(delivered.number(), delivered);
        load.reached(delivered.to());
        if (delivered.message() instanceof Request request && request.client().equals(client)) {
            waiting.add(delivered.to());
            if (delivered.from().equals(client)
                    || !open.containsKey(
                            new Attempt(delivered.from(), request.serial(), request.attempt()))) {
                open.put(
                        new Attempt(delivered.to(), request.serial(), request.attempt()),
                        delivered);
            }
        }
    }

    /** The answer to the client in a message, also on its way through a router; null if there is none. */
    private @Nullable Response response(Sent sent) {
        if (sent.message() instanceof Routed routed) {
            return routed.beyond().equals(client) || sent.to().equals(client)
                    ? routed.response()
                    : null;
        }
        return sent.message() instanceof Response response && sent.to().equals(client)
                ? response
                : null;
    }

    private void answer(Sent sent) {
        Response response = response(sent);
        if (response == null || client == null) {
            return;
        }
        if (response instanceof Response.Done) {
            open.entrySet()
                    .removeIf(request -> request.getKey().serial == response.serial()
                            && request.getKey().attempt == response.attempt()
                            && sent.atNanos() - request.getValue().atNanos() < LONG_NANOS);
            return;
        }
        open.remove(new Attempt(sent.from(), response.serial(), response.attempt()));
        if (open.keySet().stream().noneMatch(attempt -> attempt.node.equals(sent.from()))) {
            waiting.remove(sent.from());
        }
        putOff.add(new Path.PutOff(Tally.once(sent.atNanos(), sent.from(), client), response));
    }

    /** What equal answers to different requests have in common. */
    private static List<Object> gist(Response response) {
        if (response instanceof Response.Redirect redirect) {
            return List.of(response.type(), Optional.ofNullable(redirect.leader()));
        }
        Described why = response instanceof Response.Busy busy
                ? busy.why()
                : response instanceof Response.Refused refused ? refused.why() : null;
        return List.of(response.type(), why == null ? "" : why.text());
    }

    /** Takes the reasons up to a moment that concern a followed message, or a party that waits. */
    private void explainUpTo(long nanos) {
        while (!given.isEmpty() && given.element().atNanos() <= nanos) {
            Reason reason = given.remove();
            Delivered cause = handled.get(reason.cause());
            boolean own = reason.party().equals(reason.node());
            boolean waits = reason.kind() == Reason.Kind.WAITS;
            boolean ofClient = reason.party().equals(client);
            boolean inShard = story.part.shard().nodes().contains(reason.node());
            if (waits
                    && ofClient
                    && open.keySet().stream()
                            .anyMatch(attempt -> attempt.node.equals(reason.node()))) {
                awaited.put(reason.node(), reason.why());
            } else if (ofClient
                    || (own && inShard)
                    || (cause != null
                            && cause.from().equals(reason.party())
                            && !(cause.message() instanceof Request))) {
                reasons.add(reason, cause == null || own ? "" : cause.message().type());
                if (waits) {
                    waiting.add(reason.node());
                }
            }
        }
    }

    /** The requests that nodes kept, and the answers with which they put the client off. */
    Stream<Path.Repeated> requests() {
        List<Path.Unanswered> kept = open.values().stream()
                .map(request -> new Path.Unanswered(
                        Tally.once(request.atNanos(), request.to(), Objects.requireNonNull(client)),
                        awaited.getOrDefault(request.to(), "")))
                .toList();
        return Stream.concat(
                Tally.sum(
                        kept,
                        Path.Unanswered::what,
                        (one, other) ->
                                new Path.Unanswered(one.tally().plus(other.tally()), one.what()))
                        .stream(),
                Tally.sum(
                        putOff,
                        one -> gist(one.answer()),
                        (one, other) ->
                                new Path.PutOff(one.tally().plus(other.tally()), one.answer()))
                        .stream());
    }
}

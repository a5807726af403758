package dev.anachron.explain.outage;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Described;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Path;
import dev.anachron.explain.Tally;
import dev.anachron.explain.evidence.Reasons;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.Response;
import dev.anachron.spi.RoleKind;
import dev.anachron.spi.Routed;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.Reason;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Follows the requests of a client during an outage: which nodes kept them, for what, and which put the client off. */
final class RequestPaths {

    private final NodeId client;
    final Interval outage;

    final WaitTimes waits;

    private final Deque<Reason> given;

    /** By the number of its input, a message that was handled. */
    private final Map<Integer, Delivered> handled = CausalGraph.recent();

    private final List<Path.Refused> refusals = new ArrayList<>();
    private final List<Path.PutOff> putOff = new ArrayList<>();
    private final List<Sent> asked = new ArrayList<>();

    /** The requests that nodes took up, and when they were answered. */
    private final Map<Attempt, Delivered> taken = new LinkedHashMap<>();

    private final Map<Attempt, Long> answeredNanos = new LinkedHashMap<>();

    /** The serial numbers of the client's latest request, and of those that it gave up. */
    private long serial;

    private final Map<Long, Long> givenUpNanos = new TreeMap<>();
    private final Map<Long, Long> firstSentNanos = new TreeMap<>();

    private record Attempt(long serial, long attempt) {}

    RequestPaths(Trace trace, NodeId client, Interval outage) {
        this.client = client;
        this.outage = outage;
        this.waits = new WaitTimes(trace.journal(), client);
        this.given = new ArrayDeque<>(Reasons.between(trace, outage.fromNanos(), outage.toNanos()));
    }

    /** Takes the next event of the trace. */
    void take(TraceEvent event) {
        long atNanos = event.atNanos();
        if (atNanos < outage.fromNanos() || atNanos > outage.toNanos()) {
            return;
        }
        explainUpTo(atNanos - 1);
        if (event instanceof Delivered message) {
            handled.put(message.number(), message);
            if (message.message() instanceof Request request && message.from().equals(client)) {
                taken.putIfAbsent(new Attempt(request.serial(), request.attempt()), message);
            }
        } else if (event instanceof Sent sent) {
            send(sent);
        } else if (event instanceof Completed end && end.client().equals(client)) {
            waits.end(atNanos, one -> one.party().equals(client) && !one.node().equals(client));
            if (!end.outcome().equals(Outcome.OK.text())) {
                givenUpNanos.putIfAbsent(serial, atNanos);
            }
        } else if (event instanceof Noted noted && noted.fact() instanceof Fact.Role role) {
            boolean leavesClients = role.stands() && role.kind() != RoleKind.PROPOSER;
            waits.end(
                    atNanos,
                    one -> noted.node().equals(leavesClients ? one.node() : one.party())
                            && one.cause() != noted.cause());
        } else if (event instanceof ProcessChanged changed
                && changed.change() == ProcessChanged.Change.CRASHED) {
            waits.end(atNanos, one -> one.node().equals(changed.node()));
        }
    }

    /** The trace is over. */
    void end() {
        explainUpTo(SimTime.NEVER);
        waits.end(outage.toNanos(), one -> true);
    }

    private void send(Sent sent) {
        Response response = response(sent);
        if (sent.from().equals(client)) {
            asked.add(sent);
            serial = sent.message() instanceof Request request ? request.serial() : serial;
            firstSentNanos.putIfAbsent(serial, sent.atNanos());
        } else if (response != null) {
            boolean done = response instanceof Response.Done;
            answeredNanos.putIfAbsent(
                    new Attempt(response.serial(), response.attempt()), sent.atNanos());
            if (response.serial() >= serial) {
                waits.end(
                        sent.atNanos(),
                        one -> one.party().equals(client)
                                && !one.node().equals(client)
                                && (done || one.node().equals(sent.from())));
            }
            if (!done) {
                putOff.add(
                        new Path.PutOff(Tally.once(sent.atNanos(), sent.from(), client), response));
            }
        }
    }

    /** Whether a message answers an operation that the client began and gave up between two moments. */
    boolean isTooLate(Sent sent, long sinceNanos, long atNanos) {
        return sent.to().equals(client)
                && response(sent) instanceof Response.Done done
                && firstSentNanos.getOrDefault(done.serial(), 0L) >= sinceNanos
                && givenUpNanos.getOrDefault(done.serial(), SimTime.NEVER) <= atNanos;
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

    private void explainUpTo(long nanos) {
        while (!given.isEmpty() && given.element().atNanos() <= nanos) {
            Reason reason = given.remove();
            boolean own = reason.party().equals(reason.node());
            if (reason.kind() == Reason.Kind.REFUSES) {
                Delivered cause = handled.get(reason.cause());
                boolean ofSender = !own
                        && cause != null
                        && cause.from().equals(reason.party())
                        && !reason.party().equals(client);
                refusals.add((Path.Refused) Reasons.claim(
                        reason, cause != null && ofSender ? cause.message().type() : ""));
            } else if (own || reason.party().equals(client)) {
                waits.begin(reason);
            }
        }
    }

    private static boolean isIn(Interval time, long nanos) {
        return nanos >= time.fromNanos() && nanos < time.toNanos();
    }

    /** The refusals of these parties by others, the most frequent first. */
    List<Path.Refused> refusals(Interval time, Collection<NodeId> parties) {
        return Reasons.sum(refusals.stream()
                .filter(one -> isIn(time, one.atNanos())
                        && parties.containsAll(one.to())
                        && !one.by().equals(one.to()))
                .toList());
    }

    /** The nodes to which the client sent something. */
    List<NodeId> asked(Interval time) {
        return asked.stream()
                .filter(one -> one.atNanos() < time.toNanos())
                .map(Sent::to)
                .distinct()
                .toList();
    }

    /** What the client sent in this time, and last before it. */
    List<Sent> sent(Interval time) {
        int next = BinarySearch.firstIndex(asked, one -> one.atNanos() > time.fromNanos());
        long sinceNanos = next == 0 ? time.fromNanos() : asked.get(next - 1).atNanos();
        return asked.subList(
                BinarySearch.firstIndex(asked, one -> one.atNanos() >= sinceNanos),
                BinarySearch.firstIndex(asked, one -> one.atNanos() >= time.toNanos()));
    }

    boolean gaveUpAt(long nanos) {
        return givenUpNanos.containsValue(nanos);
    }

    /** The requests that these nodes kept for half of this time. */
    Optional<Path.Unanswered> kept(Interval time, Predicate<Delivered> wanted) {
        return taken.entrySet().stream()
                .filter(one -> 2
                                * time.overlapNanos(
                                        one.getValue().atNanos(),
                                        answeredNanos.getOrDefault(one.getKey(), SimTime.NEVER))
                        > time.nanos())
                .map(Map.Entry::getValue)
                .filter(wanted)
                .map(request -> Tally.once(request.atNanos(), request.to(), client))
                .reduce(Tally::plus)
                .map(Path.Unanswered::new);
    }

    /** The answers with which nodes put the client off, the most frequent first. */
    List<Path.PutOff> putOff(Interval time) {
        return Tally.sum(
                putOff.stream().filter(one -> isIn(time, one.atNanos())).toList(),
                one -> gist(one.answer()),
                (one, other) -> new Path.PutOff(one.tally().plus(other.tally()), one.answer()));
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
}

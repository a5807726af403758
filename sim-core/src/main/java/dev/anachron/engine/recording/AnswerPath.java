package dev.anachron.engine.recording;

import dev.anachron.base.SimTime;
import dev.anachron.network.Hop;
import dev.anachron.network.Hop.RoundTrip;
import dev.anachron.spi.Response;
import dev.anachron.spi.internal.ForwardedRequest;
import dev.anachron.spi.internal.OperationStep;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Computes the time that an answer normally needs, for {@link AllowanceMeter}, by adding up the
 * hops (runs of handlers, with their messages) from the call to the answer. Each link counts once
 * per type of message, so retries, duels and catching up add nothing. Neither do pauses, the waits
 * of timers or the extra time of faults, which no hop includes.
 */
@SuppressWarnings("ReferenceEquality") // a hop is one event
final class AnswerPath {
    /**
     * If its path explains all but this much of an answer's time, searching further is not worth
     * its cost.
     */
    private static final long NEGLIGIBLE_NANOS = SimTime.millis(10);

    private static final int HEARD_KEPT = 32;

    private final int nodes;
    private final List<Hop> counted = new ArrayList<>();

    /** While the request's own way is added up, the hops of the path that it has joined. */
    private final List<Hop> joinedPath = new ArrayList<>();

    /**
     * For a forwarded request, the hop that told the follower its outcome. It is no repetition of
     * the round before it.
     */
    private @Nullable Hop outcomeHop;

    /** For each node that has got a forwarded request, the latest other messages of nodes. */
    private final Map<Integer, Deque<Hop>> heardByLeaders = new LinkedHashMap<>();

    AnswerPath(int nodes) {
        this.nodes = nodes;
    }

    /** A node handles the message of another node. */
    void heard(Hop hop) {
        if (hop.message instanceof ForwardedRequest) {
            heardByLeaders.computeIfAbsent(hop.to, node -> new ArrayDeque<>());
            return;
        }
        Deque<Hop> latest = heardByLeaders.isEmpty() ? null : heardByLeaders.get(hop.to);
        if (latest != null) {
            latest.addLast(hop);
            if (latest.size() > HEARD_KEPT) {
                latest.removeFirst();
            }
        }
    }

    long normalNanos(int operation, long calledNanos, Hop answer, Hop latestArrival) {
        counted.clear();
        outcomeHop = latestArrival.isForwarded() ? answer.cause() : null;
        long nanos = sum(answer, null, calledNanos, answer.handledNanos);
        if (answer.to >= nodes && answer.handledNanos - calledNanos - nanos < NEGLIGIBLE_NANOS) {
            return nanos;
        }
        // A timer or another request's batch may have brought the answer. The request has then
        // joined that path at some node.
        boolean isOwnPath = answer.operation == operation;
        if (isOwnPath && !hasTimerOfNode(answer)) {
            return nanos;
        }
        long sinceNanos = isOwnPath ? start(answer).handledNanos : calledNanos;
        for (Hop arrival = latestArrival;
                arrival != null && arrival.handledNanos >= sinceNanos;
                arrival = arrival.earlier()) {
            Hop next = nextAtSameNode(answer, arrival);
            if (next != null && (!isOwnPath || next.isTimer()) && !isSpare(arrival, answer)) {
                nanos = Math.max(nanos, joinedNanos(calledNanos, answer, arrival, next));
            }
        }
        return nanos;
    }

    private static Hop start(Hop last) {
        Hop first = last;
        for (Hop hop = last; hop != null; hop = hop.cause()) {
            first = hop;
        }
        return first;
    }

    private boolean hasTimerOfNode(Hop answer) {
        for (Hop hop = answer; hop != null; hop = hop.cause()) {
            if (hop.isTimer() && hop.to < nodes) {
                return true;
            }
        }
        return false;
    }

    /** The first hop of the answer's path that ran on the node of an arrival after it. */
    private static @Nullable Hop nextAtSameNode(Hop answer, Hop arrival) {
        Hop next = null;
        for (Hop hop = answer; hop != null && isAfter(hop, arrival); hop = hop.cause()) {
            next = hop.to == arrival.to ? hop : next;
        }
        return next;
    }

    private static boolean isAfter(Hop hop, Hop arrival) {
        return hop != arrival && hop.handledNanos >= arrival.handledNanos;
    }

    /**
     * Whether a later reply of the same type brought the answer, so that this one was not enough.
     */
    private static boolean isSpare(Hop spare, Hop answer) {
        for (Hop hop = answer; hop != null && isAfter(hop, spare); hop = hop.cause()) {
            boolean ofAnother =
                    hop.message instanceof OperationStep && hop.operation != spare.operation;
            if (hop.to == spare.to && hop.hasTypeOf(spare) && !ofAnother) {
                return reachedNodeBefore(spare);
            }
        }
        return false;
    }

    /**
     * Whether the operation reached this node before. An often aborted transaction has hundreds of
     * arrivals.
     */
    private static boolean reachedNodeBefore(Hop arrival) {
        for (Hop before = arrival.earlier(); before != null; before = before.earlier()) {
            if (before.to == arrival.to) {
                return true;
            }
        }
        return false;
    }

    /**
     * The request's own way to a node, its wait there, and the answer's path from the next hop on
     * that node.
     */
    private long joinedNanos(long calledNanos, Hop answer, Hop arrival, Hop next) {
        long sinceNanos = arrival.handledNanos;
        counted.clear();
        long after = sum(answer, next, sinceNanos, answer.handledNanos);
        joinedPath.addAll(counted);
        long before = sum(arrival, null, calledNanos, sinceNanos);
        joinedPath.clear();
        long waiting = Math.min(arrival.workNanos(), next.handledNanos - sinceNanos);
        // The node may have waited for a round that was under way, which is no repetition of the
        // request's own. And a timer that answers may have looked for the end of a round.
        RoundTrip trip =
                next == answer.cause() && next.isTimer() ? next.followed() : roundTrip(next);
        if (trip != null) {
            waiting = Math.max(waiting, partAfter(sinceNanos, trip.leftNanos(), trip.nanos()));
        }
        // The outcome may have left with the batch of a later request, whose path lacks the round
        // that decided it.
        if (outcomeHop != null && outcomeHop.from == next.to) {
            long round = longestRoundNanos(next.to, sinceNanos);
            waiting = Math.max(waiting, Math.min(round, next.handledNanos - sinceNanos));
        }
        return SimTime.plus(SimTime.plus(before, waiting), after);
    }

    private long longestRoundNanos(int leader, long sinceNanos) {
        long longest = 0;
        for (Hop reply : heardByLeaders.getOrDefault(leader, new ArrayDeque<>(0))) {
            RoundTrip round = reply.handledNanos > sinceNanos ? roundTrip(reply) : null;
            longest = Math.max(longest, round == null ? 0 : round.nanos());
        }
        return longest;
    }

    /**
     * The messages that lead from an earlier handler of its node to this hop; null if there are
     * none.
     */
    @Nullable
    RoundTrip roundTrip(Hop last) {
        for (Hop hop = last; hop != null && hop.message != null; hop = hop.cause()) {
            if (hop.from == last.to) {
                counted.clear();
                return new RoundTrip(
                        hop.sentNanos, sum(last, null, hop.sentNanos, last.handledNanos));
            }
        }
        return null;
    }

    /**
     * The normal time of a path within a period, counted backwards.
     *
     * @param first the hop with whose handler the path begins; null for the whole path
     */
    private long sum(Hop last, @Nullable Hop first, long fromNanos, long untilNanos) {
        long nanos = 0;
        long leftNanos = untilNanos;
        for (Hop hop = last; hop != null && leftNanos >= fromNanos; hop = hop.cause()) {
            // A message may leave before its sender's flush has ended.
            long workNanos = Math.min(hop.workNanos(), leftNanos - hop.handledNanos);
            long work = partAfter(fromNanos, hop.handledNanos, workNanos);
            if (hop == first) {
                return SimTime.plus(nanos, work);
            }
            if (hop == outcomeHop || countIfNew(hop)) {
                long way = partAfter(fromNanos, hop.sentNanos, hop.wayNanos);
                nanos = SimTime.plus(nanos, SimTime.plus(way, work));
            }
            leftNanos = hop.sentNanos;
        }
        return nanos;
    }

    private boolean countIfNew(Hop hop) {
        if (hop.message instanceof Response.Done && hop.to >= nodes) {
            counted.clear(); // an operation may take several requests, one after the other
        }
        for (int i = 0; i < counted.size(); i++) {
            if (hop.repeats(counted.get(i))) {
                return false;
            }
        }
        for (int i = 0; i < joinedPath.size(); i++) {
            Hop again = joinedPath.get(i);
            if ((hop.from == again.from || hop.to == again.to) && hop.hasTypeOf(again)) {
                return false; // the round was repeated with another node
            }
        }
        return counted.add(hop);
    }

    private static long partAfter(long fromNanos, long beginNanos, long nanos) {
        return Math.max(0, nanos - Math.max(0, fromNanos - beginNanos));
    }
}

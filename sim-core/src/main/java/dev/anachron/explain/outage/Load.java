package dev.anachron.explain.outage;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Path;
import dev.anachron.spi.Request;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.Saved;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The rules for overload and slow work, which causes alone cannot explain: nothing is lost or refused there, it only
 * comes too late.
 *
 * <table>
 *   <caption>Rules</caption>
 *   <tr><th>claim</th><th>when</th></tr>
 *   <tr><td>slow work</td><td>handlers of 20 ms or more filled a quarter of the time</td></tr>
 *   <tr><td>queue</td><td>messages waited for 100 ms, and much longer than any one handler took</td></tr>
 *   <tr><td>more messages</td><td>that node got half as many again of one type as in the same time before</td></tr>
 * </table>
 */
final class Load {
    private static final long LONG_NANOS = 100 * SimTime.MILLI;

    /** In a shorter time chance decides how many messages are sent. */
    private static final long COMPARABLE_NANOS = 500 * SimTime.MILLI;

    private static final long SLOW_NANOS = 20 * SimTime.MILLI;
    private static final double MUCH_MORE = 1.5;
    private static final int SLOW_NODES_AT_MOST = 5;

    private final ClusterTimeline timeline;
    private final long fromNanos;
    private final long toNanos;
    private final long comparedNanos;
    private final SortedMap<NodeId, Node> nodes = new TreeMap<>();
    private final Map<NodeId, Request> latest = new TreeMap<>();

    private static final class Node {

        /** Inputs whose effects have not been seen yet. One that is urgent may come between. */
        final Deque<Input> working = new ArrayDeque<>();

        final List<Path.SlowWork> slow = new ArrayList<>();
        long queueUntilNanos;
        long queueSinceNanos = SimTime.NEVER;
        long longestWaitNanos;
        long taken;
        long outdated;
        final SortedMap<String, Long> before = new TreeMap<>();
        final SortedMap<String, Long> during = new TreeMap<>();
    }

    Load(ClusterTimeline timeline, long fromNanos, long toNanos) {
        this.timeline = timeline;
        this.fromNanos = fromNanos;
        this.toNanos = toNanos;
        this.comparedNanos = Math.min(fromNanos, toNanos - fromNanos);
    }

    private Node node(NodeId id) {
        return nodes.computeIfAbsent(id, unused -> new Node());
    }

    /** Work that began in time may end later, but not much later. */
    boolean isOver(TraceEvent next) {
        return next.atNanos() - toNanos > toNanos - fromNanos;
    }

    void take(TraceEvent event) {
        if (event instanceof Input input && input.atNanos() <= toNanos) {
            Deque<Input> working = node(input.process()).working;
            if (!(input instanceof Delivered message
                    ? message.message().isUrgent()
                    : ((TimerFired) input).timer().isPunctual())) {
                working.clear();
            }
            if (working.isEmpty()) {
                working.add(input);
            }
            if (input instanceof Delivered delivered && delivered.atNanos() >= fromNanos) {
                take(delivered, node(delivered.to()));
            }
        } else if (event instanceof Saved saved) {
            done(saved.node(), saved, true);
        } else if (event instanceof Sent sent) {
            done(sent.from(), sent, false);
            take(sent);
        }
    }

    private void done(NodeId id, TraceEvent effect, boolean wrote) {
        Node node = node(id);
        Input input = node.working.peek();
        if (input == null || input.number() != effect.cause()) {
            return;
        }
        node.working.clear();
        long tookNanos = effect.atNanos() - input.atNanos();

        if (effect.atNanos() > fromNanos
                && tookNanos >= threshold(SLOW_NANOS)
                && timeline.stoppedNanos(id, input.atNanos(), effect.atNanos()) == 0) {
            node.slow.add(new Path.SlowWork(input.atNanos(), effect.atNanos(), id, wrote));
        }
    }

    private void take(Sent sent) {
        if (sent.message() instanceof Request request && request.client().equals(sent.from())) {
            latest.put(sent.from(), request);
        }
        long afterNanos = sent.atNanos() - fromNanos;
        if (afterNanos >= -comparedNanos && afterNanos < comparedNanos) {
            Node node = node(sent.to());
            (afterNanos < 0 ? node.before : node.during)
                    .merge(sent.message().type(), 1L, Long::sum);
        }
    }

    private void take(Delivered delivered, Node node) {
        long waitedNanos = delivered.atNanos() - delivered.arrivedNanos();
        if (waitedNanos >= threshold(LONG_NANOS)
                && timeline.stoppedNanos(
                                delivered.to(), delivered.arrivedNanos(), delivered.atNanos())
                        == 0) {
            node.queueSinceNanos = Math.min(node.queueSinceNanos, delivered.arrivedNanos());
            node.queueUntilNanos = delivered.atNanos();
            node.longestWaitNanos = Math.max(node.longestWaitNanos, waitedNanos);
        }
        if (delivered.message() instanceof Request request) {
            Request last = latest.getOrDefault(request.client(), request);
            node.taken++;
            node.outdated += last.serial() > request.serial()
                            || (last.serial() == request.serial()
                                    && last.attempt() > request.attempt())
                    ? 1
                    : 0;
        }
    }

    private Optional<Path> more(NodeId id, Node node) {
        return node.during.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(most -> new Path.More(
                        fromNanos,
                        fromNanos + comparedNanos,
                        id,
                        most.getKey(),
                        most.getValue(),
                        node.before.getOrDefault(most.getKey(), 0L)))
                .filter(more -> comparedNanos >= COMPARABLE_NANOS
                        && more.count() > MUCH_MORE * more.before())
                .map(more -> more);
    }

    /** In a short wait, shorter times count. */
    private long threshold(long usualNanos) {
        return Math.max(SimTime.MILLI, Math.min(usualNanos, (toNanos - fromNanos) / 4));
    }

    private long slowNanos(NodeId id, Interval time) {
        return node(id).slow.stream()
                .mapToLong(work -> time.overlapNanos(work.atNanos(), work.untilNanos()))
                .sum();
    }

    /** Whether a node spent most of this time on slow work of its own. */
    boolean isStuck(NodeId id, Interval time) {
        return 2 * slowNanos(id, time) > time.nanos();
    }

    /** The slow work of these nodes in a part of the time, or else the longest queue. */
    List<Path> claims(Interval time, List<NodeId> ids) {
        List<Path> claims = ids.stream()
                .filter(id -> 4 * slowNanos(id, time) > time.nanos())
                .sorted(Comparator.comparingLong(id -> -slowNanos(id, time)))
                .limit(SLOW_NODES_AT_MOST)
                .map(id -> Collections.max(
                        node(id).slow,
                        Comparator.comparingLong(
                                work -> time.overlapNanos(work.atNanos(), work.untilNanos()))))
                .collect(Collectors.toCollection(ArrayList::new));
        ids.stream()
                .filter(id -> hasQueue(node(id), time))
                .max(Comparator.comparingLong(id -> node(id).longestWaitNanos))
                .ifPresent(id -> {
                    Node node = node(id);
                    claims.add(new Path.Queue(
                            fromNanos,
                            toNanos,
                            id,
                            node.longestWaitNanos,
                            node.taken,
                            node.outdated));
                    more(id, node).ifPresent(claims::add);
                });
        return claims;
    }

    /** Messages that wait behind a few slow handlers are no overload. */
    private static boolean hasQueue(Node node, Interval time) {
        return node.longestWaitNanos > 0
                && 3 * time.overlapNanos(node.queueSinceNanos, node.queueUntilNanos) > time.nanos()
                && node.slow.stream()
                        .allMatch(work -> work.nanos() < LONG_NANOS
                                && 3 * work.nanos() < node.longestWaitNanos);
    }
}

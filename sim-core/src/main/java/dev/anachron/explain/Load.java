package dev.anachron.explain;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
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
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rules for overload and slow work, which causes alone cannot explain: nothing is lost or refused there, it only
 * comes too late.
 *
 * <table>
 *   <caption>Rules</caption>
 *   <tr><th>claim</th><th>when</th></tr>
 *   <tr><td>slow work</td><td>one handler of a node that was not paused took 100 ms</td></tr>
 *   <tr><td>queue</td><td>a message waited for 100 ms at a node that was not paused</td></tr>
 *   <tr><td>more messages</td><td>that node got half as many again of one type as in the same time before</td></tr>
 * </table>
 */
final class Load {
    private static final long LONG_NANOS = 100 * SimTime.MILLI;

    /** In a shorter time chance decides how many messages are sent. */
    private static final long COMPARABLE_NANOS = 500 * SimTime.MILLI;

    private static final double MUCH_MORE = 1.5;
    private static final int SLOW_NODES_AT_MOST = 2;

    private final ClusterTimeline timeline;
    private final long fromNanos;
    private final long toNanos;
    private final long comparedNanos;
    private final SortedMap<NodeId, Node> nodes = new TreeMap<>();
    private final Map<NodeId, Request> latest = new TreeMap<>();

    private static final class Node {
        /** Whether a path came to it. */
        boolean reached;

        /** Inputs whose effects have not been seen yet. One that is urgent may come between. */
        final Deque<Input> working = new ArrayDeque<>();

        Path.@Nullable SlowWork slowest;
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

    void reached(NodeId id) {
        node(id).reached = true;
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
        long longestNanos = node.slowest == null
                ? LONG_NANOS - 1
                : node.slowest.untilNanos() - node.slowest.atNanos();
        if (effect.atNanos() > fromNanos
                && tookNanos > longestNanos
                && timeline.stoppedNanos(id, input.atNanos(), effect.atNanos()) == 0) {
            node.slowest = new Path.SlowWork(input.atNanos(), effect.atNanos(), id, wrote);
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
        if (waitedNanos >= LONG_NANOS
                && waitedNanos > node.longestWaitNanos
                && timeline.stoppedNanos(
                                delivered.to(), delivered.arrivedNanos(), delivered.atNanos())
                        == 0) {
            node.queueSinceNanos = Math.min(node.queueSinceNanos, delivered.arrivedNanos());
            node.longestWaitNanos = waitedNanos;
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

    /** The claims about the nodes to which paths came, those that explain most first. */
    List<Path> claims() {
        nodes.values().removeIf(node -> !node.reached);
        List<Path> claims = nodes.values().stream()
                .map(node -> node.slowest)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparingLong(work -> work.atNanos() - work.untilNanos()))
                .limit(SLOW_NODES_AT_MOST)
                .collect(Collectors.toCollection(ArrayList::new));
        nodes.entrySet().stream()
                .filter(one -> one.getValue().longestWaitNanos > 0)
                .max(Comparator.comparingLong(one -> one.getValue().longestWaitNanos))
                .ifPresent(busiest -> {
                    Node node = busiest.getValue();
                    more(busiest.getKey(), node).ifPresent(claims::add);
                    claims.add(new Path.Queue(
                            Math.max(fromNanos, node.queueSinceNanos),
                            toNanos,
                            busiest.getKey(),
                            node.longestWaitNanos,
                            node.taken,
                            node.outdated));
                });
        return claims;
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
}

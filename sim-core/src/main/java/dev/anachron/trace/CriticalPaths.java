package dev.anachron.trace;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.spi.Request;
import dev.anachron.spi.Timer;
import dev.anachron.trace.CausalGraph.Link;
import dev.anachron.trace.TraceEvent.Completed;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Input;
import dev.anachron.trace.TraceEvent.Saved;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells where the time of an operation went (network, queue, disk and so on), by walking back from
 * its end along the causes in the trace. The parts add up exactly, for any protocol.
 */
public final class CriticalPaths {
    /** The flushes remembered per node; older ones count as work or as an ordinary queue. */
    private static final int FLUSHES_AT_MOST = 100_000;

    /** What the time went to. */
    public enum Kind {
        NETWORK,
        /** An input waited while its node worked on others. */
        QUEUE,
        /** An input waited while its node wrote for others. */
        DISK_QUEUE,
        WORK,
        DISK,
        PAUSE,
        TIMER,
        /** The path leads back to the start of a node, or further than is remembered. */
        OTHER
    }

    /**
     * All the time of one kind at one place.
     *
     * @param parties a node or client, or the two ends of a link
     * @param names those of the messages or timers
     */
    public record Part(Kind kind, List<NodeId> parties, List<String> names, long nanos) {}

    /** @param totalNanos the duration of this flush and all earlier ones of its node */
    private record Flush(long nanos, long totalNanos) {}

    private static final class Handler {
        /** When the handler was done; {@link SimTime#NEVER} until it has had an effect. */
        long doneNanos = SimTime.NEVER;
    }

    private final ClusterTimeline timeline;
    private final CausalGraph graph = new CausalGraph();

    /** By the number of its input. */
    private final RecentValues<Handler> handlers = new RecentValues<>(CausalGraph.REMEMBERED);

    /** Each node's flushes, by the time at which they ended. */
    private final Map<NodeId, NavigableMap<Long, Flush>> flushes = new LinkedHashMap<>();

    /** By client and node, the first delivery of the client's latest request. */
    private final Map<List<NodeId>, Delivered> requests = CausalGraph.recent();

    private Interval latestFlush = new Interval(0, 0);

    public CriticalPaths(ClusterTimeline timeline) {
        this.timeline = timeline;
    }

    /**
     * Reads a trace once, and passes on the parts of each of these operations, which are given by
     * number and invocation.
     */
    public static void of(
            Trace trace,
            ClusterTimeline timeline,
            Map<Integer, Long> invokedNanos,
            BiConsumer<Integer, List<Part>> found) {
        CriticalPaths paths = new CriticalPaths(timeline);
        int remaining = invokedNanos.size();
        for (Iterator<TraceEvent> events = trace.events().iterator();
                remaining > 0 && events.hasNext(); ) {
            TraceEvent event = events.next();
            paths.take(event);
            if (event instanceof Completed end && invokedNanos.containsKey(end.operation())) {
                found.accept(
                        end.operation(),
                        paths.before(end, invokedNanos.getOrDefault(end.operation(), 0L)));
                remaining--;
            }
        }
    }

    /** Takes the next event of the trace. */
    public void take(TraceEvent event) {
        graph.add(event);

        if (event instanceof Saved saved && saved.flushNanos() > 0) {
            latestFlush = new Interval(saved.atNanos() - saved.flushNanos(), saved.atNanos());
            NavigableMap<Long, Flush> nodeFlushes =
                    flushes.computeIfAbsent(saved.node(), _ -> new TreeMap<>());
            nodeFlushes.putIfAbsent(
                    saved.atNanos(),
                    new Flush(
                            saved.flushNanos(),
                            flushedNanos(saved.node(), SimTime.NEVER) + saved.flushNanos()));
            if (nodeFlushes.size() > FLUSHES_AT_MOST) {
                nodeFlushes.pollFirstEntry();
            }
        }
        if (event instanceof Delivered delivered
                && delivered.message() instanceof Request request) {
            requests.merge(
                    List.of(request.client(), delivered.to()),
                    delivered,
                    (first, next) ->
                            ((Request) first.message()).serial() < request.serial() ? next : first);
        }
        if (event instanceof Input input) {
            handlers.add(input.number(), new Handler());
            return;
        }
        Handler handler = handlers.get(event.cause());
        // A handler that sent a message when its flush began is done when the flush ends.
        if (handler != null
                && (handler.doneNanos == SimTime.NEVER
                        || (handler.doneNanos == latestFlush.fromNanos()
                                && event.atNanos() == latestFlush.toNanos()))) {
            handler.doneNanos = event.atNanos();
        }
    }

    /** The parts of the time from a moment to the event that was just taken, the longest first. */
    public List<Part> before(TraceEvent event, long sinceNanos) {
        Walk walk = new Walk(
                sinceNanos, event.atNanos(), event instanceof Completed end ? end.client() : null);
        Link link = graph.link(event instanceof Input input ? input.number() : event.cause());
        while (link != null && walk.nowNanos > sinceNanos) {
            link = walk.through(link);
        }
        walk.back(sinceNanos, Kind.OTHER, List.of(), "");
        return walk.parts.values().stream()
                .sorted(Comparator.comparingLong(part -> -part.nanos))
                .toList();
    }

    /** All the time for which a node has waited for its disk up to a moment. */
    private long flushedNanos(NodeId node, long atNanos) {
        NavigableMap<Long, Flush> nodeFlushes = flushes.get(node);
        if (nodeFlushes == null || nodeFlushes.isEmpty()) {
            return 0;
        }
        Map.Entry<Long, Flush> next = nodeFlushes.higherEntry(atNanos);
        return next == null
                ? nodeFlushes.lastEntry().getValue().totalNanos
                : next.getValue().totalNanos
                        - Math.min(next.getValue().nanos, next.getKey() - atNanos);
    }

    private boolean isFlushing(NodeId node, long atNanos) {
        NavigableMap<Long, Flush> nodeFlushes = flushes.get(node);
        Map.Entry<Long, Flush> next = nodeFlushes == null ? null : nodeFlushes.higherEntry(atNanos);
        return next != null && next.getKey() - next.getValue().nanos < atNanos;
    }

    /**
     * Moves {@code nowNanos} back from an event to {@code sinceNanos}, and adds each stretch of
     * time to its part.
     */
    private final class Walk {
        private final Map<List<Object>, Part> parts = new LinkedHashMap<>();
        private final long sinceNanos;
        private final @Nullable NodeId client;
        private long nowNanos;

        Walk(long sinceNanos, long nowNanos, @Nullable NodeId client) {
            this.client = client;
            this.sinceNanos = sinceNanos;
            this.nowNanos = nowNanos;
        }

        /** Goes back through a handler and its input, and returns the input before. */
        @Nullable
        Link through(Link link) {
            Input input = link.input();
            NodeId node = input.process();
            // The timers of external programs are not in the trace.
            back(doneNanos(input), Kind.TIMER, List.of(node), "");
            atNode(input.atNanos(), node, Kind.DISK, Kind.WORK);
            if (input instanceof TimerFired fired) {
                atNode(fired.dueNanos(), node, Kind.DISK_QUEUE, Kind.QUEUE);
                Link setter = graph.link(fired.cause());
                long setNanos = setter != null
                        ? doneNanos(setter.input())
                        : timeline.crashes(node, 0)
                                .mapToLong(Span::toNanos)
                                .filter(nanos -> nanos <= fired.atNanos())
                                .max()
                                .orElse(0);
                // A request cannot wait for a node's timer before it has reached that node.
                Delivered request = client == null ? null : requests.get(List.of(client, node));
                if (request != null
                        && request.atNanos() > Math.max(setNanos, sinceNanos)
                        && request.number() < fired.number()
                        && doneNanos(request) <= nowNanos) {
                    setter = graph.link(request.number());
                    setNanos = doneNanos(request);
                }
                back(setNanos, Kind.TIMER, List.of(node), Timer.nameOf(fired.timer()));
                return setter;
            }
            atNode(((Delivered) input).arrivedNanos(), node, Kind.DISK_QUEUE, Kind.QUEUE);
            Sent sent = link.sent();
            if (sent == null) {
                return null;
            }
            back(
                    sent.atNanos(),
                    Kind.NETWORK,
                    sent.from().compareTo(node) < 0
                            ? List.of(sent.from(), node)
                            : List.of(node, sent.from()),
                    sent.message().type());
            return graph.link(sent.cause());
        }

        private long doneNanos(Input input) {
            Handler handler = handlers.get(input.number());
            return handler == null || handler.doneNanos == SimTime.NEVER
                    ? input.atNanos()
                    : handler.doneNanos;
        }

        private void atNode(long atNanos, NodeId node, Kind flushing, Kind otherwise) {
            long fromNanos = Math.max(atNanos, sinceNanos);
            if (fromNanos < nowNanos) {
                // What ended in the middle of a flush has not waited for it.
                long diskNanos = isFlushing(node, nowNanos)
                        ? 0
                        : flushedNanos(node, nowNanos) - flushedNanos(node, fromNanos);
                back(
                        nowNanos - timeline.stoppedNanos(node, fromNanos, nowNanos),
                        Kind.PAUSE,
                        List.of(node),
                        "");
                back(Math.max(fromNanos, nowNanos - diskNanos), flushing, List.of(node), "");
                back(fromNanos, otherwise, List.of(node), "");
            }
        }

        void back(long atNanos, Kind kind, List<NodeId> parties, String name) {
            long nanos = nowNanos - Math.max(atNanos, sinceNanos);
            if (nanos > 0) {
                nowNanos -= nanos;
                parts.merge(
                        List.of(kind, parties),
                        new Part(kind, parties, name.isEmpty() ? List.of() : List.of(name), nanos),
                        (later, earlier) -> new Part(
                                kind,
                                parties,
                                Stream.concat(earlier.names.stream(), later.names.stream())
                                        .distinct()
                                        .toList(),
                                earlier.nanos + later.nanos));
            }
        }
    }
}

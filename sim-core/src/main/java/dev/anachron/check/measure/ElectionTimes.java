package dev.anachron.check.measure;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.Dossier.Question;
import dev.anachron.spi.RoleKind;
import dev.anachron.trace.ClusterTimeline;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.Span;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged.Change;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The times that a cluster had no leader after its leader's process had crashed. Each lasts from
 * the crash until every node that survived has handled the new leader's first message, its
 * heartbeat (the Raft paper, section 9.3). A time that the end of the run cuts off counts if it is
 * already the longest.
 */
public final class ElectionTimes {
    private static final Question<Found> QUESTION = ElectionTimes::find;

    private static final long NONE = -1;

    private final ClusterTimeline timeline;
    private final Set<NodeId> nodes = new TreeSet<>();
    private final List<Long> times = new ArrayList<>();

    /** The leaders that have not been elected yet, without those of outdated epochs. */
    private final Deque<Span<Noted>> nextLeaders = new ArrayDeque<>();

    private @Nullable Span<Noted> leader;
    private long crashedNanos = NONE;
    private final Set<NodeId> informed = new TreeSet<>();

    /**
     * The id and type of the new leader's first message. A node counts as informed once it gets a
     * message of this type with this id or a later one.
     */
    private long firstId = NONE;

    private String firstType = "";

    /** @param unfinished whether the last time is only a lower bound */
    private record Found(List<Long> times, boolean unfinished) {}

    private ElectionTimes(ClusterTimeline timeline) {
        this.timeline = timeline;
        timeline.roles().forEach(role -> nodes.add(role.node()));
        long epoch = 0;
        for (RoleSpan reign : timeline.leaderships()) {
            if (nextLeaders.isEmpty() || reign.epoch() > epoch) {
                epoch = reign.epoch();
                nextLeaders.add(reign);
            } else if (isSame(reign.began(), nextLeaders.getLast().ended())) {
                // The leader said again that it leads.
                nextLeaders.add(new Span<>(nextLeaders.removeLast().began(), reign.ended()));
            }
        }
    }

    /** The times in nanoseconds, in the order of the crashes, one shard after the other. */
    public static List<Long> of(Dossier run) {
        return run.answer(QUESTION).times;
    }

    /** Whether the longest time had not ended with the run. */
    public static boolean isUnfinished(Dossier run) {
        return run.answer(QUESTION).unfinished;
    }

    private static Found find(Dossier run) {
        if (run.timeline().leaderships().isEmpty()
                && run.timeline().roles().stream()
                        .anyMatch(role -> role.role().kind() == RoleKind.CANDIDATE)) {
            return new Found(List.of(run.endNanos()), true); // not even the first election ended
        }
        if (run.parts().stream()
                .flatMap(part -> part.timeline().leaderships().stream())
                .noneMatch(leadership -> leadership.endedBy(Change.CRASHED))) {
            return new Found(List.of(), false); // without reading messages
        }
        List<ElectionTimes> byShard = run.parts().stream()
                .map(part -> new ElectionTimes(part.timeline()))
                .toList();
        Iterator<ElectionTimes> inOrder = byShard.iterator();
        new Trace(run.trace().events().aboutLeaders(), "", run.trace().shards())
                .deal(shard -> inOrder.next()::see);
        List<Long> times = new ArrayList<>(
                byShard.stream().flatMap(shard -> shard.times.stream()).toList());
        long openNanos = byShard.stream()
                .mapToLong(shard ->
                        shard.crashedNanos == NONE ? 0 : run.endNanos() - shard.crashedNanos)
                .max()
                .orElse(0);
        boolean unfinished = openNanos > 0 && times.stream().allMatch(nanos -> nanos < openNanos);
        if (unfinished) {
            times.add(openNanos);
        }
        return new Found(times, unfinished);
    }

    private void see(TraceEvent event) {
        if (event instanceof Noted
                && !nextLeaders.isEmpty()
                && isSame(event, nextLeaders.element().began())) {
            leader = nextLeaders.remove();
            firstId = NONE;
            informed.clear();
            informed.add(leader.began().node());
        } else if (leader != null) {
            seeDuring(leader, event);
        }
    }

    private void seeDuring(Span<Noted> reign, TraceEvent event) {
        NodeId node = reign.began().node();
        if (isSame(event, reign.ended())) {
            leader = null;
            if (crashedNanos == NONE && reign.endedBy(Change.CRASHED)) {
                crashedNanos = event.atNanos();
            }
        } else if (event instanceof Sent sent && firstId == NONE && sent.from().equals(node)) {
            firstId = sent.id();
            firstType = sent.message().type();
        } else if (event instanceof Delivered delivered
                && crashedNanos != NONE
                && firstId != NONE
                && delivered.id() >= firstId
                && delivered.from().equals(node)
                && delivered.message().type().equals(firstType)) {
            informed.add(delivered.to());
            if (nodes.stream()
                    .allMatch(nodeId ->
                            informed.contains(nodeId) || !survived(nodeId, delivered.atNanos()))) {
                times.add(delivered.atNanos() - crashedNanos);
                crashedNanos = NONE;
            }
        }
    }

    /** A trace in a file gives new objects each time that it is read. */
    private static boolean isSame(TraceEvent event, @Nullable TraceEvent other) {
        return other != null && event.atNanos() == other.atNanos() && event.equals(other);
    }

    /** Whether a node has had a role ever since the leader crashed. */
    private boolean survived(NodeId node, long nowNanos) {
        return timeline.role(node, crashedNanos) != null
                && timeline.crashes(node, crashedNanos)
                        .limit(1)
                        .allMatch(crash -> crash.fromNanos() > nowNanos);
    }
}

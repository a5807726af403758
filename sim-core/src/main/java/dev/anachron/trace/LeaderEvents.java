package dev.anachron.trace;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.ProcessChanged;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Picks the few events that tell when a new leader was heard after a crash: roles, crashes, a
 * leader's first message, and the deliveries of its type until all nodes have had one. So a run
 * need not keep all its messages for that.
 */
public final class LeaderEvents {

    private final List<TraceEvent> events = new ArrayList<>();

    /** Gets only roles and crashes, so it keeps no logs. */
    private final LogStates states = new LogStates(false);

    /** The leaders that some node has not heard yet. */
    private final Map<NodeId, Announcement> announcing = new LinkedHashMap<>();

    private boolean leaderHasCrashed;

    private static final class Announcement {
        final Set<NodeId> informed = new TreeSet<>();
        long firstId;

        /** Null until it has sent a message. */
        @Nullable
        String type;
    }

    public void noted(Noted noted) {
        if (!(noted.fact() instanceof Fact.Role role)) {
            return;
        }
        NodeId node = noted.node();
        LogState before = states.of(node);
        if (!role.leads()) {
            announcing.remove(node);
        } else if (leaderHasCrashed && (!before.leads() || role.epoch() > before.term())) {
            announcing.put(node, new Announcement());
        }
        events.add(noted);
        states.take(noted);
    }

    public void crashed(ProcessChanged crash) {
        events.add(crash);
        leaderHasCrashed |= states.of(crash.node()).leads();
        states.take(crash);
        announcing.remove(crash.node());
    }

    public void sent(long atNanos, long id, NodeId from, NodeId to, Message message) {
        Announcement announcement = announcing.isEmpty() ? null : announcing.get(from);
        if (announcement != null && announcement.type == null) {
            announcement.type = message.type();
            announcement.firstId = id;
            announcement.informed.add(from);
            events.add(new Sent(atNanos, id, from, to, message));
        }
    }

    public void delivered(long atNanos, long id, NodeId from, NodeId to, Message message) {
        Announcement announcement = announcing.isEmpty() ? null : announcing.get(from);
        if (announcement != null
                && id >= announcement.firstId
                && message.type().equals(announcement.type)) {
            events.add(new Delivered(atNanos, atNanos, id, from, to, message));
            announcement.informed.add(to);
            if (states.withRole().allMatch(announcement.informed::contains)) {
                announcing.remove(from);
            }
        }
    }

    public Events events() {
        return Events.of(events);
    }
}

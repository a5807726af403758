package dev.anachron.explain.outage;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.explain.Tally;
import dev.anachron.explain.builder.MessageEnds;
import dev.anachron.explain.builder.StoryBuilder;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Sent;
import dev.anachron.trace.TraceEvent.TimerFired;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The messages of a stretch of time, link by link: which arrived, and where the others ended. */
final class Traffic {

    record Link(NodeId from, NodeId to) {}

    final Interval time;
    final MessageEnds messages;

    /** The links on which a message arrived that was sent in this time. */
    final Set<Link> working = new LinkedHashSet<>();

    /** The parties that sent something, and those that sent something that waits for a disk. */
    final Map<NodeId, Long> lastSentNanos = new TreeMap<>();

    final Map<NodeId, Long> lastOrdinaryNanos = new TreeMap<>();

    /** The handled messages that timers had sent. */
    final Map<Link, Tally> periodic = new LinkedHashMap<>();

    private final Map<Integer, TimerFired> timers = CausalGraph.recent();
    private final Map<Long, Sent> byTimers = CausalGraph.recent();

    /** A message that takes an eighth of this time is late. */
    Traffic(StoryBuilder story, Interval time) {
        this.time = time;
        this.messages =
                new MessageEnds(story, time.toNanos(), Math.max(SimTime.MILLI, time.nanos() / 8));
    }

    /** Takes the next event of the trace; returns the send of a message that its receiver handles in this time. */
    @Nullable
    Sent take(TraceEvent event) {
        if (event.atNanos() < time.fromNanos() || messages.isOver(event)) {
            return null;
        }
        Sent handled = messages.take(event);
        if (handled != null) {
            Link link = new Link(handled.from(), handled.to());
            working.add(link);
            if (byTimers.remove(handled.id()) != null) {
                periodic.merge(link, Tally.once(event.atNanos(), link.from, link.to), Tally::plus);
            }
        } else if (event.atNanos() >= time.toNanos()) {
            return null;
        } else if (event instanceof TimerFired fired) {
            timers.put(fired.number(), fired);
        } else if (event instanceof Sent sent && !sent.from().equals(sent.to())) {
            messages.follow(sent);
            lastSentNanos.put(sent.from(), sent.atNanos());
            if (!sent.message().isUrgent()) {
                lastOrdinaryNanos.put(sent.from(), sent.atNanos());
            }
            if (timers.containsKey(sent.cause())) {
                byTimers.put(sent.id(), sent);
            }
        }
        return handled;
    }

    /** These parties, and all that exchanged messages with them, also through others that count. */
    SortedSet<NodeId> connected(Collection<NodeId> parties, Predicate<NodeId> counts) {
        SortedSet<NodeId> side = new TreeSet<>(parties);
        int before = 0;
        while (side.size() > before) {
            before = side.size();
            for (Link link : working) {
                if ((side.contains(link.from) && counts.test(link.to))
                        || (side.contains(link.to) && counts.test(link.from))) {
                    side.add(link.from);
                    side.add(link.to);
                }
            }
        }
        return side;
    }
}

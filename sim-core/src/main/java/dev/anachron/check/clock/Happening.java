package dev.anachron.check.clock;

import dev.anachron.base.LogicalTime;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.spi.Fact.Event;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.SortedMap;

/**
 * An event, and the events that happened before it.
 *
 * @param causes the events directly before it: the previous one of its node and, if a message was
 *     received, the sending of this message
 * @param past by node, how many of its events happened before this one, including this one
 */
record Happening(
        Noted noted, Event event, List<Happening> causes, SortedMap<NodeId, Integer> past) {
    NodeId node() {
        return noted.node();
    }

    long atNanos() {
        return noted.atNanos();
    }

    LogicalTime time() {
        return event.time();
    }

    /** {@code n2 sends at 0.210s, time 3}. */
    String text() {
        return node() + " " + event.kind().word() + " at " + SimTime.moment(atNanos()) + ", time "
                + time();
    }

    /** {@code n2 sends. Its clock shows 3.} */
    String step() {
        return node() + " " + event.kind().word() + ". Its clock shows " + time() + ".";
    }

    Evidence evidence() {
        return Evidence.of(noted);
    }
}

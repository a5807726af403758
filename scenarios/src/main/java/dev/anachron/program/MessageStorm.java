package dev.anachron.program;

import dev.anachron.base.Digits;
import dev.anachron.base.SimTime;
import dev.anachron.guest.MisbehavedProgramException;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Ends a run in which messages mostly cause each other, since it would not end in any useful time. */
final class MessageStorm {
    /** In one second of the run. */
    private static final long MESSAGES = 50_000;

    private final Map<String, Long> byType = new TreeMap<>();
    private long sinceNanos;
    private long messages;
    private long requests;
    private long timers;

    void requested() {
        requests++;
    }

    void woke() {
        timers++;
    }

    /** Counts a message between nodes. Far fewer than these follow from a request or a timer when each node tells all others. */
    void sent(String type, long nowNanos, long nodes) {
        if (nowNanos - sinceNanos > SimTime.SECOND) {
            sinceNanos = nowNanos;
            messages = 0;
            requests = 0;
            timers = 0;
            byType.clear();
        }
        byType.merge(type, 1L, Long::sum);
        if (++messages > MESSAGES
                && messages > 10 * nodes * (10 * Math.min(nodes, 10) * requests + timers)) {
            String commonest = Collections.max(byType.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            throw new MisbehavedProgramException(
                    "a storm of messages: the nodes sent each other more than "
                            + Digits.grouped(MESSAGES) + " within a second, mostly '"
                            + WireValues.shown(commonest) + "', for "
                            + requests + (requests == 1 ? " request" : " requests")
                            + "; does a node pass on what it has seen before, or answer an answer?");
        }
    }
}

package dev.anachron.search.shrink;

import dev.anachron.run.blame.ForcedDeliveries;
import dev.anachron.run.blame.ForcedDeliveries.MessageOnLink;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.Sent;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A step of shrinking: fixes which messages are lost or late, so that removing a part of the
 * scenario no longer changes these random choices. Only the few that matter are written to the
 * scenario.
 */
record Schedule(Trying trying) {
    private static final String SHARE = "faults.1.loss.share";
    private static final String FIXED_LATENCY = "1ms";
    /** Up to this number, each message is tried. */
    private static final int MESSAGES_AT_MOST = 100;

    void fix() {
        fixLosses();
        fixLatencies();
    }

    /** Whether the candidate's only fault loses messages at random. */
    static boolean isDrawn(Candidate candidate) {
        boolean alone = candidate.frame().size("faults") == 1;
        return alone && candidate.frame().text(SHARE).matches("(?!100%).+");
    }

    /** Loses all messages except a few. */
    private void fixLosses() {
        Candidate drawn = trying.smallest();
        if (isDrawn(drawn)) {
            Candidate fixed = drawn.with(SHARE, "100%");
            List<MessageOnLink> through = List.copyOf(through(drawn));
            if (trying.adoptIfFailing(fixed.sparing(through))) {
                trying.removeUnneeded(through, fixed::sparing);
            }
        }
    }

    /** The messages that were not lost. */
    private static SortedSet<MessageOnLink> through(Candidate candidate) {
        ForcedDeliveries.Counter counter = new ForcedDeliveries.Counter();
        SortedMap<Long, MessageOnLink> places = new TreeMap<>();
        for (TraceEvent event : candidate.run().trace().events()) {
            if (event instanceof Sent sent && ForcedDeliveries.Counter.counts(sent)) {
                places.put(sent.id(), counter.next(sent));
            } else if (event instanceof Dropped dropped) {
                places.remove(dropped.id());
            }
        }
        return new TreeSet<>(places.values());
    }

    /** Gives all messages the same latency, except one. */
    private void fixLatencies() {
        Candidate drawn = trying.smallest();
        boolean calm = drawn.frame().text("network.latency").matches("|\\d+[mu]s");
        if (!calm && drawn.frame().size("faults") == 0) {
            Candidate fixed = drawn.with("network.latency", FIXED_LATENCY);
            trying.adoptFirstFailing(delayFaults(fixed).stream()
                    .map(late -> fixed.with("faults", "[" + late + "]"))
                    .toList());
        }
    }

    /** For each message, a fault that delays it: with all of its type, or alone. */
    private static List<String> delayFaults(Candidate candidate) {
        return candidate
                .run()
                .trace()
                .of(Sent.class)
                .filter(ForcedDeliveries.Counter::counts)
                .limit(MESSAGES_AT_MOST)
                .flatMap(sent -> {
                    String kind = "{ at: 0ms, delay: { by: 10ms, type: "
                            + sent.message().type() + ", from: " + sent.from().owner() + ", to: "
                            + sent.to().owner();
                    return Stream.of(kind + " } }", kind + ", number: " + sent.id() + " } }");
                })
                .distinct()
                .toList();
    }
}

package dev.anachron.engine.recording;

import dev.anachron.observation.SimulationException;
import dev.anachron.spi.Message;
import dev.anachron.spi.Protocol;
import dev.anachron.trace.TraceEvent;
import dev.anachron.trace.TraceSink;

import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Notices messages that their authors changed after sending them, for example by a list that a node
 * goes on using. Their receivers would learn what no network can carry. Messages of Anachron's own
 * protocols are immutable, and are not compared.
 */
public final class SentAsIs implements TraceSink {
    private static final String BUILT_IN_PACKAGE = "dev.anachron.protocol.";
    private static final int MAX_SHOWN_LENGTH = 120;

    private final TraceSink next;
    /** The watched messages that are under way, by id. */
    private final SortedMap<Long, Original> sent = new TreeMap<>();

    private record Original(Message message, String text) {}

    private SentAsIs(TraceSink next) {
        this.next = next;
    }

    /** Compares the messages of this protocol on their way to a sink, if it is not one of ours. */
    public static TraceSink before(TraceSink next, Protocol protocol) {
        return protocol.getClass().getName().startsWith(BUILT_IN_PACKAGE)
                ? next
                : new SentAsIs(next);
    }

    @Override
    public void take(TraceEvent event) {
        switch (event) {
            case TraceEvent.Sent sending
            when isForeign(sending.message()) ->
                sent.put(
                        sending.id(),
                        new Original(sending.message(), sending.message().text()));
            case TraceEvent.Delivered delivered when !sent.isEmpty() -> compare(delivered);
            case TraceEvent.Dropped dropped -> sent.remove(dropped.id());
            default -> {}
        }
        next.take(event);
    }

    private static boolean isForeign(Message message) {
        String type = message.getClass().getName();
        return !type.startsWith(BUILT_IN_PACKAGE) && !type.startsWith("dev.anachron.spi.");
    }

    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    private void compare(TraceEvent.Delivered delivered) {
        Original original = sent.remove(delivered.id());
        if (original == null || original.message() != delivered.message()) {
            return; // a fault has put another one in its place
        }
        String now = delivered.message().text();
        if (!original.text().equals(now)) {
            throw new SimulationException(
                    delivered.atNanos(),
                    delivered.to() + " receives a message that has changed since "
                            + delivered.from()
                            + " sent it:\n  sent      " + shortened(original.text())
                            + "\n  received  "
                            + shortened(now)
                            + "\n  (a message needs copies of what its sender goes on changing, as"
                            + " List.copyOf makes them)");
        }
    }

    private static String shortened(String text) {
        return text.length() > MAX_SHOWN_LENGTH ? text.substring(0, MAX_SHOWN_LENGTH) + "…" : text;
    }

    @Override
    public boolean wantsInsightsOnly() {
        return next.wantsInsightsOnly();
    }
}

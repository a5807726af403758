package dev.anachron.run.blame;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Fault;
import dev.anachron.fault.World;
import dev.anachron.network.DeliveryDecision;
import dev.anachron.network.Envelope;
import dev.anachron.network.LinkRule;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An artificial fault for repeated runs: chosen messages that were lost or late arrive in time.
 *
 * @param places the messages, each with its greatest latency
 */
public record ForcedDeliveries(SortedMap<MessageOnLink, Long> places) implements Fault {
    /**
     * The number of a message among those of its type on its link, from 1. Unlike the number in the
     * trace, it does not depend on other messages. Messages that nodes send at their start, before
     * any fault, do not count.
     */
    public record MessageOnLink(NodeId from, NodeId to, String type, int index)
            implements Comparable<MessageOnLink> {
        @Override
        public int compareTo(MessageOnLink other) {
            int byLink = (from + " " + to + " " + type)
                    .compareTo(other.from + " " + other.to + " " + other.type);
            return byLink != 0 ? byLink : Integer.compare(index, other.index);
        }
    }

    /** Lets these messages arrive with the latency of their links. */
    public static ForcedDeliveries all(Collection<MessageOnLink> places) {
        SortedMap<MessageOnLink, Long> within = new TreeMap<>();
        places.forEach(place -> within.put(place, SimTime.NEVER));
        return new ForcedDeliveries(within);
    }

    /** Counts messages in the order of sending. */
    public static final class Counter {
        private final SortedMap<MessageOnLink, Integer> counts = new TreeMap<>();

        /** Whether the message has such a number. */
        public static boolean counts(Sent sent) {
            return !sent.from().equals(sent.to()) && sent.atNanos() > 0;
        }

        public MessageOnLink next(Sent sent) {
            return next(sent.from(), sent.to(), sent.message().type());
        }

        MessageOnLink next(NodeId from, NodeId to, String type) {
            int index = counts.merge(new MessageOnLink(from, to, type, 0), 1, Integer::sum);
            return new MessageOnLink(from, to, type, index);
        }
    }

    @Override
    public FaultType type() {
        return FaultType.OTHER;
    }

    @Override
    public Strike inject(World world) {
        LinkRule rule = new Returning(places, new Counter());
        world.install(rule);
        return new Strike("return of " + places.size(), List.of(), () -> world.remove(rule));
    }

    private record Returning(SortedMap<MessageOnLink, Long> places, Counter counter)
            implements LinkRule {
        @Override
        public @Nullable DeliveryDecision decide(Envelope envelope) {
            if (envelope.atNanos() == 0) {
                return null;
            }
            Long within = places.get(counter.next(
                    envelope.from(), envelope.to(), envelope.message().type()));
            return within == null ? null : new DeliveryDecision.Spare(within);
        }

        @Override
        public boolean comesFirst() {
            return true;
        }
    }
}

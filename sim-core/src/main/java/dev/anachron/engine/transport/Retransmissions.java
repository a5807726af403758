package dev.anachron.engine.transport;

import dev.anachron.base.SimTime;
import dev.anachron.engine.loop.EventLoop;
import dev.anachron.engine.recording.Recorder;
import dev.anachron.network.DeliveryDecision.Delay;
import dev.anachron.network.DeliveryDecision.Drop;
import dev.anachron.network.Flight;
import dev.anachron.network.Topology.Link;
import dev.anachron.scenario.Setup;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Sends lost packets again, as TCP does. The sender notices a loss when a later message is
 * acknowledged (fast retransmit: RFC 5681, section 3.2; one such message is enough with RFC 8985
 * and Linux's tcp_rack_detect_loss), or else at a timeout. There is no congestion window, and
 * acknowledgements are never lost.
 */
final class Retransmissions {
    /** Linux gives up after this many timeouts (ip-sysctl, tcp_retries2). */
    private static final int MAX_TIMEOUTS = 15;

    /** The longest timeout of Linux (ip-sysctl, tcp_rto_max_ms). */
    private static final long MAX_RTO_NANOS = SimTime.seconds(120);

    private static final Delay LATE = new Delay(0, false, "messagesDelayed");

    private final Setup.Links links;
    private final Transport transport;
    private final EventLoop loop;
    private final Recorder recorder;
    private final Map<Link, Gap> gaps = new LinkedHashMap<>();
    private long nextNumber;

    /**
     * A message that is {@code missing} because of this loss, or waits behind it. Copies of a
     * message share the id, but each has its own number.
     */
    private record Segment(
            long id, long number, Flight flight, boolean missing, Drop loss, int fault) {}

    /**
     * A link whose first undelivered message is missing, with the losses and timeouts since a
     * message last got through.
     */
    private static final class Gap {
        final TreeSet<Segment> undelivered = new TreeSet<>(
                Comparator.comparingLong(Segment::id).thenComparingLong(Segment::number));
        final List<Segment> unnoticed = new ArrayList<>();
        int timeouts;
    }

    Retransmissions(Setup.Links links, Transport transport, EventLoop loop, Recorder recorder) {
        this.links = links;
        this.transport = transport;
        this.loop = loop;
        this.recorder = recorder;
    }

    boolean missesNothing() {
        return gaps.isEmpty();
    }

    /** Plans to send a lost message again; false if it stays lost. */
    boolean repeats(Flight flight, Drop loss, int fault) {
        if (!loss.packet() || links.retransmitNanos() == 0) {
            return false;
        }
        Gap gap = gaps.computeIfAbsent(link(flight), link -> new Gap());
        Segment lost = new Segment(flight.envelope().id(), nextNumber++, flight, true, loss, fault);
        gap.undelivered.add(lost);
        gap.unnoticed.add(lost);
        // The timeout includes the round trip (Linux, __tcp_set_rto), and doubles (RFC 6298, 5.5).
        int timeouts = gap.timeouts;
        long firstNanos = SimTime.plus(roundTripNanos(flight), links.retransmitNanos());
        long waitNanos = Math.min(Math.min(firstNanos, MAX_RTO_NANOS) << timeouts, MAX_RTO_NANOS);
        long atNanos = SimTime.plus(loop.nowNanos(), waitNanos);
        loop.at(atNanos, "a timeout of TCP", () -> retransmit(gap, lost, timeouts + 1));
        transport.faults.record(flight.envelope(), LATE, fault);
        recorder.delayed(atNanos);
        return true;
    }

    /**
     * Takes a message that has passed all rules; true if it must wait at the receiver for an
     * earlier one.
     */
    boolean holdsBack(Flight flight) {
        Gap gap = missesNothing() ? null : gaps.get(link(flight));
        if (gap == null || gap.undelivered.isEmpty()) {
            return false;
        }
        // Acknowledging this message reveals the earlier losses, and ends the doubling of the
        // timeout.
        for (Segment lost : gap.unnoticed) {
            long atNanos = SimTime.plus(loop.nowNanos(), roundTripNanos(flight));
            loop.at(atNanos, "a fast retransmit", () -> retransmit(gap, lost, 0));
        }
        gap.unnoticed.clear();
        gap.timeouts = 0;
        long id = flight.envelope().id();
        Segment first = gap.undelivered.first();
        if (!links.topology().fifo() || id <= first.id) {
            return false;
        }
        gap.undelivered.add(new Segment(id, nextNumber++, flight, false, first.loss, first.fault));
        transport.faults.record(flight.envelope(), LATE, first.fault);
        return true;
    }

    private void retransmit(Gap gap, Segment lost, int timeouts) {
        if (!gap.undelivered.remove(lost)) {
            return; // the segment has already been sent again
        }
        gap.timeouts = timeouts;
        if (!send(gap, lost)) {
            // Later messages must not slip through a partition that has taken this one.
            List<Segment> later = List.copyOf(gap.undelivered.tailSet(lost));
            later.forEach(gap.undelivered::remove);
            later.forEach(segment -> send(gap, segment));
        }
        while (!gap.undelivered.isEmpty() && !gap.undelivered.first().missing) {
            transport.scheduleAll(List.of(gap.undelivered.pollFirst().flight));
        }
        if (gap.undelivered.isEmpty()) {
            gaps.remove(link(lost.flight));
        }
    }

    /** Sends a segment again. Returns false if it is lost for good. */
    private boolean send(Gap gap, Segment segment) {
        Flight resent = segment.flight.again(loop.nowNanos());
        if (gap.timeouts > MAX_TIMEOUTS
                || transport.connections.hasNoPower(link(resent).from())) {
            transport.faults.record(resent.envelope(), segment.loss, segment.fault);
            return false;
        }
        long before = nextNumber;
        List<Flight> passed = transport.faults.apply(
                new Flight(resent.envelope(), resent.latencyNanos(), 0, resent.cause()));
        transport.scheduleAll(passed);
        return !passed.isEmpty() || nextNumber > before; // or a new segment is missing or waits
    }

    /** The time that this message needs, plus the typical latency of the way back. */
    private long roundTripNanos(Flight flight) {
        Link back = new Link(link(flight).to(), link(flight).from());
        return SimTime.plus(flight.nanos(), links.topology().latency(back).typicalNanos());
    }

    /**
     * The requests of an open client share one link, as those of a driver that multiplexes them.
     */
    private static Link link(Flight flight) {
        return new Link(flight.envelope().from().owner(), flight.envelope().to().owner());
    }
}

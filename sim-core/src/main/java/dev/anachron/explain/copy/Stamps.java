package dev.anachron.explain.copy;

import dev.anachron.base.ClockLine;
import dev.anachron.base.Command;
import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.explain.Stamp;
import dev.anachron.explain.evidence.Exchange;
import dev.anachron.history.Operation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.trace.CausalGraph;
import dev.anachron.trace.Timestamps;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent.ClockChanged;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the {@link Stamp} of a write from the trace. A version's number counts as a timestamp if,
 * in some unit, it matches the writer's clock.
 */
final class Stamps {
    private Stamps() {}

    /** The stamp of the last write with this version up to a moment. */
    static Optional<Stamp> of(Version version, long untilNanos, Trace trace) {
        Noted last = null;
        for (Noted noted : trace.events().noted(Fact.Written.class)) {
            if (noted.atNanos() <= untilNanos
                    && ((Fact.Written) noted.fact()).version().equals(version)) {
                last = noted;
            }
        }
        return Optional.ofNullable(last).map(noted -> of(noted, trace));
    }

    /** The stamp of the write that a node noted. */
    static Stamp of(Noted noted, Trace trace) {
        // A fact has the time at which its handler ended, which may have waited for a disk.
        long beganNanos = CausalGraph.causes(trace.events(), List.of(noted)).values().stream()
                .flatMap(List::stream)
                .mapToLong(link -> link.input().atNanos())
                .findFirst()
                .orElse(noted.atNanos());
        return of(
                (Fact.Written) noted.fact(),
                noted.node(),
                new Interval(beganNanos, noted.atNanos()),
                beganNanos,
                trace);
    }

    /** The stamp of an acknowledged write or deletion; from its answer if no node noted it. */
    static Stamp of(Operation write, Trace trace) {
        return of(write.version(), write.returnedNanos(), trace)
                .orElseGet(() -> ofAnswer(write, trace));
    }

    private static Stamp ofAnswer(Operation write, Trace trace) {
        Command command = write.command();
        long answeredNanos = Exchange.of(write, trace).answeredNanos();
        return of(
                new Fact.Written(
                        write.version(), write.client(), command, command.appliedTo(Value.NIL)),
                Objects.requireNonNull(write.servedBy()),
                new Interval(write.invokedNanos(), answeredNanos),
                answeredNanos,
                trace);
    }

    private static Stamp of(
            Fact.Written write, NodeId node, Interval step, long beganNanos, Trace trace) {
        Sent sent = withTimestamp(write, step.toNanos(), trace);
        NodeId stamper = sent == null ? node : write.client().owner();
        Interval reading = sent == null ? step : new Interval(sent.atNanos(), sent.atNanos());
        long readNanos = sent == null ? beganNanos : sent.atNanos();
        ClockChanged clock = clock(stamper, readNanos, trace);
        long latestNanos = clock.wall().at(reading.toNanos()) + clock.uncertaintyNanos();
        long earliestNanos = clock.wall().at(Math.max(reading.fromNanos(), clock.atNanos()));
        long number = write.version().position();
        long unitNanos = Timestamps.UNITS.stream()
                .filter(unit -> number >= Math.max(Timestamps.LEAST_READING, earliestNanos / unit)
                        && number <= latestNanos / unit + 1)
                .findFirst()
                .orElse(0L);
        return new Stamp(
                step.toNanos(),
                readNanos,
                node,
                write.client(),
                stamper,
                write.command(),
                write.value(),
                write.version(),
                unitNanos,
                unitNanos > 0,
                clock.wall().errorAt(readNanos));
    }

    /** The first attempt of the write's request, if its client gave it a timestamp. */
    private static @Nullable Sent withTimestamp(Fact.Written write, long untilNanos, Trace trace) {
        return trace.of(Sent.class)
                .takeWhile(sent -> sent.atNanos() <= untilNanos)
                .filter(sent -> sent.from().equals(write.client())
                        && sent.message() instanceof Request request
                        && request.attempt() == 1
                        && request.timestampNanos() > 0
                        && request.timestampNanos() <= write.version().position() * SimTime.MICRO
                        && request.command().equals(write.command()))
                .reduce((_, later) -> later)
                .orElse(null);
    }

    /** The clocks of a party at a moment. */
    static ClockChanged clock(NodeId node, long atNanos, Trace trace) {
        return trace.of(ClockChanged.class)
                .filter(clock -> clock.node().equals(node) && clock.atNanos() <= atNanos)
                .reduce((_, later) -> later)
                .orElse(new ClockChanged(0, node, ClockLine.TRUE, ClockLine.TRUE, 0));
    }
}

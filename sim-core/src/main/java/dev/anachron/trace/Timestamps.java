package dev.anachron.trace;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.VersionNotation;
import dev.anachron.spi.Fact;
import dev.anachron.trace.TraceEvent.ClockChanged;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds out whether the versions of a store are readings of clocks. */
public final class Timestamps {
    /** The units in which stores read clocks. */
    public static final List<Long> UNITS = List.of(1L, SimTime.MICRO, SimTime.MILLI);

    /** A smaller number may agree with a clock by chance. */
    public static final long LEAST_READING = 50;

    private Timestamps() {}

    /**
     * How reports should print versions: as times if any write's number is within a tenth of its
     * client's or node's wall clock, else as numbers.
     */
    public static VersionNotation notation(Trace trace) {
        List<NodeId> readers = trace.aftermath().wallClockReaders();
        if (readers.isEmpty()) {
            return VersionNotation.PLAIN;
        }
        Map<NodeId, ClockChanged> clocks = new TreeMap<>();
        for (TraceEvent event : trace.events().insights()) {
            if (event instanceof ClockChanged clock) {
                clocks.put(clock.node(), clock);
            } else if (event instanceof Noted noted
                    && noted.fact() instanceof Fact.Written written
                    && (readers.contains(noted.node())
                            || readers.contains(written.client().owner()))) {
                NodeId client = written.client().owner();
                ClockChanged clock = clocks.get(readers.contains(client) ? client : noted.node());
                long wall = clock == null ? noted.atNanos() : clock.wall().at(noted.atNanos());
                long number = written.version().position();
                for (long unit : UNITS) {
                    // The fact comes a little after the reading, if its handler waited for a disk.
                    if (number >= LEAST_READING
                            && Math.abs(number - wall / unit) <= wall / unit / 10) {
                        return new VersionNotation(unit);
                    }
                }
            }
        }
        return VersionNotation.PLAIN;
    }
}

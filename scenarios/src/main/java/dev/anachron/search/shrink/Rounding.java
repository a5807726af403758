package dev.anachron.search.shrink;

import dev.anachron.scenario.Setup;

import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;

/** Moves single events to round times, and leaves the others where they are. */
record Rounding(Trying trying) {
    /** The roundest first. */
    private static final List<Long> UNITS_NANOS =
            List.of(100_000_000L, 10_000_000L, 1_000_000L, 100_000L, 10_000L, 1_000L);

    void run() {
        // This saves a try for each event of a long script.
        trying.adoptFirstFailing(UNITS_NANOS.stream()
                .map(unit -> moved(moment -> moment + Math.floorMod(-moment, unit)))
                .toList());
        for (long at : trying.smallest().moments(trying.setup())) {
            trying.adoptFirstFailing(UNITS_NANOS.stream()
                    .filter(unit -> at % unit != 0)
                    .flatMap(unit -> Stream.of(at - at % unit, at - at % unit + unit))
                    .distinct()
                    .map(round -> moved(moment -> moment == at ? round : moment))
                    .toList());
        }
    }

    private Candidate moved(LongUnaryOperator to) {
        Candidate moved = trying.smallest().moved(trying.setup(), to);
        return moved.with(moved.steps().stream()
                .sorted(Comparator.comparingLong(Setup.ScriptStep::atNanos))
                .toList());
    }
}

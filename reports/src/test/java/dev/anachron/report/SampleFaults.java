package dev.anachron.report;

import dev.anachron.trace.FaultDescription;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent;

import java.util.List;

/** Faults for traces that tests make by hand. */
public final class SampleFaults {
    private SampleFaults() {}

    /** The beginning or end of a fault that concerns no party. */
    public static TraceEvent.FaultChanged fault(
            long atNanos, int number, boolean began, String what) {
        String sentence = (began ? "A fault began: " : "A fault ended: ") + what + ".";
        return new TraceEvent.FaultChanged(
                atNanos,
                number,
                began,
                what,
                new FaultDescription(FaultType.OTHER, List.of(), sentence, false, what));
    }
}

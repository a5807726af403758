package dev.anachron.check.clock;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Evidence;

import java.util.List;

/** What nodes with logical clocks did, each event with its time, whether or not a promise was broken. */
public final class ClockSteps {
    /** The events that a reader still follows. */
    private static final int EVENTS_AT_MOST = 12;

    private ClockSteps() {}

    /** The first events; empty if the nodes have no logical clocks. */
    public static List<Evidence> of(Dossier run) {
        return run.answer(Happenings.QUESTION).all().stream()
                .limit(EVENTS_AT_MOST)
                .map(event ->
                        new Evidence(-1, event.atNanos(), event.step(), List.of(event.node())))
                .toList();
    }
}

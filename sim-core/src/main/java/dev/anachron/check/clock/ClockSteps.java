package dev.anachron.check.clock;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict.Evidence;

import java.util.List;

/**
 * Lists the first events of nodes with logical clocks, each with its logical time, as steps of a
 * story.
 */
public final class ClockSteps {
    /** More events would be too many to follow. */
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

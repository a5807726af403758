package dev.anachron.check.measure;

import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;

import java.util.List;
import java.util.stream.Stream;

/** The rules that hold for the outages of all clients, with a script or with a workload. */
final class OutageRules {
    /** The time that a quick step of a script represents. */
    static final long PAUSE_NANOS = SimTime.SECOND;

    private static final Dossier.Question<List<Interval>> STOPPED =
            part -> part.timeline().timesWithout(part.shard().nodes(), part.endNanos());

    private OutageRules() {}

    /** Whether a miss at {@code callNanos} belongs to the same outage as an earlier one: it follows within a second, or during the same fault. */
    static boolean isSameTrouble(Operation earlier, long callNanos, Dossier run) {
        return callNanos <= SimTime.plus(earlier.returnedNanos(), PAUSE_NANOS)
                || run.timeline().faults().stream()
                        .anyMatch(fault -> fault.contains(earlier.invokedNanos())
                                && fault.contains(callNanos));
    }

    /** The times in which no node of a shard was up. */
    static List<Interval> stopped(Dossier part) {
        return part.answer(STOPPED);
    }

    /** Whether no node of a shard was up at this moment. */
    static boolean isDown(Dossier part, long nanos) {
        return new Interval(nanos, nanos + 1).overlaps(stopped(part));
    }

    /** A client with a single operation is idle, and must not improve the numbers of others. */
    static Stream<Operation> withoutIdleClients(Dossier part) {
        return part.byClient().values().stream()
                .filter(own -> own.size() > 1)
                .flatMap(List::stream);
    }
}

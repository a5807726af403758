package dev.anachron.check.measure;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.history.Operation;
import dev.anachron.trace.Span;
import dev.anachron.trace.TraceEvent.FaultChanged;

import java.util.List;
import java.util.stream.Stream;

/** The rules that hold for the outages of all clients, with a script or with a workload. */
final class OutageRules {
    /** The time that a quick step of a script represents. */
    static final long PAUSE_NANOS = SimTime.SECOND;

    private static final Dossier.Question<List<Interval>> STOPPED =
            part -> part.timeline().timesWithout(part.shard().nodes(), part.endNanos());

    private static final Dossier.Question<List<Span<FaultChanged>>> FAULTS =
            run -> run.timeline().faults().stream()
                    .filter(strike ->
                            run.trace().aftermath().hadEffect(strike.began().fault()))
                    .toList();

    private OutageRules() {}

    /**
     * Whether a miss at {@code callNanos} belongs to the same outage as an earlier one: it follows
     * within a second after the trouble behind that one has ended, or during the same fault.
     */
    static boolean isSameTrouble(Operation earlier, long endNanos, long callNanos, Dossier run) {
        return callNanos <= SimTime.plus(endNanos, PAUSE_NANOS)
                || faults(run).stream()
                        .anyMatch(fault -> fault.contains(earlier.invokedNanos())
                                && fault.contains(callNanos));
    }

    /** The strikes that had an effect. No outage may depend on any other. */
    static List<Span<FaultChanged>> faults(Dossier run) {
        return run.answer(FAULTS);
    }

    /** Whether no client that sent a request has a workload. */
    static boolean isScripted(Dossier run) {
        return run.byClient().keySet().stream()
                .allMatch(client -> run.load().client(client).workload().nanos() == 0);
    }

    /** The time of a client's workload, which ends early if the client stops for good. */
    static Interval askingTime(NodeId client, Dossier run) {
        Interval workload = run.load().client(client).workload();
        long endNanos = Math.min(workload.toNanos(), run.endNanos());
        long stopNanos = run.timeline().timesWithout(List.of(client), run.endNanos()).stream()
                .filter(stop -> stop.toNanos() >= endNanos)
                .mapToLong(Interval::fromNanos)
                .reduce(endNanos, Math::min);
        return workload.within(new Interval(0, stopNanos));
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

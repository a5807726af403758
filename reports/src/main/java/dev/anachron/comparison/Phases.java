package dev.anachron.comparison;

import dev.anachron.base.BinarySearch;
import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.requests.OperationKind;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.check.requests.RequestWaits;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.trace.FaultType;

import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Assigns the requests of one run to the phases before, during and after its faults, from the times
 * at which these were really active.
 */
public final class Phases {
    /** The union of the times in which the faults of each phase were active. */
    private final Map<Phase, List<Interval>> activeTimes = new LinkedHashMap<>();

    private final Set<FaultType> types = EnumSet.noneOf(FaultType.class);
    private final long firstFaultNanos;
    private final Dossier run;

    /** @param rivals all variants of the scenario */
    public Phases(Judged judged, List<Variant> rivals) {
        this.run = judged.dossier();
        List<Interval> all = new ArrayList<>();
        DividingFaults.of(judged.variant(), rivals).forEach((phase, faults) -> {
            List<Interval> times =
                    faults.stream().flatMap(fault -> times(fault, judged)).toList();
            all.addAll(times);
            activeTimes.put(
                    phase,
                    Interval.union(
                            times.stream().filter(time -> time.nanos() > 0).toList()));
            faults.forEach(fault -> types.add(fault.fault().type()));
        });
        this.firstFaultNanos =
                all.stream().mapToLong(Interval::fromNanos).min().orElse(SimTime.NEVER);
    }

    /** When a fault was active. A variant that lacks the fault is divided at the planned times. */
    private static Stream<Interval> times(PlannedFault fault, Judged judged) {
        int plannedIndex = judged.setup().faults().indexOf(fault);
        return plannedIndex < 0
                ? Stream.of(new Interval(fault.atNanos(), DividingFaults.endNanos(fault)))
                : judged.run().faults().stream()
                        .filter(strike -> strike.planned() == plannedIndex)
                        // A fault whose target matched no node never happened.
                        .filter(strike -> strike.nobody().isEmpty() || strike.hadEffect())
                        .flatMap(strike -> times(strike, DividingFaults.lasts(fault), judged));
    }

    /**
     * A fault that is over at once, such as a rolling restart, is active while it keeps a node
     * down.
     */
    private static Stream<Interval> times(FaultReport strike, boolean lasts, Judged judged) {
        if (lasts) {
            boolean healed = strike.untilNanos() < judged.run().simulatedNanos();
            return Stream.of(
                    new Interval(strike.atNanos(), healed ? strike.untilNanos() : SimTime.NEVER));
        }
        return Stream.concat(
                Stream.of(new Interval(strike.atNanos(), strike.atNanos())),
                judged.dossier().timeline().stops().stream()
                        .filter(stop -> stop.began().fault() == strike.number())
                        .map(stop -> new Interval(stop.fromNanos(), stop.toNanos())));
    }

    /**
     * The phase of a request that waited for this time. Any overlap with a fault counts as
     * "during", to keep the healthy phases clean.
     */
    Phase of(long fromNanos, long untilNanos) {
        for (Map.Entry<Phase, List<Interval>> phase : activeTimes.entrySet()) {
            List<Interval> times = phase.getValue();
            int next = BinarySearch.firstIndex(times, time -> time.toNanos() > fromNanos);
            if (next < times.size() && times.get(next).fromNanos() <= untilNanos) {
                return phase.getKey();
            }
        }
        return activeTimes.isEmpty()
                ? Phase.ALL
                : firstFaultNanos <= untilNanos ? Phase.AFTER : Phase.BEFORE;
    }

    public Phase of(Operation request) {
        return of(
                request.invokedNanos(),
                request.invokedNanos() + RequestWaits.waitNanos(request, run.endNanos()));
    }

    /** The answered requests that a row of this run counts. */
    public Stream<Operation> answers(Row row, OperationKind kind) {
        return accounts(row.clients())
                .filter(account -> account.kind() == kind)
                .flatMap(account -> account.answered().stream())
                .filter(answer -> row.phase().equals(Phase.ALL) || row.phase().equals(of(answer)));
    }

    /**
     * The reads, the writes and the lock requests of some clients, as the table tells them apart.
     */
    Stream<RequestAccount> accounts(String clients) {
        return Stream.concat(
                Stream.of(
                        RequestAccount.of(run, true, clients),
                        RequestAccount.of(run, false, clients)),
                RequestAccount.of(run, clients).stream()
                        .filter(account -> account.kind() == OperationKind.LOCK));
    }

    /** All phases that {@link #of} can give, in order. */
    List<Phase> all() {
        return Stream.of(
                        List.of(Phase.ALL, Phase.BEFORE),
                        activeTimes.keySet(),
                        List.of(Phase.AFTER))
                .flatMap(Collection::stream)
                .toList();
    }

    List<FaultType> types() {
        return List.copyOf(types);
    }
}

package dev.anachron.comparison;

import dev.anachron.base.Interval;
import dev.anachron.base.SimTime;
import dev.anachron.scenario.Scenario.Variant;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.trace.FaultType;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the faults that divide a variant's run into the phases before, during and after. The
 * choice depends only on the scenario, never on a run. Faults that all variants share are
 * preferred, so that their phases can be compared.
 */
final class DividingFaults {
    private static final int NAMED_AT_MOST = 3;

    /**
     * The first fiftieth of a run is for its set-up, such as a timer that decides the first
     * election.
     */
    private static final int SET_UP_ONE_IN = 50;

    private DividingFaults() {}

    /**
     * The faults of each phase {@code DURING}, in the order of time. A control (a variant without
     * faults) gets those of another variant.
     *
     * @param rivals all variants of the scenario, even if they do not run
     */
    static Map<Phase, List<PlannedFault>> of(Variant variant, List<Variant> rivals) {
        boolean hasRandomFaults =
                rivals.stream().anyMatch(rival -> !rival.drawn().isNothing());
        List<PlannedFault> ownFaults = candidates(variant.setup());
        List<List<PlannedFault>> faultsOfRivals = rivals.stream()
                .map(rival -> candidates(rival.setup()))
                .filter(faults -> !faults.isEmpty())
                .toList();
        List<PlannedFault> shared = (ownFaults.isEmpty() && !faultsOfRivals.isEmpty()
                        ? faultsOfRivals.getFirst()
                        : ownFaults)
                .stream()
                        .filter(fault -> !hasRandomFaults
                                && faultsOfRivals.stream().allMatch(planned -> has(planned, fault)))
                        .toList();
        boolean control = ownFaults.isEmpty() && variant.drawn().isNothing();
        if (control && (hasRandomFaults || !shared.stream().allMatch(DividingFaults::isFixed))) {
            return Map.of();
        }
        return namedPhases(shared.isEmpty() ? ownFaults : shared, hasRandomFaults);
    }

    /**
     * The faults that may divide the run, by time. One that covers all requests, or ends before
     * them, is part of the set-up instead.
     */
    private static List<PlannedFault> candidates(Setup setup) {
        Interval window = setup.measuring().window().within(new Interval(0, setup.durationNanos()));
        long startNanos = Math.max(window.fromNanos(), setup.durationNanos() / SET_UP_ONE_IN);
        return setup.faults().stream()
                .filter(fault -> fault.atNanos() < window.toNanos())
                .filter(fault -> fault.isTriggered()
                        || isRepeated(fault)
                        || fault.atNanos() > startNanos
                        || (endNanos(fault) > startNanos && endNanos(fault) < window.toNanos()))
                .sorted(Comparator.comparingLong(PlannedFault::atNanos))
                .toList();
    }

    /**
     * Whether a fault of this type begins at this time. Strength and targets may differ, as they
     * often do between variants.
     */
    private static boolean has(List<PlannedFault> faults, PlannedFault wanted) {
        return faults.stream()
                .anyMatch(fault -> fault.atNanos() == wanted.atNanos()
                        && fault.fault().type() == wanted.fault().type());
    }

    private static Map<Phase, List<PlannedFault>> namedPhases(
            List<PlannedFault> faults, boolean hasRandomFaults) {
        List<List<PlannedFault>> groups = overlapping(faults);
        if (hasRandomFaults
                || groups.size() > NAMED_AT_MOST
                || faults.stream().anyMatch(DividingFaults::isRepeated)) {
            return Map.of(new Phase(Phase.Part.DURING, ""), faults);
        }
        List<String> nouns = groups.stream().map(DividingFaults::noun).toList();
        Map<Phase, List<PlannedFault>> phases = new LinkedHashMap<>();
        for (List<PlannedFault> group : groups) {
            String time = Collections.frequency(nouns, noun(group)) == 1
                    ? ""
                    : " at " + SimTime.length(group.getFirst().atNanos());
            phases.put(new Phase(Phase.Part.DURING, noun(group) + time), group);
        }
        return Collections.unmodifiableMap(phases);
    }

    private static List<List<PlannedFault>> overlapping(List<PlannedFault> faults) {
        List<List<PlannedFault>> groups = new ArrayList<>();
        long untilNanos = -1;
        for (PlannedFault fault : faults) {
            if (fault.atNanos() >= untilNanos) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(fault);
            // A restart ends a crash that has no length of its own.
            boolean ends = untilNanos == SimTime.NEVER && fault.fault().type() == FaultType.RESTART;
            untilNanos = Math.max(
                    ends ? 0 : untilNanos, fault.until() == null ? endNanos(fault) : SimTime.NEVER);
        }
        return groups;
    }

    /**
     * The name of a group of overlapping faults. A restart or the like is not named, since it only
     * ends another fault.
     */
    private static String noun(List<PlannedFault> group) {
        List<String> nouns = group.stream()
                .filter(fault -> lasts(fault) || group.size() == 1)
                .map(fault -> fault.fault().type().noun())
                .distinct()
                .toList();
        return nouns.isEmpty() || nouns.size() > 2 ? "faults" : String.join(" and ", nouns);
    }

    static long endNanos(PlannedFault fault) {
        return lasts(fault) ? SimTime.plus(fault.atNanos(), fault.forNanos()) : fault.atNanos();
    }

    /** Whether the fault has a duration. That of a rolling fault is not planned, so it has none. */
    static boolean lasts(PlannedFault planned) {
        return planned.fault().lasts()
                && planned.fault().type().course() != FaultType.Course.ROLLING;
    }

    private static boolean isRepeated(PlannedFault fault) {
        return fault.everyNanos() != SimTime.NEVER;
    }

    private static boolean isFixed(PlannedFault fault) {
        return lasts(fault) && !fault.isTriggered() && !isRepeated(fault);
    }
}

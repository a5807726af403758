package dev.anachron.report.vacuity;

import dev.anachron.engine.Run;
import dev.anachron.fault.Targets;
import dev.anachron.fault.Trigger;
import dev.anachron.fault.membership.Transfer;
import dev.anachron.observation.FaultReport;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.trace.ClusterTimeline;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the faults that had no effect in a run or whose triggers never came, and lists them in
 * words for warnings.
 */
public final class IdleFaults {
    private static final int MAX_LISTED = 5;

    private final Run run;
    private final List<PlannedFault> planned;

    public IdleFaults(Run run, Setup setup) {
        this.run = run;
        this.planned = setup.faults();
    }

    /** Whether there are faults, and each had no effect or never struck. */
    public boolean areAll() {
        return run.vacuous() || (run.faults().isEmpty() && !untriggered().isEmpty());
    }

    /** Why a run whose faults {@linkplain #areAll are all idle} tested nothing, as a clause. */
    public String reason() {
        return "no fault touched anything (" + all() + ")";
    }

    /** The first few idle faults in words; empty for none. */
    String all() {
        return inWords(fault -> true);
    }

    /**
     * The first few idle faults that may surprise, in words. It is no surprise that a leader is not
     * replaced by itself, and {@code SurprisingTargets} reports a leader that was missing.
     */
    String surprising() {
        return inWords(fault -> !isOfLeader(fault) && !missedLeader(fault));
    }

    /** The faults whose triggers never came. */
    private List<String> untriggered() {
        List<String> waiting = new ArrayList<>();
        for (int i = 0; i < planned.size(); i++) {
            int number = i;
            Trigger when = planned.get(i).when();
            if (when != null
                    && run.faults().stream().noneMatch(fault -> fault.planned() == number)) {
                waiting.add("fault " + (i + 1) + " waited in vain for: " + when.text());
            }
        }
        return waiting;
    }

    private String inWords(Predicate<FaultReport> wanted) {
        Stream<FaultReport> struck =
                run.faults().stream().filter(fault -> !fault.hadEffect() && wanted.test(fault));
        List<String> idle = Stream.concat(struck.map(FaultReport::strike), untriggered().stream())
                .toList();
        String some = idle.stream().limit(MAX_LISTED).collect(Collectors.joining("; "));
        int more = idle.size() - MAX_LISTED;
        return more > 0 ? some + "; and " + more + " more" : some;
    }

    private static boolean missedLeader(FaultReport fault) {
        return fault.roles().stream()
                .anyMatch(target -> !target.hadLeader()
                        && Targets.LEADERS.contains(Targets.role(target.word())));
    }

    /** Whether an operator wanted a node to lead that already did. */
    private boolean isOfLeader(FaultReport fault) {
        return fault.planned() < planned.size()
                && planned.get(fault.planned()).fault() instanceof Transfer
                && new ClusterTimeline(run.trace())
                        .leaderships().stream()
                                .anyMatch(role -> role.contains(fault.atNanos())
                                        && fault.parties().contains(role.began().node()));
    }
}

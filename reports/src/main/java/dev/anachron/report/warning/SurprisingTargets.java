package dev.anachron.report.warning;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.SimTime;
import dev.anachron.fault.Targets;
import dev.anachron.fault.process.Gc;
import dev.anachron.observation.FaultReport;
import dev.anachron.observation.FaultReport.RoleTarget;
import dev.anachron.report.Judged;
import dev.anachron.scenario.Setup;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.RoleSpan;

import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Warns of faults whose target role, such as {@code leader}, matched other nodes than a reader
 * would expect: no node led at that time, the role changed during the fault, or the store has no
 * leader.
 */
record SurprisingTargets(Judged judged) {
    /**
     * With more faults of one type than this there is no warning, since some are expected to strike
     * during an election.
     */
    private static final int ALIKE_AT_MOST = 4;

    /**
     * The warnings of a run; none for random faults, which often strike during an election by no
     * mistake of the scenario.
     */
    static Stream<Warning> of(Judged judged) {
        if (judged.dossier().clientsOnly() || !judged.variant().drawn().isNothing()) {
            return Stream.empty();
        }
        SurprisingTargets run = new SurprisingTargets(judged);
        return Stream.of(run.first(run::withoutLeader), run.first(run::changedRole), run.neverLed())
                .flatMap(Optional::stream);
    }

    private Optional<Warning> first(BiFunction<FaultReport, RoleTarget, Optional<Warning>> test) {
        return judged.faults().stream()
                .flatMap(fault -> fault.roles().stream()
                        .flatMap(target -> test.apply(fault, target).stream()))
                .findFirst();
    }

    private Optional<Warning> withoutLeader(FaultReport fault, RoleTarget target) {
        long alike = judged.setup().faults().stream()
                .filter(plannedFault -> plannedFault.fault().type() == fault.type())
                .count();
        if (alike > ALIKE_AT_MOST
                || target.hadLeader()
                || Targets.role(target.word()).equals(Targets.FOLLOWER)) {
            return Optional.empty();
        }
        String result = ", so '" + target.word() + "' in the " + fault.type().noun() + " matched "
                + (target.nodes().isEmpty() ? "none." : "every live node.");
        return Optional.of(Warning.besideAnswer(
                "No node led at " + SimTime.moment(fault.atNanos()) + result,
                "No node led at the time" + result));
    }

    private Optional<Warning> changedRole(FaultReport fault, RoleTarget target) {
        boolean ofLeader = Targets.LEADERS.contains(Targets.role(target.word()));
        boolean matchedAll = !target.hadLeader() && target.nodes().size() > 1;
        if (fault.type().deposesLeader()
                || target.nodes().isEmpty()
                || matchedAll
                || strikesAgain(fault)) {
            return Optional.empty();
        }
        NodeId struck = target.nodes().getFirst();
        Shards shards = judged.setup().cluster().shards();
        String stayed = "The " + fault.type().noun() + " stayed with ";
        String advice = fault.type() == FaultType.GARBAGE_COLLECTION
                ? "; 'retarget: true' lets it follow the role."
                : ".";
        RoleSpan next = judged.timeline().leaderships().stream()
                .filter(led ->
                        led.fromNanos() > fault.atNanos() && led.fromNanos() < fault.untilNanos())
                .filter(led -> ofLeader
                        ? !led.node().equals(struck)
                                && Objects.equals(shards.home(led.node()), shards.home(struck))
                        : target.nodes().contains(led.node()))
                .findFirst()
                .orElse(null);
        if (next == null || isPartOfDeposal(fault, next.fromNanos())) {
            return Optional.empty();
        }
        String change = ofLeader
                ? struck + " after " + next.node() + " replaced it as leader at "
                : next.node() + " after it became leader at ";
        String whom = ofLeader ? "a node that no longer led" : "a follower that became leader";
        return Optional.of(Warning.besideAnswer(
                stayed + change + SimTime.moment(next.fromNanos()) + advice,
                stayed + whom + advice));
    }

    private boolean strikesAgain(FaultReport fault) {
        return judged.setup().faults().get(fault.planned()).everyNanos() != SimTime.NEVER;
    }

    /**
     * A leader's wrong clock is meant to matter after another fault has deposed it, as with leases.
     */
    private boolean isPartOfDeposal(FaultReport fault, long atNanos) {
        return fault.type() == FaultType.CLOCK
                && judged.faults().stream()
                        .anyMatch(other -> other.type().deposesLeader()
                                && other.atNanos() <= atNanos
                                && atNanos < other.untilNanos());
    }

    /**
     * Warns of pauses that follow the leader of a leaderless store. The other checks miss them,
     * since they have no target when their fault strikes.
     */
    private Optional<Warning> neverLed() {
        Setup.Cluster cluster = judged.setup().cluster();
        boolean followsLeader = judged.setup().faults().stream()
                .anyMatch(planned -> planned.fault() instanceof Gc gc
                        && gc.retargets()
                        && gc.targets().stream()
                                .map(Targets::role)
                                .anyMatch(Targets.LEADERS::contains));
        String text =
                "This store has no leader, so 'leader' in the garbage collection matched none.";
        return followsLeader
                        && cluster.service(cluster.shards().all().getFirst()).leaderless()
                ? Optional.of(Warning.besideAnswer(text))
                : Optional.empty();
    }
}

package dev.anachron.report;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.history.Operation;
import dev.anachron.observation.FaultReport;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ScriptStep;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Service;
import dev.anachron.trace.FaultType;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the places where a scenario did something else than its text suggests. */
final class UnintendedEffects {
    private UnintendedEffects() {}

    static Stream<Warning> of(Judged judged) {
        return judged.dossier().clientsOnly()
                ? Stream.empty()
                : Stream.of(
                                restartOfRunningNode(judged).map(text -> new Warning(text, false)),
                                // Beside a variant whose replica answers, passing the read on is
                                // the remedy.
                                passedOnRead(judged).map(text -> new Warning(text, true)),
                                noReplica(judged.variant().setup())
                                        .map(text -> new Warning(text, false)))
                        .flatMap(Optional::stream);
    }

    private static Optional<String> restartOfRunningNode(Judged judged) {
        List<FaultReport> faults =
                judged.variant().drawn().isNothing() ? judged.run().faults() : List.of();
        List<FaultReport> crashes = faults.stream()
                .filter(one -> one.type() == FaultType.CRASH || one.type() == FaultType.POWER_CUT)
                .toList();
        for (FaultReport restart :
                faults.stream().filter(one -> one.type() == FaultType.RESTART).toList()) {
            List<NodeId> stayDown =
                    down(crashes, restart.atNanos(), judged.run().simulatedNanos());
            List<NodeId> wereDown = down(crashes, restart.atNanos(), restart.atNanos());
            if (!stayDown.isEmpty()
                    && !restart.parties().isEmpty()
                    && restart.parties().stream().noneMatch(wereDown::contains)) {
                return Optional.of("The restart at " + SimTime.moment(restart.atNanos())
                        + " struck the running " + NodeId.list(restart.parties())
                        + ", while the crashed " + NodeId.list(stayDown)
                        + " stayed down; 'for' in a crash starts the same node again.");
            }
        }
        return Optional.empty();
    }

    /** The nodes that were down for this whole time. */
    private static List<NodeId> down(List<FaultReport> crashes, long fromNanos, long untilNanos) {
        return crashes.stream()
                .filter(one -> one.atNanos() <= fromNanos && one.untilNanos() >= untilNanos)
                .flatMap(one -> one.parties().stream())
                .distinct()
                .toList();
    }

    private static Optional<String> passedOnRead(Judged judged) {
        Setup setup = judged.variant().setup();
        Service service = setup.cluster().service(setup.cluster().shards().all().get(0));
        Map<Integer, Operation> operations = Steps.operations(setup.script(), judged);
        for (int i = 0; i < setup.script().size(); i++) {
            ScriptStep step = setup.script().get(i);
            Operation read = operations.get(i);
            NodeId asked = step.asks();
            if (asked != null
                    && read != null
                    && read.isRead()
                    && read.ok()
                    && read.servedBy() != null
                    && !asked.equals(read.servedBy())) {
                boolean strong = !service.readsAnywhere(level(step, setup))
                        && service.reads().stream().anyMatch(service::readsAnywhere);
                return Optional.of(step.client() + " asked " + asked + " at "
                        + SimTime.moment(read.invokedNanos()) + ", but " + read.servedBy()
                        + " answered that read."
                        + (strong
                                ? " A strong read is passed on to the leader; a weaker 'consistency' lets "
                                        + asked + " answer."
                                : ""));
            }
        }
        return Optional.empty();
    }

    private static ConsistencyLevel level(ScriptStep step, Setup setup) {
        return Optional.ofNullable(step.level())
                .orElseGet(() -> setup.clients().stream()
                        .map(Setup.ClientPlan::settings)
                        .filter(client -> client.id().equals(step.client()))
                        .findFirst()
                        .orElseThrow()
                        .levels()
                        .reads());
    }

    private static Optional<String> noReplica(Setup setup) {
        List<NodeId> nodes = setup.cluster().nodes();
        return setup.cluster().protocol().name().equals("primary-backup")
                        && setup.cluster().settings().has("watchers")
                        && nodes.size() > 1
                        && setup.cluster().settings().number("watchers") == nodes.size() - 1
                ? Optional.of("'nodes' includes the watchers, so only " + nodes.get(0)
                        + " holds data, and no replica can be promoted.")
                : Optional.empty();
    }
}

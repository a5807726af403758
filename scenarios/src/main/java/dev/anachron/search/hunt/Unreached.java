package dev.anachron.search.hunt;

import dev.anachron.load.nemesis.RandomFaultKind;
import dev.anachron.load.section.MessageTypes;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.StepRule;
import dev.anachron.step.StepMonitor;
import dev.anachron.subject.Promise;

import java.util.List;

/**
 * What a hunt never reached or tested, so that its report can name these gaps.
 *
 * @param messages the protocol's types that were never sent
 * @param faults the kinds that never had an effect
 * @param rules the declared rules that no step could have broken
 * @param lacksRules whether nodes elect leaders and keep logs, but their protocol declares no rules
 */
public record Unreached(
        List<Situation> situations,
        List<String> messages,
        List<RandomFaultKind> faults,
        List<StepRule> rules,
        boolean lacksRules) {
    static Unreached by(HuntStatistics runs, HuntedScenario hunted) {
        Setup.Cluster cluster = hunted.calm.cluster();
        List<StepRule> rules =
                StepMonitor.rules(cluster, cluster.shards().all().getFirst()).rules();
        return new Unreached(
                Situation.missing(runs.situations()),
                MessageTypes.ofNodes(cluster.protocol()).stream()
                        .filter(type -> !runs.messages().contains(type))
                        .toList(),
                hunted.kinds.stream()
                        .filter(kind -> kind != RandomFaultKind.BYZANTINE
                                || hunted.scope.faults().contains(kind))
                        .filter(kind -> !runs.faults().containsKey(kind.text()))
                        .toList(),
                rules.stream()
                        .filter(rule -> hunted.scope.judges(Promise.of(rule))
                                && !runs.tested().containsKey(rule.text()))
                        .toList(),
                rules.isEmpty()
                        && runs.situations().containsAll(List.of(Situation.LEADER, Situation.LOG)));
    }
}

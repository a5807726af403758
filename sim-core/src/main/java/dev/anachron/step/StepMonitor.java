package dev.anachron.step;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.StepRule;
import dev.anachron.spi.StepRules;
import dev.anachron.trace.BrokenRule;
import dev.anachron.trace.CheckedSteps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks a protocol's {@link StepRules} while a run goes on. The engine reports each node's steps
 * to its {@link NodeSteps}, and reads the result here.
 */
public final class StepMonitor {
    private final Map<NodeId, NodeSteps> nodes = new LinkedHashMap<>();
    private final List<ConsensusGroup> groups = new ArrayList<>();
    private final Map<StepRule, BrokenRule> broken = new LinkedHashMap<>();

    /** Watches the nodes of each shard whose protocol declares rules. */
    public StepMonitor(Setup setup) {
        Setup.Cluster cluster = setup.cluster();
        boolean wrongClocks = cluster.clocks().values().stream()
                        .anyMatch(clock -> clock.driftPpb() != 0)
                || setup.faults().stream()
                        .anyMatch(fault ->
                                fault.fault().failureModes().contains(FailureMode.WRONG_CLOCKS));
        for (Shards.Shard shard : cluster.shards().all()) {
            StepRules rules = wrongClocks
                    ? rules(cluster, shard).without(StepRule.READS_SEE_COMMITS)
                    : rules(cluster, shard);
            if (!rules.rules().isEmpty()) {
                ConsensusGroup group = new ConsensusGroup(shard.nodes(), rules, broken);
                groups.add(group);
                nodes.putAll(group.nodes);
            }
        }
    }

    /** The rules of a shard; none if its versions differ in them. */
    public static StepRules rules(Setup.Cluster cluster, Shards.Shard shard) {
        Deployment deployment = cluster.deployment(shard);
        StepRules rules = cluster.protocol().stepRules(deployment);
        boolean shared = cluster.versions().values().stream()
                .allMatch(version -> rules.equals(version.protocol()
                        .stepRules(new Deployment(
                                deployment.nodes(), deployment.regions(), version.settings()))));
        return shared ? rules : StepRules.NONE;
    }

    /** Null for a party without rules. */
    public @Nullable NodeSteps of(NodeId party) {
        return nodes.get(party);
    }

    public boolean hasBrokenRule() {
        return !broken.isEmpty();
    }

    public CheckedSteps result() {
        Map<StepRule, Long> tests = new LinkedHashMap<>();
        BrokenRule contradiction = null;
        for (ConsensusGroup group : groups) {
            group.rules.rules().forEach(rule -> tests.merge(rule, group.tests(rule), Long::sum));
            contradiction = contradiction == null ? group.contradiction() : contradiction;
        }
        return new CheckedSteps(
                Collections.unmodifiableMap(tests),
                Collections.unmodifiableMap(broken),
                contradiction);
    }
}

package dev.anachron.step;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.spi.StepRule;
import dev.anachron.spi.StepRules;
import dev.anachron.trace.BrokenRule;
import dev.anachron.trace.FactContradictions;
import dev.anachron.trace.LogStates;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that share a log, with all checks of their rules ({@link StepCheck}). The checks ask it
 * whether a rule applies and whether some nodes are a quorum, and report broken rules to it.
 */
final class ConsensusGroup {
    final List<NodeId> ids;
    final StepRules rules;
    final Map<NodeId, NodeSteps> nodes = new LinkedHashMap<>();
    final LogStates logs = new LogStates(false);
    final FactContradictions contradictions = new FactContradictions();
    final EpochCheck epochs;
    final ReadCheck reads;
    final AcknowledgementCheck acknowledgements;
    final MembershipCheck membership = new MembershipCheck(this);
    final StepCheck[] checks;

    long nowNanos;

    /** The highest epoch of any role. */
    long latestEpoch;

    /** Whether an operator has asked for other members. */
    boolean reconfigured;

    private final Map<StepRule, long[]> testCounts = new EnumMap<>(StepRule.class);
    private final Map<StepRule, BrokenRule> broken;
    private @Nullable BrokenRule contradiction;

    ConsensusGroup(List<NodeId> ids, StepRules rules, Map<StepRule, BrokenRule> broken) {
        this.ids = ids;
        this.rules = rules;
        this.broken = broken;
        this.epochs = new EpochCheck(this);
        this.reads = new ReadCheck(this);
        this.acknowledgements = new AcknowledgementCheck(this);
        this.checks = new StepCheck[] {
            epochs,
            new VoteCheck(this),
            acknowledgements,
            new CommitCheck(this),
            new ProposalCheck(this),
            new StateCheck(this),
            reads
        };
        rules.rules().forEach(rule -> testCounts.put(rule, new long[1]));
        ids.forEach(id -> nodes.put(id, new NodeSteps(id, nodes.size(), this)));
    }

    /**
     * Whether a rule is to be checked: it applies, is not yet broken, and no facts have
     * contradicted each other. If so, this counts one test of it.
     */
    boolean checks(StepRule rule) {
        long[] count = testCounts.get(rule);
        if (count == null || contradiction != null || broken.containsKey(rule)) {
            return false;
        }
        count[0]++;
        return true;
    }

    long tests(StepRule rule) {
        return Objects.requireNonNull(testCounts.get(rule))[0];
    }

    /**
     * Records a broken rule.
     *
     * @param what a clause about this moment
     */
    void report(StepRule rule, String what, @Nullable Noted... facts) {
        contradiction = contradictions.of(ids);
        if (contradiction == null) {
            broken.put(
                    rule,
                    new BrokenRule(
                            nowNanos,
                            "At " + SimTime.moment(nowNanos) + " " + what + ".",
                            what,
                            Stream.of(facts).filter(Objects::nonNull).distinct().toList()));
        }
    }

    @Nullable
    BrokenRule contradiction() {
        return contradiction;
    }

    /**
     * Null if the nodes that {@code counts} accepts are a quorum of each group of voters. Otherwise
     * a text such as "only n1; a quorum is 2 of 3".
     *
     * @param size 0 for a majority
     */
    @Nullable
    String belowQuorum(List<List<NodeId>> voters, int size, Predicate<NodeSteps> counts) {
        Predicate<NodeId> counted = id -> {
            NodeSteps node = nodes.get(id);
            return node != null && counts.test(node);
        };
        for (List<NodeId> group : voters) {
            int needed = size > 0 ? size : group.size() / 2 + 1;
            int count = 0;
            for (NodeId id : group) {
                count += counted.test(id) ? 1 : 0;
            }
            if (count < needed) {
                return (count == 0 ? "" : "only ")
                        + NodeId.list(group.stream().filter(counted).toList()) + "; a quorum is "
                        + needed + " of " + group.size();
            }
        }
        return null;
    }
}

package dev.anachron.step;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.StepRule;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a committed entry is stored by a quorum, and that a leader commits only up to an
 * entry of its own term. Only the latest committed entry is checked, since a log with it has all
 * earlier ones.
 */
final class CommitCheck implements StepCheck {
    private final ConsensusGroup group;
    private long highestIndex;

    /**
     * The fact of the present handler that commits more than any before, and the node's term then.
     */
    private @Nullable Noted advance;

    private long term;

    /** The fact of the present handler by which the node's log may have lost entries. */
    private @Nullable Noted loss;

    private @Nullable Committed latest;

    private record Committed(Noted noted, Version entry, List<List<NodeId>> voters) {}

    CommitCheck(ConsensusGroup group) {
        this.group = group;
    }

    @Override
    public void noted(Noted noted, NodeSteps node) {
        Fact fact = noted.fact();
        long index = fact instanceof Fact.Commit commit
                ? commit.index()
                : fact instanceof Fact.Apply apply ? apply.entry().position() : 0;
        if (index > highestIndex) {
            highestIndex = index;
            advance = noted;
            term = node.log.leads() && fact instanceof Fact.Commit ? node.log.term() : 0;
        } else if (fact instanceof Fact.Truncate || fact instanceof Fact.Recover) {
            loss = noted;
        }
    }

    @Override
    public void ended(NodeSteps node) {
        Fact.Append entry = node.log.entry(highestIndex);
        if (advance != null && entry != null && !node.voters().isEmpty()) {
            latest = new Committed(advance, entry.entry(), node.voters());
            checkQuorum(latest, null);
            checkTerm(latest);
        } else if (loss != null && latest != null) {
            checkQuorum(latest, loss);
        }
        advance = null;
        loss = null;
    }

    private void checkQuorum(Committed committed, @Nullable Noted lost) {
        if (!group.checks(StepRule.COMMITTED_ON_QUORUM)) {
            return;
        }
        String shortfall = group.belowQuorum(
                committed.voters(),
                group.rules.commitQuorum(),
                node -> node.stores(committed.entry()));
        if (shortfall != null) {
            String action = lost == null
                    ? committed.noted().node() + " committed "
                    : lost.node() + " lost the committed entry ";
            group.report(
                    StepRule.COMMITTED_ON_QUORUM,
                    action + committed.entry() + ", which was then stored by " + shortfall,
                    committed.noted(),
                    lost);
        }
    }

    private void checkTerm(Committed committed) {
        Version entry = committed.entry();
        if (term > 0
                && group.checks(StepRule.COMMITTED_IN_OWN_TERM)
                && entry.epoch() != term
                && committed.voters().stream()
                        .anyMatch(all -> group.belowQuorum(
                                        List.of(all), all.size(), node -> node.stores(entry))
                                != null)) {
            group.report(
                    StepRule.COMMITTED_IN_OWN_TERM,
                    committed.noted().node() + ", the leader of term " + term + ", committed up to "
                            + entry + ", an entry of term " + entry.epoch()
                            + " that not all nodes had",
                    committed.noted());
        }
    }
}

package dev.anachron.step;

import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.StepRule;
import dev.anachron.trace.TraceEvent.Noted;

import org.jspecify.annotations.Nullable;

/**
 * Checks that followers keep what they acknowledged, and that a leader's matchIndex is true. An
 * entry counts as acknowledged if the handler that stored it sent something to another node.
 */
final class AcknowledgementCheck implements StepCheck {
    private final ConsensusGroup group;

    /** For each node, the fact about the last entry that it acknowledged. */
    private final @Nullable Noted[] acknowledged;

    /**
     * The facts of the present handler by which the node's log grew, and by which that log may have
     * lost entries.
     */
    private @Nullable Noted gain;

    private @Nullable Noted loss;

    AcknowledgementCheck(ConsensusGroup group) {
        this.group = group;
        this.acknowledged = new Noted[group.ids.size()];
    }

    @Override
    public void noted(Noted noted, NodeSteps node) {
        if (storedEntry(noted).position() > 0) {
            gain = noted;
        } else if (noted.fact() instanceof Fact.Truncate || noted.fact() instanceof Fact.Recover) {
            loss = noted;
        }
    }

    private static Version storedEntry(Noted noted) {
        return switch (noted.fact()) {
            case Fact.Append append -> append.entry();
            case Fact.Accepted accepted -> accepted.proposal();
            case Fact.Snapshot snapshot when snapshot.installed() -> snapshot.last();
            default -> Version.NONE;
        };
    }

    @Override
    public void ended(NodeSteps node) {
        Noted last = acknowledged[node.index];
        if (last != null
                && loss != null
                && group.checks(StepRule.ACKNOWLEDGED_ENTRIES_STAY)
                && isLost(last, loss, node)) {
            report(last, loss, node);
            last = null;
        }
        // A leader may send entries while it writes them (Raft dissertation, section 10.2.1).
        boolean acknowledges = gain != null
                && node.sends
                && !node.log.leads()
                && (last == null
                        || storedEntry(last).position() < storedEntry(gain).position());
        acknowledged[node.index] = acknowledges ? gain : last;
        gain = null;
        loss = null;
    }

    private static boolean isLost(Noted last, Noted loss, NodeSteps node) {
        if (loss.fact() instanceof Fact.Recover recover) {
            return Math.max(recover.lastIndex(), node.log.base().position())
                    < storedEntry(last).position();
        }
        return !(last.fact() instanceof Fact.Accepted) && !node.stores(storedEntry(last));
    }

    private void report(Noted lastAcknowledged, Noted lossFact, NodeSteps node) {
        String what = storedEntry(lastAcknowledged) + ", which it had acknowledged at "
                + SimTime.moment(lastAcknowledged.atNanos());
        if (lossFact.fact() instanceof Fact.Recover) {
            group.report(
                    StepRule.ACKNOWLEDGED_ENTRIES_STAY,
                    node.id + " restarted without " + what,
                    lastAcknowledged,
                    lossFact);
        } else if (storedEntry(lastAcknowledged).epoch() == group.latestEpoch) {
            group.report(
                    StepRule.ACKNOWLEDGED_ENTRIES_STAY,
                    node.id + " removed " + what + ", although no later term had begun",
                    lastAcknowledged,
                    lossFact);
        }
    }

    /** Checks what a leader believes after a message of this follower. */
    void checkMatchIndex(NodeSteps leader, NodeSteps follower) {
        long index = leader.state.matchIndex(follower.id);
        if (index <= 0
                || leader.log.term() < group.latestEpoch
                || !group.checks(StepRule.TRUE_MATCH_INDEX)) {
            return;
        }
        Fact.Append entry = leader.log.entry(index);
        if (entry == null ? index > leader.log.lastIndex() : !follower.stores(entry.entry())) {
            group.report(
                    StepRule.TRUE_MATCH_INDEX,
                    leader.id + " believed that " + follower.id + " had its log up to index "
                            + index + ", but "
                            + (entry == null
                                    ? "that log was shorter"
                                    : follower.id + " did not have " + entry.entry()),
                    leader.role);
        }
    }
}

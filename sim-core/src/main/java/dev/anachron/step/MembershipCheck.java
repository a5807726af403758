package dev.anachron.step;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.spi.Fact;
import dev.anachron.spi.StepRule;
import dev.anachron.trace.LogState;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the quorums before and after a leader's change of members overlap, also with those of
 * unfinished changes.
 */
final class MembershipCheck {
    private final ConsensusGroup group;

    /** The entry of the latest change. */
    private Version latest = Version.NONE;

    MembershipCheck(ConsensusGroup group) {
        this.group = group;
    }

    /** Checks a step in which a leader only appended an entry, and got other voters. */
    void changed(
            NodeSteps leader, Noted append, List<List<NodeId>> before, List<List<NodeId>> after) {
        String mistakeText =
                before.isEmpty() || after.isEmpty() || !group.checks(StepRule.SAFE_RECONFIGURATION)
                        ? null
                        : mistake(leader.log, before, after);
        if (mistakeText != null) {
            group.report(
                    StepRule.SAFE_RECONFIGURATION,
                    leader.id + " changed the members " + mistakeText,
                    append);
        }
        latest = ((Fact.Append) append.fact()).entry();
    }

    private @Nullable String mistake(
            LogState log, List<List<NodeId>> before, List<List<NodeId>> after) {
        if (latest.epoch() == log.term() && latest.position() > log.committed()) {
            return "before its last change, " + latest + ", was committed";
        } else if (before.size() > 1 || after.size() > 1) {
            return null;
        }
        List<NodeId> old = before.getFirst();
        List<NodeId> next = after.getFirst();
        if (group.ids.stream()
                        .filter(id -> old.contains(id) != next.contains(id))
                        .count()
                > 1) {
            return "from " + NodeId.list(old) + " to " + NodeId.list(next) + " in one step";
        }
        Fact.Append committed = log.entry(log.committed());
        return (committed == null ? log.base() : committed.entry()).epoch() == log.term()
                ? null
                : "before an entry of its term " + log.term() + " was committed";
    }
}

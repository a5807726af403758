package dev.anachron.step;

import dev.anachron.base.NodeId;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.StepRule;
import dev.anachron.trace.TraceEvent.Noted;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a leader which answers a strong read knows all earlier commits, and has heard a
 * quorum since the request (Raft dissertation, section 6.4).
 */
final class ReadCheck implements StepCheck {
    private final ConsensusGroup group;

    /**
     * By receiver and sender, the latest message received, as its number in the order of sending.
     */
    private final long[][] heard;

    /** By client, its latest read. */
    private final Map<NodeId, Asked> reads = new LinkedHashMap<>();

    private final List<Noted> answers = new ArrayList<>();

    /** The commit of the highest index. */
    private @Nullable Noted commit;

    /**
     * The first message of a read, the latest commit at its arrival, and whether all its attempts
     * were strong.
     */
    private record Asked(long serial, long number, @Nullable Noted commit, boolean strong) {}

    ReadCheck(ConsensusGroup group) {
        this.group = group;
        this.heard = new long[group.ids.size()][group.ids.size()];
    }

    void heard(NodeSteps receiver, NodeSteps sender, long number) {
        heard[receiver.index][sender.index] = Math.max(heard[receiver.index][sender.index], number);
    }

    void asked(Request request, long number) {
        Asked before = reads.get(request.client());
        boolean strong = request.level().equals(ConsistencyLevel.STRONG);
        if (before == null || before.serial() < request.serial()) {
            reads.put(request.client(), new Asked(request.serial(), number, commit, strong));
        } else if (before.serial() == request.serial() && !strong) {
            reads.put(request.client(), new Asked(request.serial(), before.number(), null, false));
        }
    }

    @Override
    public void noted(Noted noted, NodeSteps node) {
        if (noted.fact() instanceof Fact.Served && node.log.leads()) {
            answers.add(noted);
        } else if (noted.fact() instanceof Fact.Commit next && next.index() > index(commit)) {
            commit = noted;
        }
    }

    @Override
    public void ended(NodeSteps node) {
        for (int i = 0; i < answers.size(); i++) {
            check(answers.get(i), node);
        }
        answers.clear();
    }

    private void check(Noted answer, NodeSteps leader) {
        Fact.Served served = (Fact.Served) answer.fact();
        Asked read = reads.get(served.client());
        if (read == null || read.serial() != served.serial() || !read.strong()) {
            return;
        }
        long knownIndex = Math.max(leader.log.committed(), leader.log.lastInState());
        if (group.checks(StepRule.READS_SEE_COMMITS) && knownIndex < index(read.commit())) {
            group.report(
                    StepRule.READS_SEE_COMMITS,
                    leader.id + " answered a read of " + served.client().owner()
                            + " with commit index "
                            + knownIndex + ", although index " + index(read.commit())
                            + " was committed before the request arrived",
                    read.commit(),
                    answer);
        }
        if (group.reconfigured || !group.checks(StepRule.READS_CONFIRMED_BY_QUORUM)) {
            return;
        }
        String shortfall = group.belowQuorum(
                leader.voters(),
                group.rules.commitQuorum(),
                steps -> steps == leader || heard[leader.index][steps.index] > read.number());
        if (shortfall != null) {
            group.report(
                    StepRule.READS_CONFIRMED_BY_QUORUM,
                    leader.id + " answered a read of " + served.client().owner()
                            + ", although since the request it had been confirmed by " + shortfall,
                    answer);
        }
    }

    private static long index(@Nullable Noted commit) {
        return commit == null ? 0 : ((Fact.Commit) commit.fact()).index();
    }
}

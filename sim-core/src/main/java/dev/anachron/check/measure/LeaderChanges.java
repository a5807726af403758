package dev.anachron.check.measure;

import dev.anachron.base.SimTime;
import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.MeasureWording;
import dev.anachron.check.Silence;
import dev.anachron.spi.Fact;
import dev.anachron.subject.Family;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How often another node became the leader. A leader that is elected again is no change, nor is a
 * hand-over to the preferred node at the start.
 */
public final class LeaderChanges extends AbstractMeasure {
    public LeaderChanges() {
        super(
                "leader-changes",
                Family.RECOVERY,
                MeasureWording.count("leader change(s)", "the leader changed # time(s)")
                        .atZero("the leader did not change"),
                "How often another node than the last leader was elected in the measuring window; the shards' together."
                        + " A hand-over to the preferred node at the start does not count.");
    }

    @Override
    public double measure(Dossier run) {
        return Silence.of(run)
                ? Double.NaN
                : run.parts().stream().mapToLong(LeaderChanges::inShard).sum();
    }

    private static long inShard(Dossier shard) {
        // A second leader of one epoch counts, but not a deposed one that starts again as it was.
        List<RoleSpan> leaders = new ArrayList<>();
        for (RoleSpan role : shard.timeline().rolesAsNoted()) {
            if (role.leads()
                    && (leaders.isEmpty() || role.epoch() >= leaders.getLast().epoch())) {
                leaders.add(role);
            }
        }
        boolean handedOver =
                leaders.size() > 1 && isHandOverAtStart(leaders.get(0), leaders.get(1), shard);
        return IntStream.range(handedOver ? 2 : 1, leaders.size())
                .filter(i -> !leaders.get(i).node().equals(leaders.get(i - 1).node()))
                .filter(i -> shard.load()
                        .measuring()
                        .window()
                        .contains(leaders.get(i).fromNanos()))
                .count();
    }

    /**
     * A leader that hands over runs all the time, and votes for its successor. One that has failed
     * does not.
     */
    private static boolean isHandOverAtStart(RoleSpan first, RoleSpan second, Dossier shard) {
        long untilNanos = shard.load().preferredLeaders().stream()
                .filter(leader -> leader.node().equals(second.node()))
                .mapToLong(leader -> SimTime.plus(first.fromNanos(), leader.handOverNanos()))
                .findFirst()
                .orElse(-1);
        for (Noted noted : shard.trace().events().noted(Fact.Voted.class)) {
            if (noted.atNanos() > untilNanos) {
                break;
            } else if (noted.node().equals(first.node())
                    && noted.fact() instanceof Fact.Voted vote
                    && vote.candidate().equals(second.node())
                    && vote.epoch() == second.epoch()) {
                return shard.timeline()
                                .stoppedNanos(first.node(), first.fromNanos(), noted.atNanos())
                        == 0;
            }
        }
        return false;
    }

    @Override
    public boolean followsWindow() {
        return true;
    }
}

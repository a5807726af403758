package dev.anachron.check.measure;

import dev.anachron.check.AbstractMeasure;
import dev.anachron.check.Dossier;
import dev.anachron.check.Silence;
import dev.anachron.trace.RoleSpan;

import java.util.List;
import java.util.stream.IntStream;

/** How often another node became the leader. A leader that is elected again is no change. */
public final class LeaderChanges extends AbstractMeasure {
    public static final String NAME = "leader-changes";

    public LeaderChanges() {
        super(
                NAME,
                "How often another node than the last leader was elected in the measuring window; the shards' together.");
    }

    @Override
    public double measure(Dossier run) {
        return Silence.of(run)
                ? Double.NaN
                : run.parts().stream().mapToLong(LeaderChanges::inShard).sum();
    }

    private static long inShard(Dossier shard) {
        List<RoleSpan> leaders = shard.timeline().elections();
        return IntStream.range(1, leaders.size())
                .filter(i -> !leaders.get(i).node().equals(leaders.get(i - 1).node()))
                .filter(i -> shard.load()
                        .measuring()
                        .window()
                        .contains(leaders.get(i).fromNanos()))
                .count();
    }

    @Override
    public boolean followsWindow() {
        return true;
    }
}

package dev.anachron.answer;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measures;
import dev.anachron.report.Findings;
import dev.anachron.report.Judged;
import dev.anachron.trace.RoleSpan;
import dev.anachron.trace.TraceEvent.ProcessChanged;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A leader that lost its role while no other node took over. The answer says so, because "0 leader
 * changes" would sound like a healthy run.
 *
 * @param crashed whether a crash ended its leadership; otherwise it stepped down
 */
record UnreplacedLeader(NodeId node, boolean crashed, boolean ledAgain) {
    /** Such a leader of the run; of several, one that never led again. */
    static Optional<UnreplacedLeader> of(Judged judged) {
        return Findings.number(judged, Measures.LEADER_CHANGES) == 0
                ? judged.dossier().parts().stream()
                        .flatMap(UnreplacedLeader::inShard)
                        .min(Comparator.comparing(UnreplacedLeader::ledAgain))
                : Optional.empty();
    }

    private static Stream<UnreplacedLeader> inShard(Dossier shard) {
        List<RoleSpan> all = shard.timeline().leaderships();
        return all.stream().filter(leadership -> leadership.ended() != null).flatMap(leadership -> {
            List<RoleSpan> later = all.subList(all.indexOf(leadership) + 1, all.size());
            return later.stream().allMatch(next -> next.node().equals(leadership.node()))
                    ? Stream.of(new UnreplacedLeader(
                            leadership.node(),
                            leadership.ended() instanceof ProcessChanged,
                            !later.isEmpty()))
                    : Stream.empty();
        });
    }

    String clause() {
        String loss = crashed ? "crashed" : "was deposed";
        return ledAgain
                ? "the leader did not change: " + node + " " + loss + " and led again"
                : "the leader " + loss + ", but no other node took over";
    }
}

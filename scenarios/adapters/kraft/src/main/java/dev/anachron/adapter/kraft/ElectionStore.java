package dev.anachron.adapter.kraft;

import dev.anachron.base.NodeId;
import dev.anachron.host.Journal;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Outbox;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.QuorumStateStore;
import org.apache.kafka.raft.generated.QuorumStateData;
import org.apache.kafka.server.common.KRaftVersion;

/**
 * KRaft's file {@code quorum-state}, on the node's journal. It keeps the same fields, and is
 * flushed at each write, too.
 */
final class ElectionStore implements QuorumStateStore {
    private final Journal journal;
    private final Outbox out;
    private final List<NodeId> nodes;
    private Optional<Election> latest;

    private record Election(int epoch, int leader, int voted, List<Integer> voters) {
        static Election of(QuorumStateData data) {
            return new Election(
                    data.leaderEpoch(),
                    data.leaderId(),
                    data.votedId(),
                    data.currentVoters().stream()
                            .map(QuorumStateData.Voter::voterId)
                            .sorted()
                            .toList());
        }

        boolean hasVoteOf(Election other) {
            return epoch == other.epoch && voted == other.voted;
        }

        ElectionState state() {
            return ElectionState.fromQuorumStateData(new QuorumStateData()
                    .setLeaderEpoch(epoch)
                    .setLeaderId(leader)
                    .setVotedId(voted)
                    .setCurrentVoters(voters.stream()
                            .map(id -> new QuorumStateData.Voter().setVoterId(id))
                            .toList()));
        }
    }

    ElectionStore(Journal journal, Outbox out, List<NodeId> nodes) {
        this.journal = journal;
        this.out = out;
        this.nodes = nodes;
        this.latest = journal.recovered().stream()
                .filter(Election.class::isInstance)
                .map(Election.class::cast)
                .reduce((earlier, later) -> later);
    }

    @Override
    public Optional<ElectionState> readElectionState() {
        return latest.map(Election::state);
    }

    @Override
    public void writeElectionState(ElectionState state, KRaftVersion version) {
        Election election = Election.of(state.toQuorumStateData(version.quorumStateVersion()));
        journal.write(election);
        journal.flush();
        if (election.voted() >= 0 && latest.filter(election::hasVoteOf).isEmpty()) {
            out.note(new Fact.Voted(nodes.get(election.voted() - 1), "epoch", election.epoch()));
        }
        latest = Optional.of(election);
    }

    @Override
    public Path path() {
        return Path.of("quorum-state");
    }

    @Override
    public void clear() {
        throw new UnsupportedOperationException("only Kafka's tests clear the election state");
    }
}

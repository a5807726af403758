package dev.anachron.protocol.raft;

import dev.anachron.base.Counts;
import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import dev.anachron.protocol.raft.LogEntry.Configuration;
import dev.anachron.protocol.raft.Role.Candidate;
import dev.anachron.protocol.raft.Role.Follower;
import dev.anachron.protocol.raft.Role.PreCandidate;
import dev.anachron.spi.ConsensusState;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.NodeState.Fields;
import dev.anachron.spi.NodeState.Lease;
import dev.anachron.spi.NodeState.Meaning.Kind;

import java.util.ArrayList;
import java.util.List;

/**
 * Shows a server's state to reports and to the checks after each step, in the words of the Raft
 * paper's Figure 2.
 */
final class StateReport implements ConsensusState {
    private final Server server;

    StateReport(Server server) {
        this.server = server;
    }

    /**
     * The current state.
     *
     * @param behind the number of reads that wait until enough is applied
     * @param asking the number of reads that wait for copies
     */
    NodeState state(int behind, int asking) {
        Role role = server.role();
        Fields fields = new Fields()
                .epoch("term", server.currentTerm())
                .put("voted for", server.votedFor());
        role(role, fields);
        fields.put("last entry", server.log.last().toString())
                .put("commit", server.commitIndex())
                .put("applied", server.replica.applied().toString());
        if (server.log.base().position() > 0) {
            fields.put("snapshot up to", server.log.base().toString());
        }
        membership(fields);
        if (role instanceof Leader leader) {
            progress(leader, fields);
        }
        fields.count("reads until applied", behind).count("reads for copies", asking);
        return new NodeState(
                role.text(),
                server.currentTerm(),
                role instanceof Leader,
                fields.list(),
                leases(role),
                role.kind());
    }

    private void membership(Fields fields) {
        Configuration now = server.configuration();
        if (now.isJoint() || now.members().size() < server.context.nodes().size()) {
            fields.put(
                    "members",
                    (now.isJoint() ? Configuration.text(now.old()) + " → " : "")
                            + Configuration.text(now.members()),
                    Kind.MEMBERS,
                    (now.isJoint() ? now.old().size() + "→" : "")
                            + Counts.of(now.members().size(), "member"));
        }
        NodeId self = server.self();
        if (server.isWitness(self)) {
            fields.put(
                    server.arbiters().contains(self) ? "arbiter" : "witness",
                    "no data",
                    Kind.DUTY,
                    "");
        } else if (!server.isMemberItself() && server.learners().contains(self)) {
            fields.put("learner", "no vote", Kind.NO_VOTE, "");
        }
    }

    private static void role(Role role, Fields fields) {
        switch (role) {
            case Follower follower
            when follower.leader() != null -> fields.put("leader", follower.leader());
            case Candidate candidate -> fields.put("votes", candidate.grants());
            case PreCandidate candidate -> fields.put("would vote for it", candidate.grants());
            default -> {}
        }
    }

    private static void progress(Leader leader, Fields fields) {
        for (Leader.Progress progress : leader.followers()) {
            fields.match(progress.follower, progress.matchIndex());
            fields.put("next " + progress.follower, progress.nextIndex);
        }
        fields.count("reads to confirm", leader.reads.confirming());
        fields.count("reads in the batch", leader.reads.batched());
        fields.count("changes to make", leader.changes.size());
        if (leader.transferee != null) {
            fields.put("hands over to", leader.transferee);
        }
    }

    /**
     * The leader's lease, or the promise of the others on which it relies (dissertation, section
     * 6.4.1).
     */
    private List<Lease> leases(Role role) {
        List<Lease> leases = new ArrayList<>();
        boolean byWallClock = server.settings.leaseByWallClock();
        if (server.settings.reads() == ReadMode.LEASE
                && role instanceof Leader leader
                && leader.reads.leaseUntilNanos() != Long.MIN_VALUE) {
            leases.add(new Lease("lease", leader.reads.leaseUntilNanos(), byWallClock, false));
        }
        if (server.settings.reads() == ReadMode.LEASE
                && role instanceof Follower
                && server.loyalUntilNanos() != Long.MIN_VALUE) {
            leases.add(new Lease("votes for nobody", server.loyalUntilNanos(), false, true));
        }
        return leases;
    }

    @Override
    public List<List<NodeId>> voters() {
        return server.configuration().groups();
    }

    @Override
    public long matchIndex(NodeId follower) {
        Leader.Progress progress =
                server.role() instanceof Leader leader ? leader.find(follower) : null;
        return progress == null ? UNKNOWN : progress.matchIndex();
    }

    @Override
    public Described stateMachine() {
        return server.replica;
    }
}

package dev.anachron.protocol.paxos;

import dev.anachron.base.Described;
import dev.anachron.protocol.paxos.Role.Idle;
import dev.anachron.protocol.paxos.Role.Preparing;
import dev.anachron.spi.ConsensusState;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.NodeState.Fields;

import java.util.List;

/** Describes a node for fault targets and reports. */
record StateReport(Proposer proposer, Acceptor acceptor, Learner learner)
        implements ConsensusState {
    NodeState state() {
        Role role = proposer.role();
        Fields fields = new Fields().epoch("ballot", proposer.ballot());
        if (role instanceof Idle idle && idle.leader() != null) {
            fields.put("leader", idle.leader());
        } else if (role instanceof Preparing preparing) {
            fields.put("promises", preparing.promises().keySet());
        }
        for (Open open : proposer.open()) {
            fields.put(open.proposal().at() + " accepted by", open.acceptors());
        }
        fields.put("promised", acceptor.promised());
        Proposal last = acceptor.accepted(acceptor.lastInstance());
        fields.put("accepted", last == null ? "nothing" : last.text())
                .put("chosen up to", learner.upTo())
                .count("clients that wait", learner.clientsWaiting());
        return new NodeState(
                proposer.title(),
                proposer.ballot(),
                proposer.policy().leads(),
                fields.list(),
                List.of(),
                proposer.kind());
    }

    @Override
    public long promised() {
        return acceptor.promised();
    }

    @Override
    public Described stateMachine() {
        return learner.state();
    }
}

package dev.anachron.protocol.paxos;

import dev.anachron.base.NodeId;

import java.util.ArrayList;
import java.util.List;

/**
 * A proposal that its proposer does not know to be chosen, and the acceptors that have accepted it.
 */
record Open(Proposal proposal, List<NodeId> acceptors) {
    Open(Proposal proposal) {
        this(proposal, new ArrayList<>());
    }
}

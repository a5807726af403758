package dev.anachron.protocol.raft;

import dev.anachron.base.NodeId;
import dev.anachron.spi.RoleKind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The role of a server (Figure 4), with the state that belongs to it.
 *
 * <ul>
 *   <li>Follower to Candidate: its election timeout passed.
 *   <li>Follower or Candidate to PreCandidate, with pre-vote: its election timeout passed
 *       (dissertation, section 9.6).
 *   <li>PreCandidate to Candidate: a majority would vote for it.
 *   <li>PreCandidate to Follower: a leader, or a higher term, was heard of.
 *   <li>Candidate to Candidate: its election timeout passed without a result.
 *   <li>Candidate to Leader: a majority voted for it.
 *   <li>Candidate to Follower: a leader of its term, or a higher term, was heard of.
 *   <li>Leader to Follower: a higher term was heard of; with check-quorum, no majority was heard
 *       for an election timeout (dissertation, section 6.2).
 * </ul>
 */
sealed interface Role permits Role.Follower, Role.PreCandidate, Role.Candidate, Leader {
    /** The role's name in facts, fault targets and reports. */
    String text();

    RoleKind kind();

    /** Passive; {@code leader} is the current term's leader once it was heard. */
    record Follower(@Nullable NodeId leader) implements Role {
        @Override
        public String text() {
            return "follower";
        }

        @Override
        public RoleKind kind() {
            return RoleKind.REPLICA;
        }
    }

    /** Asks who would vote for it, before it begins a new term. */
    record PreCandidate(List<NodeId> grants) implements Role {
        PreCandidate(NodeId self) {
            this(new ArrayList<>(List.of(self)));
        }

        @Override
        public String text() {
            return "pre-candidate";
        }

        @Override
        public RoleKind kind() {
            return RoleKind.PRE_CANDIDATE;
        }
    }

    /** Stands for election. Only a candidate counts votes. */
    record Candidate(List<NodeId> grants) implements Role {
        Candidate(NodeId self) {
            this(new ArrayList<>(List.of(self)));
        }

        @Override
        public String text() {
            return "candidate";
        }

        @Override
        public RoleKind kind() {
            return RoleKind.CANDIDATE;
        }
    }
}

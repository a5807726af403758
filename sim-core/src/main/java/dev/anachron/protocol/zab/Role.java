package dev.anachron.protocol.zab;

import dev.anachron.base.NodeId;
import dev.anachron.spi.RoleKind;

/**
 * The role of a node.
 *
 * <ul>
 *   <li>Looking to Following, or to Leading: a quorum, itself included, votes for the same node.
 *   <li>Following to Looking: the leader was not heard for {@code sync-limit}, or looks itself.
 *   <li>Leading to Looking: no quorum was heard for {@code sync-limit}, or a follower has a later
 *       history.
 * </ul>
 */
sealed interface Role permits Role.Looking, Role.Following, Leading {
    /** The role's name in facts, fault targets and reports. */
    String text();

    RoleKind kind();

    /**
     * Looks for a leader. Only such a node has votes.
     *
     * @param vote the node's own vote, which it changes for a better one
     * @param votes the votes of other nodes that look, in the same round
     * @param followed the leaders of the nodes that do not look
     */
    record Looking(Vote vote, Choices<Vote> votes, Choices<NodeId> followed) implements Role {
        Looking(Vote vote) {
            this(vote, new Choices<>(), new Choices<>());
        }

        @Override
        public String text() {
            return "looking";
        }

        @Override
        public RoleKind kind() {
            return RoleKind.LOOKING;
        }
    }

    /** Follows a leader, or a node that it expects to lead. */
    record Following(NodeId leader, Phase phase) implements Role {
        @Override
        public String text() {
            return "follower";
        }

        @Override
        public RoleKind kind() {
            return RoleKind.REPLICA;
        }
    }
}

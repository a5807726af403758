package dev.anachron.spi;

import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node's inner state, for the checks of {@link StepRules} that its facts cannot answer. Each
 * method is optional. It is read after each handler, and changes no hash.
 */
public interface ConsensusState {
    /** For a number that the node does not report. */
    long UNKNOWN = -1;

    /** The view of a node that reports nothing. */
    ConsensusState NONE = new ConsensusState() {};

    /** The term or ballot below which it accepts nothing, in any instance. */
    default long promised() {
        return UNKNOWN;
    }

    /**
     * The groups of which it needs a quorum each: its members, or old and new ones. If there is no
     * group, all nodes vote, and quorums are not checked after a change of members.
     */
    default List<List<NodeId>> voters() {
        return List.of();
    }

    /** The position up to which this leader believes that a follower has its log. */
    default long matchIndex(NodeId follower) {
        return UNKNOWN;
    }

    /**
     * The state after the last entry that it applied, in an order that all replicas share; null if
     * it does not say.
     */
    default @Nullable Described stateMachine() {
        return null;
    }
}

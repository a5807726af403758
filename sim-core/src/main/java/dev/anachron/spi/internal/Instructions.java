package dev.anachron.spi.internal;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Outbox;

/**
 * An outbox through which a leader reports that it gave up a change of members. The failure counts
 * as an effect of the fault that asked for the change.
 */
public interface Instructions {
    /** Why a change of members did not happen. */
    enum Failure {
        /** A new server did not catch up. */
        ABORTED("changesAborted"),
        /** Too few members answered. */
        REFUSED("changesRefused");

        private final String effect;

        Failure(String effect) {
            this.effect = effect;
        }

        /** The name of this failure among the effects of a fault. */
        public String effect() {
            return effect;
        }
    }

    void addFailure(NodeId node, Failure failure);

    /** Says that the latest instruction about this node has failed. */
    static void fail(Outbox out, NodeId node, Failure failure) {
        if (out instanceof Instructions instructions) {
            instructions.addFailure(node, failure);
        }
    }
}

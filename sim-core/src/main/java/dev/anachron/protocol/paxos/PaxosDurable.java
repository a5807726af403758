package dev.anachron.protocol.paxos;

import dev.anachron.base.Description;
import dev.anachron.spi.Durable;

/**
 * "An acceptor must remember this information even if it fails and then restarts" (section 2.2):
 * the highest ballot that it promised, and for each instance the proposal that it accepted last.
 * Nothing else is saved; a node learns again what was chosen.
 */
sealed interface PaxosDurable extends Durable permits Proposal, PaxosDurable.Promised {
    /** The acceptor will accept nothing with a lower ballot, in any instance. */
    record Promised(long ballot) implements PaxosDurable {
        @Override
        public void describe(Description to) {
            to.put("promised", ballot);
        }
    }
}

package dev.anachron.protocol.pbft;

import dev.anachron.base.Description;
import dev.anachron.base.Version;
import dev.anachron.spi.Durable;

/**
 * The data that a replica must know after a restart: its view, and the proposals that it accepted,
 * that prepared and that were decided. If it forgot them, it could contradict itself.
 */
sealed interface PbftDurable extends Durable
        permits Proposal,
                PbftDurable.View,
                PbftDurable.Prepared,
                PbftDurable.Decided,
                PbftDurable.Stable {
    /** The replica's current view, in which it takes part once the view has begun. */
    record View(long number, boolean begun) implements PbftDurable {
        @Override
        public void describe(Description to) {
            to.put("view", number).word(begun ? "begun" : "awaited");
        }
    }

    /** The proposal with this view and sequence number has prepared at this replica. */
    record Prepared(Version at) implements PbftDurable {
        @Override
        public void describe(Description to) {
            to.word("prepared").value(at);
        }
    }

    /** The final decision for this number. */
    record Decided(long number, Order order) implements PbftDurable {
        @Override
        public void describe(Description to) {
            to.word("decided").value(number).value(order);
        }
    }

    /** The last stable checkpoint (section 4.3). */
    record Stable(long number) implements PbftDurable {
        @Override
        public void describe(Description to) {
            to.word("stable up to").value(number);
        }
    }
}

package dev.anachron.protocol.pbft;

import dev.anachron.base.Description;
import dev.anachron.base.Version;

/**
 * A primary's proposal to give a sequence number to a request. A replica saves the proposal to its
 * disk when it accepts it.
 *
 * @param at the sequence number and the view, written {@code 5@2}
 * @param order the proposed request, or the null request
 */
record Proposal(Version at, Order order) implements PbftDurable {
    long view() {
        return at.epoch();
    }

    long number() {
        return at.position();
    }

    long digest() {
        return order.digest();
    }

    /** A copy of this proposal for another view. */
    Proposal in(long view) {
        return new Proposal(new Version(view, number()), order);
    }

    @Override
    public void describe(Description to) {
        to.value(at).value(order);
    }
}

package dev.anachron.check.prefix;

import dev.anachron.check.Verdict;
import dev.anachron.check.order.AmbiguousReads;
import dev.anachron.check.order.Clocks;
import dev.anachron.check.order.Dependencies;
import dev.anachron.check.order.Order;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.Reads;
import dev.anachron.check.order.ReadsOfGrowingObjects;
import dev.anachron.check.order.Serialization;
import dev.anachron.check.order.Testable;
import dev.anachron.check.order.Witness;

/**
 * Consistent prefix (Terry and others, 1994; Terry, "Replicated data consistency explained through
 * baseball", 2013): there is one order of all changes that keeps the order of each client, and
 * every read returns the result of some prefix of it, even an old one.
 *
 * <p>A read of a register shows only the last change of a prefix. So registers show a breach only
 * by a value that was never written, or if the store's log has a client's changes out of order. Sets
 * and lists show more.
 */
public final class ConsistentPrefix extends OrderChecker {
    public ConsistentPrefix() {
        super(
                "consistent-prefix",
                Asked.EXPLAINING,
                "Every read returns what some beginning of one order of all changes gives.");
    }

    @Override
    public boolean needsClocks() {
        return false;
    }

    @Override
    public Verdict settled(Dependencies on, Verdict first) {
        return AmbiguousReads.settle(on, first, on.knowledge().ofReads(), Serialization::ofPrefix);
    }

    @Override
    public Verdict decide(Dependencies on) {
        boolean log = !on.history().circumstances().leaderless();
        Order order = log ? Order.ofChanges(on).withStore() : Order.ofChanges(on);
        if (order.sorted() == null) {
            return Witness.circular(order);
        }
        Verdict apart = Additions.apart(on);
        if (apart != null) {
            return apart;
        }
        if (on.knowledge().shown()) {
            if (Clocks.tooLarge(on)) {
                return Verdict.unknown("Undecided: it takes too long to compare each read with the"
                        + " changes of so many writers.");
            }
            ReadsOfGrowingObjects.between(order, ReadsOfGrowingObjects.reads(on));
            if (order.sorted() == null) {
                return Witness.circular(order);
            }
        }
        boolean several = on.knowledge().byStore() || on.knowledge().opaque();
        String doubt = several ? on.knowledge().ofReads() : null;
        if (on.knowledge().shown() && Testable.byContents(on)) {
            return Reads.kept(
                    doubt, true, "All that was read is a beginning of one order of changes.");
        }
        return on.knowledge().byStore() && Testable.byTwoChanges(on)
                ? Reads.kept(doubt, true, "All changes fit one order that keeps each client's.")
                : Reads.kept(
                        doubt,
                        false,
                        on.knowledge().shown()
                                ? "whatever was read could have been a beginning."
                                : "a register that is read alone does not show a prefix.");
    }
}

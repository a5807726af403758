package dev.anachron.check.prefix;

import dev.anachron.check.Verdict;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.ambiguous.AmbiguousReads;
import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Clocks;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.inference.ReadsOfGrowingObjects;
import dev.anachron.check.order.verdict.ConstrainingReads;
import dev.anachron.check.order.verdict.Testable;
import dev.anachron.check.order.verdict.Witness;
import dev.anachron.subject.Promise;

/**
 * Consistent prefix (Terry and others, 1994; Terry, "Replicated data consistency explained through
 * baseball", 2013): there is one order of all changes that keeps the order of each client, and
 * every read returns the result of some prefix of it, even an old one.
 *
 * <p>A read of a register shows only the last change of a prefix. So registers show a breach only
 * by a value that was never written, or if the store's log has a client's changes out of order.
 * Sets and lists show more.
 */
public final class ConsistentPrefix extends OrderChecker {
    public ConsistentPrefix() {
        super(
                Promise.CONSISTENT_PREFIX,
                Asked.EXPLAINING,
                "Every read returns what some beginning of one order of all changes gives.");
    }

    @Override
    public boolean needsClocks() {
        return false;
    }

    @Override
    public Verdict settled(Dependencies deps, Verdict first) {
        return AmbiguousReads.settle(
                deps, first, deps.knowledge().ofReads(), Serialization::ofPrefix);
    }

    @Override
    public Verdict decide(Dependencies deps) {
        boolean hasLog = !deps.history().circumstances().leaderless();
        Order order = hasLog ? Order.ofChanges(deps).withStore() : Order.ofChanges(deps);
        if (order.sorted() == null) {
            return Witness.circular(order);
        }
        Verdict apart = Additions.apart(deps);
        if (apart != null) {
            return apart;
        }
        if (deps.knowledge().shown()) {
            if (Clocks.tooLarge(deps)) {
                return Verdict.unknown("Undecided: it takes too long to compare each read with the"
                        + " changes of so many writers.");
            }
            ReadsOfGrowingObjects.between(order, ReadsOfGrowingObjects.reads(deps));
            if (order.sorted() == null) {
                return Witness.circular(order);
            }
        }
        boolean mayBeUncertain = deps.knowledge().byStore() || deps.knowledge().opaque();
        String doubt = mayBeUncertain ? deps.knowledge().ofReads() : null;
        if (deps.knowledge().shown() && Testable.byContents(deps)) {
            return ConstrainingReads.kept(
                    doubt, true, "All that was read is a beginning of one order of changes.");
        }
        return deps.knowledge().byStore() && Testable.byTwoChanges(deps)
                ? ConstrainingReads.kept(
                        doubt, true, "All changes fit one order that keeps each client's.")
                : ConstrainingReads.kept(
                        doubt,
                        false,
                        deps.knowledge().shown()
                                ? "whatever was read could have been a beginning."
                                : "a register that is read alone does not show a prefix.");
    }
}

package dev.anachron.check.session;

import dev.anachron.base.VersionNotation;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.ambiguous.AmbiguousReads;
import dev.anachron.check.order.ambiguous.Guarantee;
import dev.anachron.check.order.ambiguous.SessionSearch;
import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.dependency.RepeatedChange;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.predecessor.HiddenBreaches;
import dev.anachron.check.order.predecessor.PredecessorRule;
import dev.anachron.check.order.predecessor.Propagation;
import dev.anachron.check.order.verdict.ConstrainingReads;
import dev.anachron.check.order.verdict.LaterChanges;
import dev.anachron.check.order.verdict.Testable;
import dev.anachron.check.order.verdict.Witness;
import dev.anachron.history.Operation;
import dev.anachron.history.OperationWords;
import dev.anachron.subject.Promise;

import org.jspecify.annotations.Nullable;

/**
 * Monotonic writes (Terry and others, 1994) demands two things: the changes of a client take effect
 * in its order, and none is seen without the earlier ones ({@link Propagation}). A wrong order
 * shows in a list or a set, whose reads contain all changes, or in the order in which the store
 * applied the changes, if this is known. That order also shows a change that was sent twice and
 * applied again after a later one.
 */
public final class MonotonicWrites extends OrderChecker {
    private final long budget;

    public MonotonicWrites() {
        this(Propagation.STEPS);
    }

    private MonotonicWrites(long budget) {
        super(
                Promise.MONOTONIC_WRITES,
                Asked.STORED,
                "The changes of a client take effect in the order in which it made them, and none"
                        + " is seen without the earlier ones.");
        this.budget = budget;
    }

    @Override
    public OrderChecker brief() {
        return new MonotonicWrites(Propagation.FEW_STEPS);
    }

    @Override
    public Verdict settled(Dependencies deps, Verdict first) {
        String doubt = deps.knowledge().ofSources();
        if (!HiddenBreaches.possible(deps)) {
            return inEachRead(deps, first, deps.knowledge().ofReads());
        }
        Verdict sufficient =
                AmbiguousReads.settle(deps, first, doubt, Serialization::ofWritesAndReads);
        if (sufficient.status() == Status.VALID) {
            return sufficient;
        }
        Verdict necessary = inEachRead(deps, first, doubt);
        return SessionSearch.contests(necessary) ? necessary : first;
    }

    private static Verdict inEachRead(Dependencies deps, Verdict first, @Nullable String doubt) {
        Verdict found = SessionSearch.settle(deps, first, doubt, Guarantee.MONOTONIC_WRITES);
        return TestedGuarantees.untestedUnless(
                first.status() != Status.UNKNOWN || TestedGuarantees.changeTwice(deps.history()),
                found,
                "no client made two changes.");
    }

    @Override
    public boolean needsClocks() {
        return false;
    }

    @Override
    public Verdict decide(Dependencies deps) {
        Verdict early = LaterChanges.seen(deps);
        if (early != null) {
            return early;
        }
        Order order = Order.ofChanges(deps).withStore();
        if (order.sorted() == null) {
            return Witness.circular(order);
        }
        RepeatedChange repeat = RepeatedChange.firstIn(deps);
        if (repeat != null) {
            return madeAgain(deps, repeat);
        }

        Propagation.Result propagation =
                Propagation.of(order, PredecessorRule.EARLIER_CHANGES, budget);
        Verdict lacking = propagation.verdict();
        if (lacking != null) {
            return lacking;
        }
        if (HiddenBreaches.possible(deps)) {
            return ConstrainingReads.kept(deps.knowledge().ofSources(), false, "");
        }
        Verdict inOrder = inOrder(deps);
        return inOrder.status() == Status.VALID && !inOrder.tested() && propagation.tested()
                ? Verdict.valid("No client saw a change without the earlier ones of its writer.")
                : inOrder;
    }

    /** The verdict if no breach was found, by what is known about the order of changes. */
    private static Verdict inOrder(Dependencies deps) {
        boolean changedTwice = Testable.byTwoChanges(deps);
        if (deps.knowledge().byStore() && changedTwice) {
            return Verdict.valid("The store put the changes of every client in its order.");
        }
        if (deps.knowledge().opaque() || deps.knowledge().shown()) {
            String doubt = deps.knowledge().opaque() ? deps.knowledge().ofReads() : null;
            return changedTwice && deps.knowledge().shown()
                    ? ConstrainingReads.kept(
                            doubt, true, "No read showed the changes of a client in another order.")
                    : ConstrainingReads.kept(
                            doubt,
                            false,
                            "no read shows in which order a client changed an object.");
        }
        return Verdict.untested(
                deps.knowledge().byStore()
                        ? "Nothing to judge: no client changed an object twice."
                        : "Nothing to judge: reads of single objects do not show the order of changes.");
    }

    /** The verdict on a change that the store applied again after a later one. */
    private static Verdict madeAgain(Dependencies deps, RepeatedChange repeat) {
        Operation change = deps.operation(repeat.change());
        Operation later = deps.operation(repeat.later());
        Operation seen = deps.operation(repeat.seen());
        OperationWords words = deps.history().words();
        VersionNotation notation = deps.notation();
        return Verdict.invalid(
                words.text(change) + " took effect again after " + words.text(later) + " ("
                        + notation.named(later.version(), seen.version()) + "): " + words.text(seen)
                        + (notation.isTime() ? " found it with " : " found it as ")
                        + notation.named(seen.version(), later.version())
                        + ", and its client had been told of "
                        + notation.text(change.version(), seen.version()) + ".",
                Witness.evidence(deps, new int[] {repeat.change(), repeat.later(), repeat.seen()}));
    }
}

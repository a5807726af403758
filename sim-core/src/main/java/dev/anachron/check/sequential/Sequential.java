package dev.anachron.check.sequential;

import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.ambiguous.AmbiguousReads;
import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Clocks;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.inference.InterleavingSearch;
import dev.anachron.check.order.inference.ReadsOfGrowingObjects;
import dev.anachron.check.order.inference.Saturation;
import dev.anachron.check.order.verdict.ConstrainingReads;
import dev.anachron.check.order.verdict.Testable;
import dev.anachron.check.order.verdict.Witness;
import dev.anachron.subject.Promise;

/**
 * Sequential consistency (Lamport, "How to make a multiprocessor computer that correctly executes
 * multiprocess programs", 1979): there is one order of all operations that keeps the order of each
 * session, in which each read returns the last change of its object.
 *
 * <p>If the order of the store is known, it usually explains the answers, and is quickly tried. If
 * it does not, another order may. To find it is NP-complete (Gibbons and Korach, "Testing shared
 * memories", 1997): first all edges that follow for certain are added, then a search with a budget
 * looks for an order.
 */
public final class Sequential extends OrderChecker {
    private static final int MAX_ROUNDS = 40;
    private static final int MAX_EDGES = 40_000_000;

    private final long budget;

    public Sequential() {
        this(InterleavingSearch.STEPS);
    }

    /**
     * A checker with another budget.
     *
     * @param budget the number of steps that the search may take at least
     */
    public Sequential(long budget) {
        super(
                Promise.SEQUENTIAL,
                Asked.ANY,
                "All operations fit one order that keeps that of every client.");
        this.budget = budget;
    }

    @Override
    public Checker within(long steps) {
        return new Sequential(steps);
    }

    @Override
    public Verdict settled(Dependencies deps, Verdict first) {
        return AmbiguousReads.settle(
                deps, first, deps.knowledge().doubt(), Serialization::ofAll, budget);
    }

    @Override
    public Verdict decide(Dependencies deps) {
        int readWithSiblings = deps.knowledge().severalValues();
        if (readWithSiblings >= 0) {
            return Verdict.invalid(
                    deps.operation(readWithSiblings).text()
                            + ": in one order of all operations an object has one value at a time.",
                    Witness.evidence(deps, new int[] {readWithSiblings}));
        }
        Verdict asStored = decide(deps, Order.causal(deps).withStore());
        boolean broken = asStored.status() == Status.INVALID && deps.knowledge().byStore();
        return broken ? decide(deps, Order.causal(deps).withSums()) : asStored;
    }

    private Verdict decide(Dependencies deps, Order order) {
        ReadsOfGrowingObjects.around(order, ReadsOfGrowingObjects.reads(deps));
        Saturation saturation = new Saturation(order, ConstrainingReads.binding(deps), true);
        Saturation.Outcome outcome = saturation.run(MAX_ROUNDS, MAX_EDGES);
        if (outcome == Saturation.Outcome.CIRCULAR) {
            return Witness.circular(order);
        }
        InterleavingSearch search = new InterleavingSearch(order, any -> true);
        return switch (search.run(InterleavingSearch.budget(deps, budget))) {
            case FITS -> kept(deps, saturation.clocks());
            case NONE ->
                Verdict.invalid(
                        "No order of all operations keeps that of every client and gives what they read ("
                                + search.steps() + " steps tried).",
                        Witness.evidence(deps, ConstrainingReads.telling(deps)));
            case OPEN ->
                Verdict.unknown("Undecided: the search for an order had used up its budget after "
                        + search.steps() + " steps.");
        };
    }

    /**
     * The verdict on a linearizable run, which needs no search. It is "untested" if no read could
     * have broken the model.
     */
    public static Verdict ofLinearizable(Dossier run) {
        Dependencies deps = Dependencies.of(run);
        if (Clocks.tooLarge(deps)) {
            return Verdict.unknown(""); // it follows from the other verdict
        }
        Order order = Order.causal(deps);
        int[] sorted = order.sorted();
        String reason = "It follows from linearizable, which holds.";
        return sorted != null
                        && !Testable.byPast(
                                deps, ConstrainingReads.telling(deps), Clocks.of(order, sorted))
                ? Verdict.untested(reason)
                : Verdict.valid(reason);
    }

    private static Verdict kept(Dependencies deps, Clocks clocks) {
        return ConstrainingReads.allFit(
                deps,
                reads -> Testable.byPast(deps, reads, clocks),
                "fit one order of all operations.");
    }
}

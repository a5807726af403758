package dev.anachron.check.sequential;

import dev.anachron.check.Checker;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.AmbiguousReads;
import dev.anachron.check.order.Clocks;
import dev.anachron.check.order.Dependencies;
import dev.anachron.check.order.InterleavingSearch;
import dev.anachron.check.order.Order;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.Reads;
import dev.anachron.check.order.ReadsOfGrowingObjects;
import dev.anachron.check.order.Saturation;
import dev.anachron.check.order.Serialization;
import dev.anachron.check.order.Testable;
import dev.anachron.check.order.Witness;

/**
 * Sequential consistency (Lamport, "How to make a multiprocessor computer that correctly executes
 * multiprocess programs", 1979): there is one order of all operations that keeps the order of each
 * session, in which each read returns the last change of its object.
 *
 * <p>If the order of the store is known, it usually explains the answers, and is quickly tried. If it
 * does not, another order may. To find it is NP-complete (Gibbons and Korach, "Testing shared memories", 1997): first all edges that follow
 * for certain are added, then a search with a budget looks for an order.
 */
public final class Sequential extends OrderChecker {
    private static final int ROUNDS = 40;
    private static final int EDGES = 40_000_000;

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
                "sequential",
                Asked.ANY,
                "All operations fit one order that keeps that of every client.");
        this.budget = budget;
    }

    @Override
    public Checker within(long steps) {
        return new Sequential(steps);
    }

    @Override
    public Verdict settled(Dependencies on, Verdict first) {
        return AmbiguousReads.settle(
                on, first, on.knowledge().doubt(), Serialization::ofAll, budget);
    }

    @Override
    public Verdict decide(Dependencies on) {
        int several = on.knowledge().severalValues();
        if (several >= 0) {
            return Verdict.invalid(
                    on.operation(several).text()
                            + ": in one order of all operations an object has one value at a time.",
                    Witness.evidence(on, new int[] {several}));
        }
        Verdict asStored = decide(on, Order.causal(on).withStore());
        boolean broken = asStored.status() == Status.INVALID && on.knowledge().byStore();
        return broken ? decide(on, Order.causal(on).withSums()) : asStored;
    }

    private Verdict decide(Dependencies on, Order order) {
        ReadsOfGrowingObjects.around(order, ReadsOfGrowingObjects.reads(on));
        Saturation saturation = new Saturation(order, Reads.binding(on), true);
        Saturation.Outcome outcome = saturation.run(ROUNDS, EDGES);
        if (outcome == Saturation.Outcome.CIRCULAR) {
            return Witness.circular(order);
        }
        InterleavingSearch search = new InterleavingSearch(order, any -> true);
        return switch (search.run(InterleavingSearch.budget(on, budget))) {
            case FITS -> kept(on, saturation.clocks());
            case NONE ->
                Verdict.invalid(
                        "No order of all operations keeps that of every client and gives what they read ("
                                + search.steps() + " steps tried).",
                        Witness.evidence(on, Reads.telling(on)));
            case OPEN ->
                Verdict.unknown("Undecided: the search for an order had used up its budget after "
                        + search.steps() + " steps.");
        };
    }

    /**
     * The verdict on a linearizable run, which needs no search. It does not say whether the history
     * could have broken the model.
     */
    public static Verdict ofLinearizable(Dossier run) {
        Dependencies on = Dependencies.of(run);
        if (Clocks.tooLarge(on)) {
            return Verdict.unknown(""); // it follows from the other verdict
        }
        Order order = Order.causal(on);
        int[] sorted = order.sorted();
        String reason = "It follows from linearizable, which holds.";
        return sorted != null && !Testable.byPast(on, Reads.telling(on), Clocks.of(order, sorted))
                ? Verdict.untested(reason)
                : Verdict.valid(reason);
    }

    private static Verdict kept(Dependencies on, Clocks clocks) {
        return Reads.allFit(
                on,
                reads -> Testable.byPast(on, reads, clocks),
                "fit one order of all operations.");
    }
}

package dev.anachron.check.session;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.AmbiguousReads;
import dev.anachron.check.order.Dependencies;
import dev.anachron.check.order.Guarantee;
import dev.anachron.check.order.IntList;
import dev.anachron.check.order.Order;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.PredecessorRule;
import dev.anachron.check.order.Propagation;
import dev.anachron.check.order.Reads;
import dev.anachron.check.order.SessionSearch;
import dev.anachron.check.order.Witness;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes follow reads (Terry and others, 1994) demands two things: a change comes after the changes
 * that its client had read before it, and it is never seen without them ({@link Propagation}). A
 * wrong order shows if the order of the store is known; otherwise only a cycle shows one.
 */
public final class WritesFollowReads extends OrderChecker {
    private static final String UNTESTED = "no client changed anything after a read.";

    /** The order in which each change follows what its client had read, and whether any change does. */
    private static final class DemandedOrder {
        private final Dependencies on;
        private final Order order;
        private final boolean tested;

        DemandedOrder(Dependencies on) {
            this.on = on;
            this.order = Order.empty(on).withStore().withShown();
            for (int[] chain : on.chains()) {
                follow(chain);
            }
            order.withReadsOfOpenClients();
            this.tested = changesAfterFinding();
            if (!on.knowledge().byStore()) {
                order.withObjects(on::isRegister);
            }
        }

        private boolean changesAfterFinding() {
            for (int client = 0; client < on.clientOrder().clients(); client++) {
                boolean found = false;
                for (int step : on.clientOrder().steps(client)) {
                    if (step < 0) {
                        found |= !on.isChange(~step) && on.found(~step);
                    } else if (found && on.isChange(step) && on.operation(step).ok()) {
                        return true;
                    }
                }
            }
            return false;
        }

        /**
         * Adds edges from each read to the next, and from the last read to each change, so that not
         * every pair needs an edge.
         */
        private void follow(int[] chain) {
            int lastRead = chain.length == 0
                    ? Dependencies.NONE
                    : on.lastUpTo(on.after(chain[0]), i -> !on.isChange(i));
            IntList sources = new IntList();
            IntList readers = new IntList();
            for (int operation : chain) {
                if (on.source(operation) >= 0) {
                    order.add(on.source(operation), operation, Order.GIVEN);
                }
                if (lastRead >= 0) {
                    order.add(lastRead, operation, Order.GIVEN);
                }
                for (int i = 0; i < sources.size(); i++) {
                    order.add(sources.get(i), operation, readers.get(i));
                }
                if (!on.isChange(operation)) {
                    lastRead = operation;
                    sources.cut(0);
                    readers.cut(0);
                } else if (on.source(operation) >= 0) {
                    sources.add(on.source(operation));
                    readers.add(operation);
                }
            }
        }
    }

    /** The simplest breach: a change that the store keeps before the one that its client had read. */
    private static @Nullable Verdict reversed(Dependencies on) {
        int[] lastRead = new int[on.objects()];
        for (int client = 0; client < on.clientOrder().clients(); client++) {
            Arrays.fill(lastRead, Dependencies.NONE);
            for (int step : on.clientOrder().steps(client)) {
                int operation = step < 0 ? ~step : step;
                int object = on.object(operation);
                int read = lastRead[object];
                if (step < 0 && !on.isChange(operation)) {
                    lastRead[object] = on.source(operation) >= 0 ? operation : Dependencies.NONE;
                } else if (step >= 0
                        && read >= 0
                        && on.isChange(operation)
                        && on.operation(operation).ok()
                        && on.reversed(on.source(read), operation)) {
                    Order order = Order.empty(on);
                    order.add(operation, on.source(read), Order.GIVEN);
                    order.add(on.source(read), read, Order.GIVEN);
                    order.add(read, operation, Order.GIVEN);
                    return Witness.circular(order);
                }
            }
        }
        return null;
    }

    private final long budget;

    public WritesFollowReads() {
        this(Propagation.STEPS);
    }

    private WritesFollowReads(long budget) {
        super(
                "writes-follow-reads",
                Asked.STORED,
                "A change takes effect after everything that its client had read before, and is"
                        + " never seen without it.");
        this.budget = budget;
    }

    @Override
    public OrderChecker brief() {
        return new WritesFollowReads(Propagation.FEW_STEPS);
    }

    @Override
    public Verdict settled(Dependencies on, Verdict first) {
        Verdict chosen = AmbiguousReads.choose(on, first, this::decide, false);
        if (first.status() != Status.UNKNOWN) {
            return chosen;
        }
        Verdict written = SessionSearch.settle(
                on, chosen, on.knowledge().ofSources(), Guarantee.WRITTEN_VALUES);
        boolean tested = Sessions.changeAfterRead(on.history());
        return tested && !SessionSearch.contests(written)
                ? chosen
                : Sessions.untestedUnless(tested, written, UNTESTED);
    }

    @Override
    public boolean needsClocks() {
        return false;
    }

    @Override
    public Verdict decide(Dependencies on) {
        Verdict reversed = reversed(on);
        if (reversed != null) {
            return reversed;
        }
        DemandedOrder demanded = new DemandedOrder(on);
        if (demanded.order.sorted() == null) {
            return Witness.circular(demanded.order);
        }

        Propagation.Result propagation =
                Propagation.of(demanded.order, PredecessorRule.READ_CHANGES, budget);
        Verdict lacking = propagation.verdict();
        if (lacking != null) {
            return lacking;
        }
        boolean tested = demanded.tested || propagation.tested();
        return Reads.kept(
                on.knowledge().ofSources(),
                tested,
                tested ? "Every change comes after what its client had read." : UNTESTED);
    }
}

package dev.anachron.check.session;

import dev.anachron.check.IntList;
import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.ambiguous.AmbiguousReads;
import dev.anachron.check.order.ambiguous.Guarantee;
import dev.anachron.check.order.ambiguous.SessionSearch;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.predecessor.PredecessorRule;
import dev.anachron.check.order.predecessor.Propagation;
import dev.anachron.check.order.verdict.ConstrainingReads;
import dev.anachron.check.order.verdict.Witness;
import dev.anachron.subject.Promise;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes follow reads (Terry and others, 1994) demands two things: a change comes after the changes
 * that its client had read before it, and it is never seen without them ({@link Propagation}). A
 * wrong order shows if the order of the store is known; otherwise only a cycle shows one.
 */
public final class WritesFollowReads extends OrderChecker {
    private static final String UNTESTED = "no client changed anything after a read.";

    /**
     * The order in which each change follows what its client had read, and whether any change does.
     */
    private static final class DemandedOrder {
        private final Dependencies deps;
        private final Order order;
        private final boolean tested;

        DemandedOrder(Dependencies deps) {
            this.deps = deps;
            this.order = Order.empty(deps).withStore().withShown();
            for (int[] chain : deps.chains()) {
                linkChain(chain);
            }
            order.withReadsOfOpenClients();
            this.tested = changesAfterFinding();
            if (!deps.knowledge().byStore()) {
                order.withObjects(deps::isRegister);
            }
        }

        private boolean changesAfterFinding() {
            for (int client = 0; client < deps.clientOrder().clients(); client++) {
                boolean found = false;
                for (int step : deps.clientOrder().steps(client)) {
                    if (step < 0) {
                        found |= !deps.isChange(~step) && deps.found(~step);
                    } else if (found
                            && deps.isChange(step)
                            && deps.operation(step).ok()) {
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
        private void linkChain(int[] chain) {
            int lastRead = chain.length == 0
                    ? Dependencies.NONE
                    : deps.lastUpTo(deps.after(chain[0]), i -> !deps.isChange(i));
            IntList sources = new IntList();
            IntList readers = new IntList();
            for (int operation : chain) {
                if (deps.source(operation) >= 0) {
                    order.add(deps.source(operation), operation, Order.GIVEN);
                }
                if (lastRead >= 0) {
                    order.add(lastRead, operation, Order.GIVEN);
                }
                for (int i = 0; i < sources.size(); i++) {
                    order.add(sources.get(i), operation, readers.get(i));
                }
                if (!deps.isChange(operation)) {
                    lastRead = operation;
                    sources.cut(0);
                    readers.cut(0);
                } else if (deps.source(operation) >= 0) {
                    sources.add(deps.source(operation));
                    readers.add(operation);
                }
            }
        }
    }

    /**
     * The simplest breach: a change that the store keeps before the one that its client had read.
     */
    private static @Nullable Verdict reversed(Dependencies deps) {
        int[] lastRead = new int[deps.objects()];
        for (int client = 0; client < deps.clientOrder().clients(); client++) {
            Arrays.fill(lastRead, Dependencies.NONE);
            for (int step : deps.clientOrder().steps(client)) {
                int operation = step < 0 ? ~step : step;
                int object = deps.object(operation);
                int read = lastRead[object];
                if (step < 0 && !deps.isChange(operation)) {
                    lastRead[object] = deps.source(operation) >= 0 ? operation : Dependencies.NONE;
                } else if (step >= 0
                        && read >= 0
                        && deps.isChange(operation)
                        && deps.operation(operation).ok()
                        && deps.reversed(deps.source(read), operation)) {
                    Order order = Order.empty(deps);
                    order.add(operation, deps.source(read), Order.GIVEN);
                    order.add(deps.source(read), read, Order.GIVEN);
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
                Promise.WRITES_FOLLOW_READS,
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
    public Verdict settled(Dependencies deps, Verdict first) {
        Verdict chosen = AmbiguousReads.choose(deps, first, this::decide, false);
        if (first.status() != Status.UNKNOWN) {
            return chosen;
        }
        Verdict written = SessionSearch.settle(
                deps, chosen, deps.knowledge().ofSources(), Guarantee.WRITTEN_VALUES);
        boolean tested = TestedGuarantees.changeAfterRead(deps.history());
        return tested && !SessionSearch.contests(written)
                ? chosen
                : TestedGuarantees.untestedUnless(tested, written, UNTESTED);
    }

    @Override
    public boolean needsClocks() {
        return false;
    }

    @Override
    public Verdict decide(Dependencies deps) {
        Verdict reversed = reversed(deps);
        if (reversed != null) {
            return reversed;
        }
        DemandedOrder demanded = new DemandedOrder(deps);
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
        return ConstrainingReads.kept(
                deps.knowledge().ofSources(),
                tested,
                tested ? "Every change comes after what its client had read." : UNTESTED);
    }
}

package dev.anachron.check.session;

import dev.anachron.check.Verdict;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.ambiguous.AmbiguousReads;
import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Clocks;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.inference.Views;
import dev.anachron.check.order.verdict.ConstrainingReads;
import dev.anachron.check.order.verdict.Testable;
import dev.anachron.check.order.verdict.Witness;
import dev.anachron.subject.Promise;

/**
 * Pipelined RAM (Lipton and Sandberg, "PRAM: a scalable shared memory", 1988), also called FIFO:
 * each session sees all changes in some order that keeps the order of every session. It combines
 * read your writes, monotonic reads and monotonic writes (Brzezinski, Sobaniec and Wawrzyniak,
 * 2004).
 */
public final class Pram extends OrderChecker {
    public Pram() {
        super(
                Promise.PRAM,
                Asked.ANY,
                "Every client sees the changes of each client in the order in which that one made them.");
    }

    @Override
    public Verdict settled(Dependencies deps, Verdict first) {
        return AmbiguousReads.settle(deps, first, deps.knowledge().doubt(), Serialization::ofViews);
    }

    @Override
    public Verdict decide(Dependencies deps) {
        Order order = Order.ofSessions(deps).withSums();
        int[] sorted = order.sorted();
        if (sorted == null) {
            return Witness.circular(order);
        }
        Views views = new Views(order, sorted, Clocks.of(order, sorted));
        Verdict missing = views.missing(client -> Order.ofView(deps, client).withSums());
        return missing != null ? missing : kept(deps);
    }

    private static Verdict kept(Dependencies deps) {
        return ConstrainingReads.allFit(
                deps,
                reads -> Testable.bySession(deps, reads),
                "each fit the order of every client.");
    }
}

package dev.anachron.check.causal;

import dev.anachron.check.Verdict;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.ambiguous.AmbiguousReads;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Clocks;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.inference.Views;
import dev.anachron.check.order.verdict.ConstrainingReads;
import dev.anachron.check.order.verdict.Testable;
import dev.anachron.check.order.verdict.Witness;
import dev.anachron.subject.Promise;

/**
 * Causal memory (Ahamad, Neiger, Burns, Kohli and Hutto, "Causal memory: definitions,
 * implementation, and programming", 1995): for each session there is an order of all changes with
 * causes before effects, in which each of its reads returns the last change of its object. The
 * causes of an operation are the earlier operations of its session, the change that it read, and
 * their causes. Judged by the bad patterns of Bouajjani and others (POPL 2017), who call it CM.
 */
public final class Causal extends OrderChecker {
    public Causal() {
        super(
                Promise.CAUSAL,
                Asked.ANY,
                "Every client sees causes before their effects, in some order of all changes.");
    }

    @Override
    public Verdict settled(Dependencies dependencies, Verdict first) {
        return AmbiguousReads.choose(dependencies, first, this::decide, true);
    }

    @Override
    public Verdict decide(Dependencies dependencies) {
        Order order = Order.causal(dependencies).withSums();
        int[] sorted = order.sorted();
        if (sorted == null) {
            return Witness.circular(order);
        }
        Clocks clocks = Clocks.of(order, sorted);
        Views views = new Views(order, sorted, clocks);
        Verdict missing = views.missing(client -> Order.causal(dependencies).withSums());
        return missing != null ? missing : validVerdict(dependencies, clocks);
    }

    private static Verdict validVerdict(Dependencies dependencies, Clocks clocks) {
        return ConstrainingReads.allFit(
                dependencies,
                reads -> Testable.byPast(dependencies, reads, clocks),
                "were causally consistent.");
    }
}

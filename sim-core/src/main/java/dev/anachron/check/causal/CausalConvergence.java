package dev.anachron.check.causal;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.LevelMap;
import dev.anachron.check.order.OrderChecker;
import dev.anachron.check.order.ambiguous.AmbiguousReads;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.check.order.graph.Clocks;
import dev.anachron.check.order.graph.Order;
import dev.anachron.check.order.inference.ReadsOfGrowingObjects;
import dev.anachron.check.order.inference.Saturation;
import dev.anachron.check.order.verdict.ConstrainingReads;
import dev.anachron.check.order.verdict.Testable;
import dev.anachron.check.order.verdict.Witness;
import dev.anachron.check.session.MonotonicWrites;
import dev.anachron.check.session.WritesFollowReads;
import dev.anachron.subject.Promise;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Causal convergence (CCv of Bouajjani, Enea, Guerraoui and Hamza, POPL 2017; causal+ of Lloyd and
 * others, "Don't settle for eventual", 2011): there is one order of all changes for all sessions,
 * with causes before effects. A read returns the last change, in this order, of those in its past.
 *
 * <p>A read of a list returns all changes in its past, in this order. New elements appear only at
 * the end, because a list that clients only append to does not grow in the middle.
 *
 * <p>On registers, the model implies the session guarantees. On lists, monotonic writes and writes
 * follow reads are demanded in addition. Judged by the bad pattern <i>CyclicCF</i> and those of
 * weak causal consistency; the time is nearly linear in operations times sessions.
 */
public final class CausalConvergence extends OrderChecker {
    public CausalConvergence() {
        super(
                Promise.CAUSAL_CONVERGENCE,
                Asked.ANY,
                "Every client sees causes before their effects, and all agree on one order of changes.");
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
        int[] reads = ConstrainingReads.binding(dependencies);
        new Saturation(order, reads, false).once(clocks);
        ReadsOfGrowingObjects.amongKnown(order, ReadsOfGrowingObjects.reads(dependencies), clocks);
        if (order.sorted() == null) {
            return Witness.circular(order);
        }
        Verdict sessionBreach =
                dependencies.knowledge().shown() ? sessionBreach(dependencies) : null;
        if (sessionBreach != null) {
            return sessionBreach;
        }
        return ConstrainingReads.allFit(
                dependencies,
                all -> Testable.byPast(dependencies, all, clocks),
                "each fit one order of all changes.");
    }

    /**
     * Demands monotonic writes and writes follow reads. Without them, a list could show an element
     * in front of another one that its session had appended before.
     */
    private static @Nullable Verdict sessionBreach(Dependencies dependencies) {
        for (OrderChecker weaker : List.of(new MonotonicWrites(), new WritesFollowReads())) {
            Verdict verdict = weaker.decide(dependencies);
            if (verdict.status() == Status.INVALID) {
                return LevelMap.includesBroken(weaker.promise(), verdict);
            }
        }
        return null;
    }
}

package dev.anachron.generated;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.history.Operation;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Fact.Stored.Holding;
import dev.anachron.spi.FailureMode;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;

/**
 * Tells the final reads that prove a write to be kept from those of a copy which the store has
 * given up.
 */
final class LastingCopies {
    private LastingCopies() {}

    /**
     * A copy of an earlier epoch does not count, nor one that differs from its leader's, nor one in
     * a cache.
     */
    static boolean serve(Operation read, List<Operation> finalReads, Result result) {
        Setup.Cluster cluster = result.setup().cluster();
        String key = read.command().key();
        NodeId origin = result.transactions()
                ? null
                : cluster.service(cluster.shards().of(key)).homes().of(new Command.Write(key, 0));
        Operation last = finalReads.get(finalReads.size() - 1);
        boolean follows = finalReads.stream()
                        .allMatch(other ->
                                other.position().epoch() <= read.position().epoch())
                && (!result.failures().contains(FailureMode.STORAGE_LOSS)
                        || (FinalReads.isStrong(last, result)
                                && read.value().equals(last.value())));
        return (result.run().history().circumstances().leaderless() || follows)
                && (origin == null || origin.equals(read.servedBy()))
                && !hasLeftItsLog(read, result)
                && !isRepaired(read, result);
    }

    /**
     * Whether the node of a read took another version afterwards, since a final read at all
     * replicas repaired it.
     */
    private static boolean isRepaired(Operation read, Result result) {
        return result.run().history().circumstances().leaderless()
                && result.run()
                        .trace()
                        .of(Noted.class)
                        .anyMatch(noted -> noted.atNanos() > read.returnedNanos()
                                && noted.node().equals(read.servedBy())
                                && noted.fact() instanceof Fact.Stored stored
                                && stored.holding() == Holding.TAKEN);
    }

    /**
     * Whether the node of a read has removed an entry that it had executed. Its state then shows
     * what no log has.
     */
    private static boolean hasLeftItsLog(Operation read, Result result) {
        long executed = 0;
        for (Noted noted : result.run()
                .trace()
                .of(Noted.class)
                .filter(one -> one.node().equals(read.servedBy()))
                .toList()) {
            if (noted.fact() instanceof Fact.Truncate truncate
                    && truncate.fromIndex() <= executed) {
                return true;
            }
            executed = noted.fact() instanceof Fact.Apply apply
                    ? apply.entry().position()
                    : noted.fact() instanceof Fact.Recover ? 0 : executed;
        }
        return false;
    }
}

package dev.anachron.load.maelstrom;

import dev.anachron.program.maelstrom.MaelstromWorkload;

import java.util.List;

/**
 * The options of {@code maelstrom test} that decide a run (Maelstrom's core.clj).
 *
 * @param perSecond the operations of all clients together
 * @param distribution {@code constant}, {@code uniform} or {@code exponential}
 * @param partitionsEveryNanos the mean time until a partition begins or ends; 0 for none
 * @param availability the share of operations that must succeed; 0 for any
 * @param models the isolation levels that transactions must keep
 */
public record TestOptions(
        MaelstromWorkload workload,
        List<String> nodes,
        int clients,
        long timeLimitNanos,
        double perSecond,
        long latencyMillis,
        String distribution,
        long partitionsEveryNanos,
        String topology,
        double availability,
        List<String> models,
        Keys keys) {
    /** The keys of transactions and logs. */
    public record Keys(long count, long statements, long writesPerKey) {}
}

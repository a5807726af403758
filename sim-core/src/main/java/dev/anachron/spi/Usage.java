package dev.anachron.spi;

import dev.anachron.base.Command;

import java.util.List;

/**
 * How a run used a cluster, as far as a protocol's promises depend on it.
 *
 * @param deployment the cluster, or one of its shards
 * @param sharded whether there are several shards
 * @param reads the levels at which clients read
 * @param writes the levels of all other commands
 * @param commands all that clients sent
 * @param retries whether a client sent a request more than once
 * @param traitors how many of these nodes a fault made traitors
 * @param longestDelayNanos the longest time from the sending of a message until its receiver
 *     handled it
 */
public record Usage(
        Deployment deployment,
        boolean sharded,
        List<ConsistencyLevel> reads,
        List<ConsistencyLevel> writes,
        List<Command> commands,
        boolean retries,
        int traitors,
        long longestDelayNanos) {
    public Settings settings() {
        return deployment.settings();
    }
}

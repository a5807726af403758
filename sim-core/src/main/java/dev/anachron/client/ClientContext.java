package dev.anachron.client;

import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.spi.LocalClock;
import dev.anachron.spi.Service;

import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The environment of a client in a run.
 *
 * @param random the client's own random stream
 * @param clock the client's own clock
 * @param log records its operations
 * @param number its number among the clients that send requests, from 0
 * @param clients the number of these clients; process numbers increase by this, as in Jepsen
 * @param shards the nodes that keep each object
 * @param reach the nodes of each shard that it can reach
 * @param services how clients use each shard
 * @param exists whether the run has a node or client of this name
 * @param roundRobin divides the clients among equally near nodes
 * @param tcp tells whether a request may be lost
 */
public record ClientContext(
        RandomStream random,
        LocalClock clock,
        OperationLog log,
        int number,
        int clients,
        Shards shards,
        Reach reach,
        Function<Shard, Service> services,
        Predicate<NodeId> exists,
        RoundRobin roundRobin,
        Tcp tcp) {

    /** The interface of the nodes that keep an object. */
    Service service(String key) {
        return services.apply(shards.of(key));
    }
}

package dev.anachron.generated;

import dev.anachron.base.NodeId;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.SimTime;
import dev.anachron.load.Vocabulary;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Service;
import dev.anachron.spi.Setting;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a scenario that is drawn first, and to which all other parts refer.
 *
 * @param system empty for a protocol
 * @param millis how long clients and faults are active
 * @param aim null unless the scenario is to meet the preconditions of a promise
 */
record Parties(
        Cluster cluster,
        String system,
        List<String> clients,
        int millis,
        @Nullable Aim aim) {
    Parties with(Cluster exact) {
        return new Parties(exact, system, clients, millis, aim);
    }

    List<String> nodes() {
        return cluster.nodes().stream().map(NodeId::name).toList();
    }

    /** Nodes, routers and clients. */
    List<String> all() {
        return Stream.of(
                        nodes().stream(),
                        cluster.shards().routers().stream().map(NodeId::name),
                        clients.stream())
                .flatMap(names -> names)
                .toList();
    }

    /** Empty without shards. */
    List<String> shards() {
        return cluster.shards().divided()
                ? cluster.shards().all().stream().map(Shard::name).toList()
                : List.of();
    }

    /** The durations among the protocol's settings. */
    List<Long> timeoutsNanos() {
        return cluster.protocol().settings().stream()
                .filter(setting -> setting.kind() == Setting.Kind.DURATION
                        && cluster.settings().has(setting.name()))
                .map(setting -> cluster.settings().duration(setting.name()))
                .filter(nanos -> nanos >= 10 * SimTime.MILLI)
                .toList();
    }

    /** The names of the levels for {@code reads} or for {@code writes}. */
    List<String> levels(String kind) {
        if (!system.isEmpty()) {
            return Vocabulary.levels(system, kind);
        }
        return (kind.equals("reads") ? service().reads() : service().writes())
                .stream().map(ConsistencyLevel::text).toList();
    }

    Service service() {
        return cluster.service(cluster.shards().all().get(0));
    }
}

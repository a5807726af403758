package dev.anachron.report;

import dev.anachron.base.NodeId;
import dev.anachron.report.Judged.Finding;
import dev.anachron.scenario.Setup;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells which nodes keep a key, since a reader would assume that all do, or the first ones. */
public final class KeyReplicas {
    private static final int KEYS_AT_MOST = 3;

    private KeyReplicas() {}

    /** All nodes in a cluster with shards, whose stories name the shard. */
    public static List<NodeId> of(Judged judged, String key) {
        Setup.Cluster cluster = judged.setup().cluster();
        return cluster.shards().divided()
                ? cluster.nodes()
                : cluster.protocol()
                        .replicas(cluster.deployment(cluster.shards().all().getFirst()), key);
    }

    /** A sentence for the key of the story, and for those of a script, unless every node is a replica. */
    static Stream<String> sentences(Judged judged, @Nullable Finding told) {
        return Stream.concat(
                        Stream.ofNullable(told)
                                .flatMap(finding -> judged.proof(finding).wrong().stream()),
                        Steps.operations(judged).stream())
                .map(operation -> operation.command().key())
                .distinct()
                .filter(key -> of(judged, key).size()
                        < judged.setup().cluster().nodes().size())
                .limit(KEYS_AT_MOST)
                .map(key -> (of(judged, key).size() == 1
                                ? "The replica of " + key + " is "
                                : "The replicas of " + key + " are ")
                        + NodeId.list(of(judged, key)) + ".");
    }
}

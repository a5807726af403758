package dev.anachron.report;

import dev.anachron.base.NodeId;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged.Finding;
import dev.anachron.scenario.Setup;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells which nodes keep a key, since a reader would assume that all do, or the first ones. */
public final class KeyReplicas {
    private static final int KEYS_AT_MOST = 3;

    private KeyReplicas() {}

    /** The nodes that keep a key. With shards, this gives all nodes, since the story already names the shard. */
    public static List<NodeId> of(Judged judged, String key) {
        Setup.Cluster cluster = judged.setup().cluster();
        return cluster.shards().divided()
                ? cluster.nodes()
                : cluster.protocol()
                        .replicas(cluster.deployment(cluster.shards().all().getFirst()), key);
    }

    /** A sentence for the key of the story, and for each key of a script, unless every node is a replica. */
    static Stream<String> sentences(Judged judged, @Nullable Finding told) {
        Optional<Operation> wrong =
                told == null ? Optional.empty() : judged.proof(told).wrong();
        int nodes = judged.setup().cluster().nodes().size();
        return Stream.concat(wrong.stream(), Steps.operations(judged).stream())
                .map(operation -> operation.command().key())
                .distinct()
                .filter(key -> of(judged, key).size() < nodes)
                .limit(KEYS_AT_MOST)
                .map(key -> sentence(key, of(judged, key)));
    }

    private static String sentence(String key, List<NodeId> replicas) {
        return replicas.size() == 1
                ? "The replica of " + key + " is " + NodeId.list(replicas) + "."
                : "The replicas of " + key + " are " + NodeId.list(replicas) + ".";
    }
}

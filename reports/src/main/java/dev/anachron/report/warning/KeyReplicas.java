package dev.anachron.report.warning;

import dev.anachron.base.NodeId;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.script.Steps;
import dev.anachron.report.violation.Proof;
import dev.anachron.scenario.Setup;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that keep a key, and names them in sentences, since a reader would assume that
 * all nodes do.
 */
public final class KeyReplicas {
    private static final int KEYS_AT_MOST = 3;

    private KeyReplicas() {}

    /**
     * The nodes that keep a key. With shards, this gives all nodes, since the story already names
     * the shard.
     */
    public static List<NodeId> of(Judged judged, String key) {
        Setup.Cluster cluster = judged.setup().cluster();
        return cluster.shards().divided()
                ? cluster.nodes()
                : cluster.protocol()
                        .replicas(cluster.deployment(cluster.shards().all().getFirst()), key);
    }

    /**
     * A sentence for the key of the story, and for each key of a script, unless every node is a
     * replica.
     */
    static Stream<String> sentences(Judged judged, @Nullable Finding shownFinding) {
        Optional<Operation> wrong =
                shownFinding == null ? Optional.empty() : new Proof(judged, shownFinding).wrong();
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

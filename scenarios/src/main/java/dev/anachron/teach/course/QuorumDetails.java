package dev.anachron.teach.course;

import dev.anachron.base.NodeId;
import dev.anachron.base.Version;
import dev.anachron.base.VersionVector;
import dev.anachron.codec.json.JsonArray;
import dev.anachron.codec.json.JsonObject;
import dev.anachron.explain.copy.QuorumSets;
import dev.anachron.history.Operation;
import dev.anachron.protocol.quorum.QuorumProtocol;
import dev.anachron.report.Judged;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.trace.TraceEvent;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Adds to the picture of a lesson's step what it shows of a quorum store: the nodes in each
 * operation's quorum, and a label for each version.
 */
final class QuorumDetails {
    private QuorumDetails() {}

    static void add(JsonObject picture, List<String> draws, Judged judged) {
        JsonObject quorums = picture.putObject("quorums");
        JsonObject versions = picture.putObject("versions");
        if (!(judged.setup().cluster().protocol() instanceof QuorumProtocol)) {
            return;
        }
        for (Operation operation : judged.operations()) {
            if (operation.ok() && draws.contains("quorums")) {
                JsonArray members = quorums.putArray(String.valueOf(operation.id()));
                QuorumSets.of(operation, judged.dossier())
                        .forEach(node -> members.add(node.name()));
            }
        }
        if (draws.contains("versions")) {
            vectors(judged)
                    .forEach((version, vector) ->
                            versions.put(version.toString(), label(version, vector, judged)));
        }
    }

    /** A write's vector has its own version, and those that its client or coordinator had read. */
    private static Map<Version, VersionVector> vectors(Judged judged) {
        Map<NodeId, VersionVector> contexts = new TreeMap<>();
        Map<Version, VersionVector> vectors = new TreeMap<>();
        for (TraceEvent event : judged.run().trace().events()) {
            if (event instanceof TraceEvent.Delivered delivered
                    && delivered.message() instanceof Request request) {
                contexts.put(request.client(), request.context());
            } else if (event instanceof TraceEvent.Noted noted
                    && noted.fact() instanceof Fact.Written write) {
                VersionVector seen = contexts.getOrDefault(write.client(), VersionVector.NONE);
                for (Version read :
                        Objects.requireNonNullElse(write.madeOf(), List.<Version>of())) {
                    seen = seen.merge(vectors.getOrDefault(read, VersionVector.NONE));
                }
                vectors.put(write.version(), seen.with(write.version()));
            }
        }
        return vectors;
    }

    private static String label(Version version, VersionVector vector, Judged judged) {
        var cluster = judged.setup().cluster();
        if (cluster.settings().choice("versions").equals("last-write-wins")) {
            String seconds = BigDecimal.valueOf(version.position(), 6)
                    .stripTrailingZeros()
                    .toPlainString();
            return cluster.settings().choice("order").equals("clock")
                    ? "time " + seconds + " s"
                    : "number " + version.position();
        }
        return LongStream.rangeClosed(1, cluster.nodes().size())
                .mapToObj(node -> vector.known().getOrDefault(node, 0L))
                .toList()
                .toString();
    }
}

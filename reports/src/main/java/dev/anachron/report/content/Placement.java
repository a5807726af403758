package dev.anachron.report.content;

import dev.anachron.base.Command;
import dev.anachron.base.Enumerations;
import dev.anachron.base.NodeId;
import dev.anachron.base.Shards;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.Statement;
import dev.anachron.engine.Run;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The shards of the objects that clients used. */
public final class Placement {
    private static final int SHARDS_AT_MOST = 12;
    private static final int KEYS_AT_MOST = 8;

    private Placement() {}

    /**
     * {@code a (n1 n2 n3) keeps x, y; b (n4 n5 n6) keeps z}; empty if the cluster is not divided.
     */
    public static String text(Run run) {
        return text(run, "; ");
    }

    /** The placement of the shards, with these words between them. */
    public static String text(Run run, String between) {
        Shards shards = run.trace().shards();
        if (!shards.divided()) {
            return "";
        }
        List<String> objects = run.history().operations().stream()
                .flatMap(operation -> objects(operation.command()))
                .distinct()
                .sorted()
                .toList();
        String first = shards.all().stream()
                .limit(SHARDS_AT_MOST)
                .map(shard -> text(shard, shards, objects))
                .collect(Collectors.joining(between));
        int more = shards.all().size() - SHARDS_AT_MOST;
        return more > 0 ? first + "; and " + more + " more shards" : first;
    }

    /** A transaction names several objects, perhaps of several shards. */
    private static Stream<String> objects(Command command) {
        return command instanceof Command.Transaction transaction
                ? transaction.statements().stream()
                        .map(Statement::target)
                        .filter(target -> !target.isEmpty())
                : Stream.of(command.key());
    }

    private static String text(Shard shard, Shards shards, List<String> all) {
        List<String> objects =
                all.stream().filter(object -> shards.of(object).equals(shard)).toList();
        String nodes = shard.nodes().stream().map(NodeId::name).collect(Collectors.joining(" "));
        return shard.name() + " (" + nodes + ") keeps "
                + (objects.isEmpty() ? "nothing" : Enumerations.first(KEYS_AT_MOST, objects));
    }
}

package dev.anachron.report;

import dev.anachron.base.MemberList;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.observation.FaultReport;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Settings;
import dev.anachron.trace.FaultType;
import dev.anachron.trace.TraceEvent.Noted;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the joint changes of membership that went ahead without one of their new servers. */
final class DroppedServers {
    private static final String RULE =
            " Here the leader drops a new server that does not catch up, while Ongaro's thesis (4.2.1) aborts the change.";

    private DroppedServers() {}

    /** The members in an entry that a node appended to its log. */
    private record Configuration(long atNanos, NodeId node, List<NodeId> members) {}

    static Stream<Warning> of(Judged judged) {
        Settings settings = judged.variant().setup().cluster().settings();
        List<FaultReport> faults = judged.run().faults();
        if (judged.dossier().clientsOnly()
                || !settings.has("membership-change")
                || !settings.choice("membership-change").equals("joint")
                || faults.stream().noneMatch(DroppedServers::adds)) {
            return Stream.empty();
        }
        List<Configuration> all = judged.dossier()
                .trace()
                .of(Noted.class)
                .flatMap(noted -> noted.fact() instanceof Fact.Append entry
                                && entry.content() instanceof MemberList list
                        ? Stream.of(
                                new Configuration(noted.atNanos(), noted.node(), list.members()))
                        : Stream.empty())
                .toList();
        return faults.stream()
                .filter(DroppedServers::adds)
                .flatMap(add -> dropped(add, all, judged).stream());
    }

    private static boolean adds(FaultReport fault) {
        return fault.type() == FaultType.MEMBERSHIP;
    }

    private static Optional<Warning> dropped(
            FaultReport add, List<Configuration> all, Judged judged) {
        // A configuration that was known before belongs to an earlier change.
        List<List<NodeId>> known = all.stream()
                .filter(one -> one.atNanos() < add.atNanos())
                .map(Configuration::members)
                .distinct()
                .toList();
        return all.stream()
                .filter(one -> one.atNanos() >= add.atNanos()
                        && !known.contains(one.members())
                        && isAskedFor(one, add.atNanos(), judged))
                .findFirst()
                .flatMap(change -> {
                    List<NodeId> missing = ofShard(add, change, judged.variant().setup())
                            .filter(node -> all.stream()
                                    .noneMatch(one -> one.atNanos() >= change.atNanos()
                                            && one.atNanos() < nextAddition(node, add, judged)
                                            && one.members().contains(node)))
                            .filter(node -> !change.members().contains(node))
                            .toList();
                    return missing.isEmpty()
                            ? Optional.empty()
                            : Optional.of(new Warning(
                                    "The joint change at " + SimTime.moment(change.atNanos())
                                            + " did not add " + NodeId.list(missing) + "." + RULE,
                                    "A joint change did not add one of its servers." + RULE,
                                    false));
                });
    }

    /** Whether it has a server that was added at that moment, or lacks one that was removed then. */
    private static boolean isAskedFor(Configuration change, long atNanos, Judged judged) {
        return judged.run().faults().stream()
                .filter(one ->
                        one.atNanos() == atNanos && (adds(one) || one.type() == FaultType.REMOVAL))
                .anyMatch(one -> ofShard(one, change, judged.variant().setup())
                        .anyMatch(node -> change.members().contains(node) == adds(one)));
    }

    private static long nextAddition(NodeId node, FaultReport add, Judged judged) {
        return judged.run().faults().stream()
                .filter(one -> adds(one)
                        && one.atNanos() > add.atNanos()
                        && one.parties().contains(node))
                .mapToLong(FaultReport::atNanos)
                .min()
                .orElse(SimTime.NEVER);
    }

    private static Stream<NodeId> ofShard(FaultReport fault, Configuration change, Setup setup) {
        return setup.cluster().shards().all().stream()
                .filter(shard -> shard.nodes().contains(change.node()))
                .flatMap(shard -> fault.parties().stream().filter(shard.nodes()::contains));
    }
}

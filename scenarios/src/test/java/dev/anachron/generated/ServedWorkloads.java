package dev.anachron.generated;

import static dev.anachron.generated.Draws.map;

import dev.anachron.spi.Protocol;
import dev.anachron.spi.Setting;
import dev.anachron.workload.WorkloadKind;
import dev.anachron.workload.Workloads;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The workloads that the loader accepts with a protocol. They are found once, since loading takes
 * longer than a run.
 *
 * @param always with its default settings
 * @param sometimes only with a setting that has no default, such as a timeout of sessions
 */
record ServedWorkloads(List<WorkloadKind> always, List<WorkloadKind> sometimes) {
    private static final Map<String, ServedWorkloads> BY_PROTOCOL = new ConcurrentHashMap<>();

    static ServedWorkloads by(Protocol protocol) {
        return BY_PROTOCOL.computeIfAbsent(protocol.name(), _ -> find(protocol));
    }

    /** Whether the cluster of this scenario serves a workload. */
    boolean includes(WorkloadKind workload, Document scenario, Parties parties) {
        return always.contains(workload)
                || (sometimes.contains(workload)
                        && accepts(scenario, parties.nodes().size(), workload));
    }

    private static ServedWorkloads find(Protocol protocol) {
        Draws draws = new Draws(new Random(1));
        List<WorkloadKind> always = accepted(protocol, map()).toList();
        List<WorkloadKind> sometimes = protocol.settings().stream()
                .filter(setting ->
                        setting.fallback().isEmpty() && setting.kind() != Setting.Kind.NAMES)
                .flatMap(setting -> accepted(
                        protocol,
                        map(
                                setting.name(),
                                setting.kind() == Setting.Kind.NODES
                                        ? 2
                                        : draws.value(setting, 3))))
                .filter(workload -> !always.contains(workload))
                .distinct()
                .toList();
        return new ServedWorkloads(always, sometimes);
    }

    private static Stream<WorkloadKind> accepted(Protocol protocol, Map<String, Object> settings) {
        return Workloads.ALL.stream()
                .filter(workload -> Stream.of(2, 3).anyMatch(nodes -> {
                    Object cluster =
                            map("protocol", protocol.name(), "nodes", nodes, "settings", settings);
                    return accepts(
                            new Document(
                                    map("name", "served", "duration", "1s", "cluster", cluster)),
                            nodes,
                            workload);
                }));
    }

    /** Some workloads must ask the last node, which holds no data. */
    private static boolean accepts(Document scenario, int nodes, WorkloadKind workload) {
        return Stream.of("all", "n" + nodes)
                .anyMatch(sees -> scenario.with(
                                        "clients",
                                        List.of(map(
                                                "name",
                                                "c1",
                                                "sees",
                                                sees,
                                                "workload",
                                                workload.name())))
                                .setup()
                        != null);
    }
}

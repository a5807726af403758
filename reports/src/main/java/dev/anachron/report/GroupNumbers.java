package dev.anachron.report;

import dev.anachron.base.NodeId;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measurement;
import dev.anachron.check.measure.Percentile;
import dev.anachron.check.measure.StalePercentage;
import dev.anachron.check.measure.StalenessTime;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.scenario.Setup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The requests of one client group in the measuring window.
 *
 * @param name that of a client, group or region; empty for all clients
 * @param staleShare in percent
 * @param oldest the greatest staleness in milliseconds
 */
public record GroupNumbers(
        String name, List<RequestAccount> requests, Measurement staleShare, Measurement oldest) {
    public static GroupNumbers of(Judged judged, String name) {
        Dossier run = judged.dossier();
        return new GroupNumbers(
                name,
                RequestAccount.of(run, name),
                Measurement.exactly(new StalePercentage().measure(run, name)),
                Measurement.exactly(new StalenessTime(Percentile.MAX).measure(run, name)));
    }

    /** The numbers of each entry of {@code clients} that has a workload or a long script. */
    static List<GroupNumbers> byGroup(Judged judged) {
        Setup setup = judged.variant().setup();
        Map<NodeId, String> groups = new HashMap<>();
        setup.measuring().groups().forEach((name, members) -> {
            if (isCounted(name, members)) {
                members.forEach(member -> groups.put(member, name));
            }
        });
        return setup.clients().stream()
                .filter(client -> client.workload() != null || !Steps.isShort(setup))
                .map(client -> client.settings().id())
                .map(client -> groups.getOrDefault(client, client.name()))
                .distinct()
                .map(name -> of(judged, name))
                .toList();
    }

    /** The numbers of each region, or of all clients if some are in none. */
    public static List<GroupNumbers> byRegion(Judged judged) {
        Setup setup = judged.variant().setup();
        Map<String, List<NodeId>> regions = new TreeMap<>(setup.measuring().groups());
        regions.entrySet().removeIf(one -> isCounted(one.getKey(), one.getValue()));
        boolean complete = regions.values().stream().mapToInt(List::size).sum()
                == setup.clients().size();
        return (complete ? regions.keySet().stream() : Stream.of(""))
                .map(name -> of(judged, name))
                .toList();
    }

    /** The clients of a {@code count} are numbered from 1. */
    private static boolean isCounted(String name, List<NodeId> members) {
        return IntStream.range(0, members.size())
                .allMatch(i -> members.get(i).name().equals(name + (i + 1)));
    }
}

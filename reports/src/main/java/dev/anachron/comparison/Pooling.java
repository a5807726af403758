package dev.anachron.comparison;

import dev.anachron.base.NodeId;
import dev.anachron.client.ClientSettings;
import dev.anachron.report.Grouping;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.spi.Settings;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides which clients share a row in tables and charts: {@code ALL} of them, those of one group,
 * those of one region, or {@code NONE}. Clients that differ in consistency level or region are kept
 * apart, and so are groups that a fault treats differently. Smaller differences get their own rows
 * only if these are few.
 */
public enum Pooling {
    ALL,
    GROUPS,
    REGIONS,
    NONE;

    /** The most rows for finer differences. Charts have colours for as many. */
    private static final int MAX_FINE_ROWS = 6;

    /** The first pooling that suits all these set-ups, so that they have the same rows. */
    public static Pooling of(List<Setup> setups) {
        Pooling first = Stream.concat(
                        Stream.of(values())
                                .filter(pooling ->
                                        setups.stream().allMatch(pooling::showsAllInFewRows)),
                        Stream.of(ALL, REGIONS, GROUPS)
                                .filter(pooling -> setups.stream().allMatch(pooling::suits)))
                .findFirst()
                // A large group spans regions, so a row for each client would be too many.
                .orElseGet(() -> setups.stream().allMatch(REGIONS::separatesLevelsAndRegions)
                        ? REGIONS
                        : NONE);
        // A single row needs no name.
        return setups.stream().allMatch(setup -> first.rows(setup).size() == 1) ? ALL : first;
    }

    /** The name of a client, group or region for each row; the empty name means all clients. */
    public List<String> rows(Setup setup) {
        return List.copyOf(members(setup).keySet());
    }

    /** The clients of each row. */
    public Map<String, List<ClientPlan>> members(Setup setup) {
        return Grouping.by(setup.clients().stream(), rowOf(setup));
    }

    private Function<ClientPlan, String> rowOf(Setup setup) {
        Map<NodeId, String> groups = this == GROUPS ? countedClients(setup) : Map.of();
        return client -> switch (this) {
            case ALL -> "";
            case GROUPS -> groups.getOrDefault(client.settings().id(), name(client));
            case REGIONS -> client.region();
            case NONE -> name(client);
        };
    }

    private boolean showsAllInFewRows(Setup setup) {
        Collection<List<ClientPlan>> rows = members(setup).values();
        return rows.size() <= MAX_FINE_ROWS
                && suits(setup)
                && sides(setup)
                        .allMatch(side -> rows.stream().allMatch(row -> isOnOneSide(row, side)))
                && (this != ALL || !mergesComparedGroups(setup));
    }

    /**
     * Whether a single row would hide a comparison: of exactly two groups with the same kind of
     * request, or of clients that ask different nodes.
     */
    private static boolean mergesComparedGroups(Setup setup) {
        Map<String, List<ClientPlan>> groups = GROUPS.members(setup);
        if (groups.size() == 2) {
            return Stream.of(true, false)
                    .anyMatch(reads -> groups.values().stream()
                            .allMatch(group -> group.stream()
                                    .anyMatch(client -> sends(client, reads, setup))));
        }
        return !areAlike(
                setup.clients(),
                setup,
                (client, _) -> List.of(
                        client.settings().sees(),
                        client.settings().policy(),
                        client.settings().rules()));
    }

    private boolean suits(Setup setup) {
        Collection<List<ClientPlan>> rows = members(setup).values();
        return separatesLevelsAndRegions(setup)
                && sides(setup).allMatch(side -> keepsGroupsApart(rows, side, setup));
    }

    private boolean separatesLevelsAndRegions(Setup setup) {
        Map<String, List<ClientPlan>> rows = members(setup);
        return (this == ALL || rows.entrySet().stream().allMatch(row -> isNamed(row, setup)))
                && rows.values().stream()
                        .allMatch(row -> areAlike(row, setup, Pooling::levelAndRegion));
    }

    /**
     * Whether the row's name selects all its clients. That fails for a region if a client or group
     * has the same name.
     */
    private static boolean isNamed(Map.Entry<String, List<ClientPlan>> row, Setup setup) {
        Predicate<NodeId> meant = setup.measuring().clients(row.getKey());
        return !row.getKey().isEmpty()
                && row.getValue().stream()
                        .allMatch(client -> meant.test(client.settings().id()));
    }

    private static List<?> levelAndRegion(ClientPlan client, boolean reads) {
        ClientSettings.Levels levels = client.settings().levels();
        return List.of(reads ? levels.reads() : levels.writes(), client.region());
    }

    /** The sets of clients that a fault treats differently, such as the sides of a partition. */
    private static Stream<Set<String>> sides(Setup setup) {
        Set<String> clients = NONE.members(setup).keySet();
        return setup.faults().stream()
                .flatMap(planned -> planned.fault().sides().stream())
                .filter(side -> side.stream().anyMatch(clients::contains))
                .distinct()
                .map(HashSet::new);
    }

    /**
     * Whether each row is on one side of a fault, or is a single group made by {@code count}, which
     * may span sides.
     */
    private static boolean keepsGroupsApart(
            Collection<List<ClientPlan>> rows, Set<String> side, Setup setup) {
        Function<ClientPlan, String> group = GROUPS.rowOf(setup);
        return rows.stream()
                .allMatch(row -> isOnOneSide(row, side) || areEqual(row.stream().map(group)));
    }

    /** Whether the side has all of these clients or none. */
    private static boolean isOnOneSide(List<ClientPlan> clients, Set<String> side) {
        return areEqual(clients.stream().map(client -> side.contains(name(client))));
    }

    private static boolean areEqual(Stream<?> values) {
        return values.distinct().count() <= 1;
    }

    /**
     * Whether all readers have the same traits, and all writers. Readers and writers are not
     * compared, since they share no column.
     */
    private static boolean areAlike(
            List<ClientPlan> clients,
            Setup setup,
            BiFunction<ClientPlan, Boolean, List<?>> traits) {
        return Stream.of(true, false)
                .allMatch(reads -> areEqual(clients.stream()
                        .filter(client -> sends(client, reads, setup))
                        .map(client -> traits.apply(client, reads))));
    }

    private static boolean sends(ClientPlan client, boolean reads, Setup setup) {
        if (client.workload() == null) {
            return setup.script().stream()
                    .anyMatch(step -> step.client().equals(client.settings().id())
                            && step.command().readsOnly() == reads);
        }
        Settings settings = client.workloadSettings();
        return !settings.has("reads") || settings.share("reads") != (reads ? 0 : 1);
    }

    /**
     * The name of its group for each client that a {@code count} made, which numbers them from 1.
     */
    private static Map<NodeId, String> countedClients(Setup setup) {
        Map<NodeId, String> groups = new HashMap<>();
        setup.measuring().groups().forEach((name, members) -> {
            if (IntStream.range(0, members.size())
                    .allMatch(i -> members.get(i).name().equals(name + (i + 1)))) {
                members.forEach(member -> groups.put(member, name));
            }
        });
        return groups;
    }

    private static String name(ClientPlan client) {
        return client.settings().id().name();
    }
}

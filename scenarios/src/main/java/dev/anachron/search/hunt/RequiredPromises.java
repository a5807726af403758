package dev.anachron.search.hunt;

import dev.anachron.base.Command;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.SimTime;
import dev.anachron.check.Checkers;
import dev.anachron.check.invariant.Guard;
import dev.anachron.check.kafka.OrderedLogs;
import dev.anachron.client.Guarantee;
import dev.anachron.client.ReadPolicies;
import dev.anachron.client.SessionRules;
import dev.anachron.fault.byzantine.Byzantine;
import dev.anachron.fault.disk.PowerCut;
import dev.anachron.network.Topology;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.scenario.Setup.PlannedFault;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Liveness;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Usage;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The promises that a set-up must keep: those of its protocol whose preconditions it meets, and those that the user names. */
final class RequiredPromises {

    /** The promises that do not depend on what clients read. */
    private static final List<String> OF_NODES =
            Stream.concat(Guard.PROMISES.stream(), Stream.of("durability")).toList();

    /** For a protocol that states no promises. */
    private static final List<String> USUAL =
            Stream.concat(OF_NODES.stream(), Stream.of("linearizable")).toList();

    private static final List<String> OF_LOGS = Stream.concat(
                    OF_NODES.stream().filter(Checkers::appliesToLogs), Stream.of(OrderedLogs.NAME))
            .toList();

    private static final int SAMPLES = 200;

    private static final String CONVERGENCE = "convergence";

    private final Scope scope;

    /** The checkers that the scenario or the command line names. */
    private final List<String> named;

    private final List<Command> commands;

    /**
     * Promises with the failures despite which they must hold.
     *
     * @param traitors how many nodes of a shard may lie
     * @param stated whether the protocol states them
     */
    record Row(List<String> promises, Set<FailureMode> tolerated, int traitors, boolean stated) {}

    /**
     * Prepares the rules.
     *
     * @param commands a sample of what clients send
     */
    RequiredPromises(Scope scope, List<String> named, List<Command> commands) {
        this.scope = scope;
        this.named = named;
        this.commands = commands;
    }

    /** Whether the same is promised if clients send these commands. */
    boolean alsoCover(List<Command> others, Setup setup) {
        return new RequiredPromises(scope, named, others).rows(setup).equals(rows(setup));
    }

    /** The rows that apply to the cluster and the clients of a set-up, whatever its faults are. */
    List<Row> rows(Setup setup) {
        Cluster cluster = setup.cluster();
        List<Row> rows = new ArrayList<>();
        for (KeptPromises kept : cluster.protocol().promises()) {
            boolean asynchronous = applies(kept, setup, 0, SimTime.seconds(3_600));
            if (asynchronous
                    || (applies(kept, setup, 0, 0)
                            && applies(kept, setup, 0, longestLatencyNanos(setup)))) {
                rows.add(row(kept, setup, asynchronous));
            }
        }
        if (liveness(setup).converges()) {
            rows.add(new Row(List.of(CONVERGENCE), EnumSet.copyOf(FailureMode.BENIGN), 0, true));
        }
        boolean silent = named.isEmpty() && cluster.protocol().promises().isEmpty();
        // A user who names both a promise and faults wants to know what these do to it.
        boolean despiteAll = !scope.faults().isEmpty();
        List<String> others = (silent ? usual(setup) : named)
                .stream()
                        .filter(promise -> despiteAll
                                || rows.stream().noneMatch(row -> row.promises().contains(promise)))
                        .toList();
        Set<FailureMode> despite =
                despiteAll ? EnumSet.allOf(FailureMode.class) : EnumSet.copyOf(FailureMode.BENIGN);
        if (cluster.work().crashLosesWrites()) {
            despite.add(FailureMode.STORAGE_LOSS); // it comes with an ordinary crash
        }
        rows.add(new Row(others, despite, despiteAll ? 1 : 0, false));
        return rows.stream()
                .map(row -> new Row(
                        row.promises().stream().filter(scope::judges).toList(),
                        row.tolerated(),
                        row.traitors(),
                        row.stated()))
                .filter(row -> !row.promises().isEmpty())
                .toList();
    }

    private static List<String> usual(Setup setup) {
        if (setup.cluster().transactions()) {
            return List.of("durability", "serializable");
        }
        return setup.usesLogs() ? OF_LOGS : USUAL;
    }

    /** The longest of many samples of each latency of the network. */
    private static long longestLatencyNanos(Setup setup) {
        Topology topology = setup.network().topology();
        RandomStream random = RandomStream.root(1);
        return Stream.of(
                        List.of(topology.standard()),
                        topology.links().values(),
                        topology.types().values())
                .flatMap(Collection::stream)
                .flatMapToLong(latency ->
                        LongStream.generate(() -> latency.sampleNanos(random)).limit(SAMPLES))
                .reduce(0, Math::max);
    }

    /** Whether a client answers from its own writes, or demands less than a session needs. No protocol vouches for its reads. */
    private static boolean weakensReads(ClientPlan client) {
        SessionRules rules = client.settings().rules();
        return rules.optimisticNanos() > 0
                || (rules.guarantee() != Guarantee.NONE && rules.guarantee() != Guarantee.CAUSAL);
    }

    private Row row(KeptPromises kept, Setup setup, boolean asynchronous) {
        Set<FailureMode> tolerated = EnumSet.noneOf(FailureMode.class);
        tolerated.addAll(kept.tolerated());
        if (!asynchronous) {
            tolerated.remove(FailureMode.DELAY);
        }
        int traitors = 0;
        while (tolerated.contains(FailureMode.TRAITORS)
                && traitors < setup.cluster().nodes().size()
                && applies(kept, setup, traitors + 1, 0)) {
            traitors++;
        }
        boolean weakened = setup.clients().stream().anyMatch(RequiredPromises::weakensReads);
        return new Row(
                kept.promises().stream()
                        .filter(promise -> !weakened || OF_NODES.contains(promise))
                        .toList(),
                tolerated,
                traitors,
                true);
    }

    private boolean applies(KeptPromises kept, Setup setup, int traitors, long delayNanos) {
        if (kept.preconditions().isEmpty()) {
            return true;
        }
        Cluster cluster = setup.cluster();
        List<ConsistencyLevel> reads = new ArrayList<>();
        List<ConsistencyLevel> writes = new ArrayList<>();
        boolean retries = false;
        for (ClientPlan client : setup.clients()) {
            reads.add(client.settings().levels().reads());
            writes.add(client.settings().levels().writes());
            retries |= retries(client) && client.settings().insistence().repeatsChanges();
        }
        List<Settings> versions = new ArrayList<>(List.of(cluster.settings()));
        cluster.versions().values().stream()
                .filter(version -> !version.nodes().isEmpty())
                .forEach(version -> versions.add(version.settings()));
        for (Shard shard : cluster.shards().all()) {
            Deployment deployment = cluster.deployment(shard);
            for (Settings settings : versions) {
                Usage usage = new Usage(
                        new Deployment(deployment.nodes(), deployment.regions(), settings),
                        cluster.shards().divided(),
                        reads,
                        writes,
                        commands,
                        retries,
                        traitors,
                        delayNanos);
                if (!kept.preconditions().stream()
                        .allMatch(needed -> needed.test().test(usage))) {
                    return false;
                }
            }
        }
        return true;
    }

    static boolean retries(ClientPlan client) {
        return client.settings().retryNanos() < client.settings().timeoutNanos();
    }

    /** The promises that must hold despite the faults of a set-up. */
    List<String> promises(Setup setup) {
        Set<FailureMode> failures = failures(setup);
        return rows(setup).stream()
                .filter(row ->
                        row.tolerated().containsAll(failures) && traitors(setup) <= row.traitors())
                .flatMap(row -> row.promises().stream())
                .distinct()
                .toList();
    }

    /** A hunt names each traitor, so the targets can be counted. */
    private static long traitors(Setup setup) {
        return setup.faults().stream()
                .flatMap(planned -> planned.fault() instanceof Byzantine traitor
                        ? traitor.targets().stream()
                        : Stream.empty())
                .distinct()
                .count();
    }

    /** The failures that a set-up causes, by its faults or all the time. */
    static Set<FailureMode> failures(Setup setup) {
        Cluster cluster = setup.cluster();
        Set<FailureMode> modes = EnumSet.noneOf(FailureMode.class);
        for (PlannedFault planned : setup.faults()) {
            modes.addAll(planned.fault().failureModes());
            if ((planned.fault() instanceof PowerCut && cluster.work().flushEveryNanos() > 0)
                    || (modes.contains(FailureMode.CRASH) && cluster.work().crashLosesWrites())) {
                modes.add(FailureMode.STORAGE_LOSS);
            }
        }
        if (setup.network().loss() > 0
                || !setup.network().single().isEmpty()
                || cluster.work().queue() > 0) {
            modes.add(FailureMode.LOSS);
        }
        if (cluster.clocks().values().stream()
                .anyMatch(clock -> clock.driftPpb() != 0
                        || Math.abs(clock.offsetNanos()) > clock.uncertaintyNanos())) {
            modes.add(FailureMode.WRONG_CLOCKS);
        }
        return modes;
    }

    /** That of the shard that needs most. */
    static Liveness liveness(Setup setup) {
        Cluster cluster = setup.cluster();
        return cluster.shards().all().stream()
                .map(shard -> cluster.protocol().liveness(cluster.deployment(shard)))
                .min(Comparator.comparingInt(Liveness::spareNodes))
                .orElseThrow();
    }

    /** How many nodes may stay away. None may unless every client can turn to the others. */
    @SuppressWarnings("ReferenceEquality") // the very same object is meant
    static int spareNodes(Setup setup) {
        boolean moves = setup.clients().stream()
                .allMatch(client -> retries(client)
                        && client.settings().policy() != ReadPolicies.STICKY
                        && client.settings().sees().size()
                                == setup.cluster().nodes().size());
        return Math.min(liveness(setup).spareNodes(), moves ? Integer.MAX_VALUE : 0);
    }

    /** Whether a promise is judged by reads at the end, after a time without changes. */
    static boolean needsFinalReads(String promise) {
        return promise.equals(CONVERGENCE);
    }
}

package dev.anachron.search.hunt;

import dev.anachron.base.Command;
import dev.anachron.base.Shards.Shard;
import dev.anachron.base.SimTime;
import dev.anachron.check.Checkers;
import dev.anachron.check.SubjectNames;
import dev.anachron.check.invariant.Guard;
import dev.anachron.client.Guarantee;
import dev.anachron.client.SessionRules;
import dev.anachron.scenario.Setup;
import dev.anachron.scenario.Setup.ClientPlan;
import dev.anachron.scenario.Setup.Cluster;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Deployment;
import dev.anachron.spi.FailureMode;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Settings;
import dev.anachron.spi.Usage;
import dev.anachron.subject.Promise;
import dev.anachron.subject.Subject;
import dev.anachron.text.Nearest;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which promises a hunt demands of a set-up: those of its protocol whose preconditions it
 * meets, and those that the user names.
 */
final class RequiredPromises {

    /** The promises that do not depend on what clients read. */
    private static final List<Promise> INDEPENDENT_OF_READS = Stream.concat(
                    Guard.PROMISES.stream(), Stream.of(Promise.DURABILITY))
            .toList();

    /** What is required of a protocol that states no promises. */
    private static final List<Promise> USUAL = Stream.concat(
                    INDEPENDENT_OF_READS.stream(), Stream.of(Promise.LINEARIZABLE))
            .toList();

    /** What is required of such a protocol if its clients use logs. */
    private static final List<Promise> USUAL_FOR_LOGS = Stream.concat(
                    INDEPENDENT_OF_READS.stream().filter(Checkers::appliesToLogs),
                    Stream.of(Promise.ORDERED_LOGS))
            .toList();

    private final Scope scope;

    /** The promises that the scenario or the command line names. */
    private final List<Promise> named;

    private final List<Command> commands;

    /**
     * Promises with the failures despite which they must hold; for example, linearizability despite
     * crashes and lost messages.
     *
     * @param traitors how many nodes of a shard may lie
     * @param stated whether the protocol itself states these promises
     */
    record Obligation(
            List<Promise> promises, Set<FailureMode> tolerated, int traitors, boolean stated) {}

    /**
     * Prepares the requirements of one hunt.
     *
     * @param commands a sample of what clients send
     */
    RequiredPromises(Scope scope, List<Promise> named, List<Command> commands) {
        this.scope = scope;
        this.named = named;
        this.commands = commands;
    }

    /** Whether the same is promised if clients send these commands. */
    boolean areSameFor(List<Command> others, Setup setup) {
        return new RequiredPromises(scope, named, others)
                .obligations(setup)
                .equals(obligations(setup));
    }

    /**
     * The obligations that apply to the cluster and the clients of a set-up, whatever its faults
     * are.
     */
    List<Obligation> obligations(Setup setup) {
        Cluster cluster = setup.cluster();
        List<Obligation> obligations = new ArrayList<>();
        for (KeptPromises kept : cluster.protocol().promises()) {
            boolean asynchronous = meetsPreconditions(kept, setup, 0, SimTime.seconds(3_600));
            if (asynchronous
                    || (meetsPreconditions(kept, setup, 0, 0)
                            && meetsPreconditions(
                                    kept, setup, 0, SetupFailures.longestLatencyNanos(setup)))) {
                obligations.add(statedObligation(kept, setup, asynchronous));
            }
        }
        if (ExpectedLiveness.of(setup).converges()) {
            obligations.add(new Obligation(
                    List.of(Promise.CONVERGENCE), EnumSet.copyOf(FailureMode.BENIGN), 0, true));
        }
        obligations.add(unstatedObligation(setup, obligations));
        return obligations.stream()
                .map(obligation -> new Obligation(
                        obligation.promises().stream().filter(scope::judges).toList(),
                        obligation.tolerated(),
                        obligation.traitors(),
                        obligation.stated()))
                .filter(obligation -> !obligation.promises().isEmpty())
                .toList();
    }

    /**
     * The promises that the user names, or the usual ones if neither the user nor the protocol
     * names any.
     */
    private Obligation unstatedObligation(Setup setup, List<Obligation> stated) {
        Cluster cluster = setup.cluster();
        boolean noneNamed = named.isEmpty() && cluster.protocol().promises().isEmpty();
        // A user who names both a promise and faults wants to know what these do to it.
        boolean despiteAll = !scope.faults().isEmpty();
        List<Promise> others = (noneNamed ? usual(setup) : named)
                .stream()
                        .filter(promise -> despiteAll
                                || stated.stream()
                                        .noneMatch(obligation ->
                                                obligation.promises().contains(promise)))
                        .toList();
        Set<FailureMode> despite =
                despiteAll ? EnumSet.allOf(FailureMode.class) : EnumSet.copyOf(FailureMode.BENIGN);
        if (cluster.work().crashLosesWrites()) {
            despite.add(FailureMode.STORAGE_LOSS); // it comes with an ordinary crash
        }
        return new Obligation(others, despite, despiteAll ? 1 : 0, false);
    }

    private static List<Promise> usual(Setup setup) {
        if (setup.cluster().transactions()) {
            return List.of(Promise.DURABILITY, Promise.SERIALIZABLE);
        }
        return setup.usesLogs() ? USUAL_FOR_LOGS : USUAL;
    }

    /**
     * Whether a client answers from its own writes, or demands less than a session needs. No
     * protocol vouches for its reads.
     */
    private static boolean weakensReads(ClientPlan client) {
        SessionRules rules = client.settings().rules();
        return rules.optimisticNanos() > 0
                || (rules.guarantee() != Guarantee.NONE && rules.guarantee() != Guarantee.CAUSAL);
    }

    /** @param asynchronous whether the promises hold however long messages take */
    private Obligation statedObligation(KeptPromises kept, Setup setup, boolean asynchronous) {
        Set<FailureMode> tolerated = EnumSet.noneOf(FailureMode.class);
        tolerated.addAll(kept.tolerated());
        if (!asynchronous) {
            tolerated.remove(FailureMode.DELAY);
        }
        int traitors = 0;
        while (tolerated.contains(FailureMode.TRAITORS)
                && traitors < setup.cluster().nodes().size()
                && meetsPreconditions(kept, setup, traitors + 1, 0)) {
            traitors++;
        }
        boolean weakened = setup.clients().stream().anyMatch(RequiredPromises::weakensReads);
        return new Obligation(
                kept.promises().stream()
                        .filter(key -> scope.judges(SubjectNames.parse(key)))
                        .map(RequiredPromises::stated)
                        .filter(promise -> !weakened || INDEPENDENT_OF_READS.contains(promise))
                        .toList(),
                tolerated,
                traitors,
                true);
    }

    /** Protocols name their promises by keys, since they are written against the public API. */
    private static Promise stated(String key) {
        return Promise.named(key)
                .orElseThrow(() -> new UnhuntableException("the protocol states '" + key
                        + "', which is no promise"
                        + Nearest.expectation(key, Subject.keys(List.of(Promise.values())))));
    }

    /**
     * Whether every shard and version meets the preconditions, with this many lying nodes and this
     * delay of messages.
     */
    private boolean meetsPreconditions(
            KeptPromises kept, Setup setup, int traitors, long delayNanos) {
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
            retries |= ExpectedLiveness.retries(client)
                    && client.settings().insistence().repeatsChanges();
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

    /** The promises that must hold despite the faults of a set-up. */
    List<Promise> promises(Setup setup) {
        Set<FailureMode> failures = SetupFailures.modes(setup);
        return obligations(setup).stream()
                .filter(obligation -> obligation.tolerated().containsAll(failures)
                        && SetupFailures.traitors(setup) <= obligation.traitors())
                .flatMap(obligation -> obligation.promises().stream())
                .distinct()
                .toList();
    }

    /** Whether a promise is judged by reads at the end, after a time without changes. */
    static boolean needsFinalReads(Promise promise) {
        return promise.equals(Promise.CONVERGENCE);
    }
}

package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.anachron.base.Interval;
import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measures;
import dev.anachron.check.measure.Outage;
import dev.anachron.check.measure.Outages;
import dev.anachron.check.requests.RequestAccount;
import dev.anachron.client.ReadPolicies;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects faults whose effect is known, and compares. Every bound follows from the fault, and none
 * from an earlier output.
 */
@Tag("long")
class CalibrationTest {
    private static final List<String> STORES = List.of(
            "protocol: raft, nodes: 3",
            "protocol: raft, nodes: 5, settings: { preferred-starts: true }",
            "protocol: quorum, nodes: 3",
            "protocol: primary-backup, nodes: 3, settings: { replication: async, failover-after: 400ms }");

    private static final long DURATION_MILLIS = 9000;

    /** The longest timeout of Raft, and a client's retry after it. */
    private static final double FIRST_ELECTION_MILLIS = 300 + 100;

    enum Clients {
        CLOSED(", workload: register, rate: 20/s"),
        OPEN(", workload: register, rate: 20/s, arrivals: open"),
        SCRIPTED("");

        private final String keys;

        Clients(String keys) {
            this.keys = keys;
        }
    }

    record Combination(String store, Clients clients, String routing) {
        Dossier run(String faults, long seed, String... sets) throws Exception {
            String yaml = """
                    duration: %dms
                    cluster: { %s }
                    clients: [{ name: a, routing: %s%s }, { name: b, routing: %3$s%4$s%s }]
                    faults: [%s]
                    """.formatted(
                            DURATION_MILLIS,
                            store,
                            routing,
                            clients.keys,
                            store.contains("quorum") ? "" : ", consistency: { reads: eventual }",
                            faults);
            Run run = Case.all(yaml + (clients == Clients.SCRIPTED ? script() : ""), sets)
                    .get(0)
                    .run(seed);
            return new Dossier(run.history(), run.trace());
        }

        /** The steps are further apart than a client's timeout. */
        private static String script() {
            return IntStream.range(0, 12)
                    .mapToObj(i -> "{ at: %dms, client: %s, %s }"
                            .formatted(
                                    1200 + 650 * i,
                                    i % 2 == 0 ? "a" : "b",
                                    i % 4 < 2 ? "write: { x: " + i + " }" : "read: x"))
                    .collect(Collectors.joining(", ", "script: [", "]"));
        }
    }

    static Stream<Combination> all() {
        return STORES.stream()
                .flatMap(store -> Stream.of(Clients.values())
                        .flatMap(clients -> ReadPolicies.ALL.stream()
                                .map(routing -> new Combination(store, clients, routing.name()))));
    }

    static Stream<Combination> freeToMove() {
        return all().filter(one -> !List.of("sticky", "in-turn").contains(one.routing));
    }

    static Stream<Combination> withRates() {
        return all().filter(one -> one.clients != Clients.SCRIPTED);
    }

    private static double number(String measure, Dossier run) {
        return Measures.named(measure).orElseThrow().measure(run);
    }

    @ParameterizedTest
    @MethodSource("all")
    void anOutageLastsAsLongAsNoNodeCanAnswer(Combination one) throws Exception {
        for (String fault : List.of("pause: all", "crash: all", "partition: [[all], [clients]]")) {
            for (long millis : List.of(400L, 5000L)) {
                Dossier run = one.run("{ at: 2400ms, for: " + millis + "ms, " + fault + " }", 1);
                Interval down = new Interval(SimTime.millis(2400), SimTime.millis(2400 + millis));
                long seenNanos = run.byClient().values().stream()
                        .mapToLong(own -> withoutGaps(down, own))
                        .max()
                        .orElseThrow();
                assertThat(seenNanos).isGreaterThan(down.nanos() / 2);
                assertThat(number("unavailable-for", run))
                        .as("%s for %d ms", fault, millis)
                        .isGreaterThanOrEqualTo(SimTime.toMillis(seenNanos));
            }
        }
    }

    /** The part of a time from the first request in it to the end of the last. */
    private static long withoutGaps(Interval time, List<Operation> requests) {
        List<Operation> during = requests.stream()
                .filter(one -> time.contains(one.invokedNanos()))
                .toList();
        return during.isEmpty()
                ? 0
                : time.overlapNanos(
                        during.get(0).invokedNanos(),
                        during.get(during.size() - 1).returnedNanos());
    }

    @ParameterizedTest
    @MethodSource("freeToMove")
    void aToleratedCrashCostsOnlyTheRequestsUnderWay(Combination one) throws Exception {
        long crashNanos = SimTime.SECOND;
        for (long seed = 1; seed <= 3; seed++) {
            List<String> followers = new ArrayList<>(List.of("n1", "n2", "n3"));
            one.run("", seed)
                    .timeline()
                    .leaderships()
                    .forEach(role -> followers.remove(role.node().name()));
            List<String> victims = followers.subList(0, one.store.contains("nodes: 5") ? 2 : 1);
            // With this deadline, even one retry counts.
            Dossier run =
                    one.run("{ at: 1s, crash: " + victims + " }", seed, "measure.deadline=90ms");
            assertThat(Outages.all(run).stream().map(Outage::time))
                    .as("seed %d", seed)
                    .allMatch(outage -> outage.fromNanos() < crashNanos);
        }
    }

    @ParameterizedTest
    @MethodSource("freeToMove")
    void aFaultAtTheStartCostsWhatOneJustAfterItCosts(Combination one) throws Exception {
        // A slow failover cannot be taken for an ordinary election.
        String slow = one.store.contains("preferred")
                ? "cluster.settings.election-timeout=2s..2200ms"
                : one.store.contains("failover") ? "cluster.settings.failover-after=2s" : "seed=1";
        for (String fault : List.of("crash: n1", "pause: n1", "partition: [[n1], [others]]")) {
            Dossier atStart = one.run("{ at: 0s, " + fault + " }", 1, slow);
            Dossier later = one.run("{ at: 1ms, " + fault + " }", 1, slow);
            assertThat(number("unavailable-for", atStart))
                    .as(fault)
                    .isCloseTo(number("unavailable-for", later), within(FIRST_ELECTION_MILLIS));
            assertThat(number("availability", atStart))
                    .as(fault)
                    .isCloseTo(
                            number("availability", later),
                            within(FIRST_ELECTION_MILLIS / DURATION_MILLIS));
        }
    }

    @ParameterizedTest
    @MethodSource("withRates")
    void evenAQuickFailoverFromTheFirstLeaderIsMeasured(Combination one) throws Exception {
        boolean electsFirst = one.store.equals(STORES.get(0));
        assertThat(one.run("{ at: 0s, crash: n1 }", 1)
                        .load()
                        .measuring()
                        .window()
                        .fromNanos())
                .isLessThanOrEqualTo(
                        electsFirst ? SimTime.millis((long) FIRST_ELECTION_MILLIS) : 0);
    }

    @ParameterizedTest
    @MethodSource("all")
    void theSuccessRateIsTheQuotientOfTheCounts(Combination one) throws Exception {
        Dossier run = one.run("{ at: 7s, pause: all }", 1);
        List<RequestAccount> rows = Stream.of("a", "b")
                .flatMap(name -> RequestAccount.of(run, name).stream())
                .toList();
        double answered = rows.stream().mapToInt(row -> row.answered().size()).sum();
        double sent = rows.stream().mapToLong(row -> row.sent().count()).sum();
        assertThat(number("ok-fraction", run))
                .isLessThan(1)
                .isCloseTo(answered / sent, within(1e-9));
    }

    @ParameterizedTest
    @MethodSource("withRates")
    void aClientsRateMovesNoClient(Combination one) throws Exception {
        for (long seed = 1; seed <= 3; seed++) {
            String weak = "clients.a.consistency={ reads: eventual }";
            String elected = "clients.b.from=1s";
            Dossier slow =
                    one.run("", seed, weak, elected, "clients.a.from=1s", "clients.a.rate=1/s");
            Dossier fast =
                    one.run("", seed, weak, elected, "clients.a.from=1s", "clients.a.rate=100/s");
            assertThat(servers(fast, "a")).as("seed %d", seed).containsAll(servers(slow, "a"));
            assertThat(servers(fast, "b")).as("seed %d", seed).isEqualTo(servers(slow, "b"));
        }
    }

    private static Set<NodeId> servers(Dossier run, String client) {
        return run.history()
                .reads()
                .filter(read -> read.client().owner().name().equals(client))
                .flatMap(read -> Stream.ofNullable(read.servedBy()))
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @MethodSource("all")
    void aPowerCutAtAFlushLosesWhatOneJustBeforeItLoses(Combination one) throws Exception {
        String sync = "cluster.disk.sync=2s";
        double before = number(
                "lost-writes", one.run("{ at: 1999999us, for: 100ms, power-cut: all }", 1, sync));
        assertThat(number(
                        "lost-writes", one.run("{ at: 2s, for: 100ms, power-cut: all }", 1, sync)))
                .isPositive()
                .isEqualTo(before);
    }
}

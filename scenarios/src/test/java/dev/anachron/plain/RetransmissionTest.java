package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.trace.Disturbance.Effect;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Dropped;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real systems use TCP, so a loss by chance delays their messages, and they arrive in order. */
class RetransmissionTest {
    private static final String LOSSY = """
        duration: 8s
        cluster: { system: postgresql, nodes: 1 }
        network: { loss: 2% }
        clients: [{ name: c, workload: register, rate: 40/s }]
        """;

    /** The link from n1 to n2 carries a message every 2 ms on average. */
    private static final String BUSY = """
        duration: 8s
        cluster: { system: postgresql, nodes: 2, settings: { synchronous_commit: "on" } }
        network: { latency: 100us }
        clients: [{ name: c, workload: { register: { reads: 0%, keys: 100 } }, rate: 500/s }]
        faults: [{ at: 1s, loss: { share: 1%, from: [n1, n2], to: [n1, n2] } }]
        """;

    private static Run run(String yaml, String... sets) throws Exception {
        return Case.all(yaml, sets).get(0).run(1);
    }

    private static List<Operation> operations(Run run) {
        return Case.operations(run, "c", 1, 7);
    }

    /** The latencies of the answered operations, the shortest first. */
    private static List<Long> latenciesNanos(Run run) {
        return operations(run).stream()
                .filter(Operation::ok)
                .map(operation -> operation.returnedNanos() - operation.invokedNanos())
                .sorted()
                .toList();
    }

    private static long medianNanos(Run run) {
        List<Long> latencies = latenciesNanos(run);
        return latencies.get(latencies.size() / 2);
    }

    private static Collection<List<Long>> deliveredIdsByLink(Run run) {
        return run.trace()
                .of(Delivered.class)
                .collect(Collectors.groupingBy(
                        delivered -> List.of(delivered.from(), delivered.to()),
                        Collectors.mapping(Delivered::id, Collectors.toList())))
                .values();
    }

    /** How long each message from n1 to n2 was under way, the shortest first. */
    private static List<Long> travelMillis(Run run) {
        Map<Long, Long> sentNanos =
                run.trace().of(Sent.class).collect(Collectors.toMap(Sent::id, Sent::atNanos));
        return fromFirstToSecond(run).stream()
                .map(delivered -> delivered.arrivedNanos()
                        - Objects.requireNonNull(sentNanos.get(delivered.id())))
                .map(nanos -> nanos / SimTime.MILLI)
                .sorted()
                .toList();
    }

    private static List<Delivered> fromFirstToSecond(Run run) {
        return run.trace()
                .of(Delivered.class)
                .filter(delivered -> delivered.from().name().equals("n1")
                        && delivered.to().name().equals("n2"))
                .toList();
    }

    static List<String> systems() {
        return SystemProfile.NAMES;
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "etcd", "zookeeper", "cassandra"})
    void everyRequestIsAnswered(String system) throws Exception {
        Run run = run(LOSSY, "cluster={ system: " + system + ", nodes: 3 }", "network.loss=1%");
        assertThat(operations(run)).hasSizeGreaterThan(200).allMatch(Operation::ok);
        assertThat(run.trace().of(Dropped.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "system: zookeeper, nodes: 3",
                "system: etcd, nodes: 3",
                "system: postgresql, nodes: 2, settings: { synchronous_commit: 'on' }"
            })
    void aBusyStoreHardlyNoticesOnePerCent(String cluster) throws Exception {
        String store = "cluster={ " + cluster + " }";
        String nodes = cluster.contains("nodes: 3") ? "[n1, n2, n3]" : "[n1, n2]";
        Run lossy = run(
                BUSY,
                store,
                "faults=[{ at: 1s, loss: { share: 1%, from: " + nodes + ", to: " + nodes + " } }]");
        assertThat(Case.share(operations(lossy), Operation::ok)).isGreaterThan(0.97);
        assertThat(latenciesNanos(lossy))
                .filteredOn(nanos -> nanos < 150 * SimTime.MILLI)
                .hasSizeGreaterThan(operations(lossy).size() * 97 / 100);
        assertThat(medianNanos(lossy)).isLessThan(2 * medianNanos(run(BUSY, store, "faults=[]")));
    }

    /** The way takes 20 ms, and the round trip 40 ms. A few messages are lost twice. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onABusyLinkALossCostsOneRoundTrip(boolean fifo) throws Exception {
        List<Long> millis = travelMillis(run(
                BUSY,
                "network={ latency: 20ms, fifo: " + fifo + " }",
                "faults=[{ at: 1s, for: 5s, loss: { share: 1%, from: n1, to: n2 } }]"));
        assertThat(millis.get(millis.size() / 2)).isEqualTo(20);
        assertThat(millis.get(millis.size() * 997 / 1000)).isBetween(60L, 70L);
        assertThat(millis.getLast()).isLessThan(120);
    }

    @ParameterizedTest
    @CsvSource({"null, 500", "50ms, 350"})
    void onAnIdleLinkALossCostsTheRoundTripAndTheTimeout(String retransmit, long costMillis)
            throws Exception {
        Run run =
                run("""
            duration: 60s
            cluster: { system: postgresql, nodes: 1 }
            network: { latency: 150ms }
            clients: [{ name: c, workload: { register: { reads: 100% } }, think: 10ms }]
            faults: [{ at: 0s, loss: { share: 2%, from: c } }]
            """, retransmit.equals("null") ? "seed=1" : "network.retransmit=" + retransmit);
        assertThat(Case.operations(run, "c", 1, 58).stream()
                        .map(read -> (read.returnedNanos() - read.invokedNanos()) / SimTime.MILLI)
                        .distinct())
                .containsExactlyInAnyOrder(300L, 300 + costMillis);
    }

    /** Each request takes 20 ms, so about ten of them are under way. */
    @ParameterizedTest
    @ValueSource(strings = {"from: c", "to: c"})
    void theRequestsOfAnOpenClientKeepItsLinkBusy(String way) throws Exception {
        List<Long> nanos = latenciesNanos(run(
                BUSY,
                "cluster={ system: etcd, nodes: 1 }",
                "network.latency=10ms",
                "faults=[{ at: 1s, loss: { share: 1%, " + way + " } }]"));
        assertThat(nanos.get(nanos.size() * 995 / 1000) / SimTime.MILLI).isBetween(40L, 50L);
        assertThat(nanos.getLast() / SimTime.MILLI).isLessThan(100);
    }

    @Test
    void theTimeoutDoubles() throws Exception {
        Run run = run(
                LOSSY,
                "clients=[{ name: c, workload: register, think: 1ms, timeout: 60s }]",
                "duration=60s",
                "network.loss=null",
                "faults=[{ at: 0s, loss: { share: 30%, to: c } }]");
        assertThat(Case.operations(run, "c", 1, 30).stream()
                        .map(one ->
                                (one.returnedNanos() - one.invokedNanos()) / (100 * SimTime.MILLI)))
                .contains(0L, 2L, 6L, 14L)
                .isSubsetOf(0L, 2L, 6L, 14L, 30L, 62L);
    }

    /**
     * If each waiting message could be lost again when its turn comes, the queue would grow without
     * end.
     */
    @Test
    void lossesAreRepairedSideBySide() throws Exception {
        Run run = run(
                BUSY,
                "network.latency=5ms",
                "faults=[{ at: 1s, loss: { share: 20%, from: n1, to: n2 } }]");
        assertThat(operations(run)).allMatch(Operation::ok);
        assertThat(travelMillis(run).getLast()).isLessThan(150);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "network.retransmit=0s",
                "cluster={ protocol: primary-backup, nodes: 3 }",
                "faults=[{ at: 2s, for: 1s, loss: { share: 100% } }]"
            })
    void otherwiseAMessageIsGone(String set) throws Exception {
        assertThat(run(LOSSY, set).trace().of(Dropped.class)).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("systems")
    void everySystemKeepsTheOrder(String system) throws Exception {
        Run run = run(
                LOSSY,
                "duration=4s",
                "cluster={ system: " + system + ", nodes: " + (system.equals("redis") ? 6 : 3)
                        + " }",
                "network={ latency: { uniform: 1ms..20ms } }",
                "faults=[{ at: 2s, for: 1s, loss: { share: 30% } }]");
        Map<Long, Long> arrivedNanos = run.trace()
                .of(Delivered.class)
                .collect(Collectors.toMap(Delivered::id, Delivered::arrivedNanos));
        assertThat(deliveredIdsByLink(run))
                .isNotEmpty()
                .allSatisfy(ids -> assertThat(
                                ids.stream().sorted().map(arrivedNanos::get).toList())
                        .isSorted());
    }

    @Test
    void aFileCanGiveUpTheOrder() throws Exception {
        assertThat(fromFirstToSecond(run(BUSY, "network.fifo=false")))
                .extracting(Delivered::id)
                .matches(ids -> !ids.equals(ids.stream().sorted().toList()));
    }

    /**
     * The loss has left a gap when the second fault begins. Only its repair would let the waiting
     * messages through.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"partition: [[n1, c], [n2]] | 1", "power-cut: n1 | 0"})
    void waitingMessagesAreLostWithTheConnection(String fault, int blamed) throws Exception {
        Run run = run(
                BUSY,
                "network.latency=20ms",
                "faults=[{ at: 1s, for: 4s, loss: { share: 30%, from: n1, to: n2 } },"
                        + " { at: 2s, for: 1s, " + fault + " }]");
        assertThat(fromFirstToSecond(run))
                .noneMatch(delivered -> delivered.arrivedNanos() > 2020 * SimTime.MILLI
                        && delivered.arrivedNanos() < SimTime.seconds(3))
                .anyMatch(delivered -> delivered.arrivedNanos() > SimTime.seconds(3))
                .extracting(Delivered::id)
                .isSorted();
        assertThat(run.trace().of(Dropped.class).map(Dropped::disturbance))
                .filteredOn(disturbance -> disturbance.effect() == Effect.LOST)
                .isNotEmpty()
                .allMatch(disturbance -> disturbance.fault() == blamed);
        assertThat(run.trace().aftermath().underWay()).isEmpty();
    }
}

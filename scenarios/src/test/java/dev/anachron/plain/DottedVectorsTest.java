package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Brief;
import dev.anachron.Sample;
import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.invariant.Durability;
import dev.anachron.check.lost.Losses;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Request;
import dev.anachron.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With dotted version vectors, a write replaces only versions that its client has read or written.
 */
@Tag("long")
class DottedVectorsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
    private static final List<String> KEYS = List.of("x", "y", "z");

    private static final String SECOND_WRITE = """
        duration: 2s
        cluster: { protocol: quorum, nodes: 3, settings: { versions: dotted } }
        clients: [{ name: ann }, { name: ben }, { name: cy }]
        script:
          - { at: 100ms, client: ann, write: { x: 1 }, asks: n1 }
          - { at: 300ms, client: ben, write: { x: 2 }, asks: n1 }
          - { at: 500ms, client: ben, write: { x: 3 }, asks: n1 }
          - { at: 1s, client: cy, read: x, consistency: all }
        """;

    private static List<Value> values(Operation read) {
        return read.value() instanceof Value.Siblings siblings
                ? siblings.values()
                : List.of(read.value());
    }

    private static Operation last(Run run) {
        List<Operation> all = run.history().operations();
        return all.get(all.size() - 1);
    }

    @Brief(rows = 4)
    @ParameterizedTest
    @ValueSource(
            strings = {
                "script.1.asks=n1",
                "script.1.asks=n2",
                "script.3.asks=n2",
                "cluster.settings.order=read-first",
                "cluster.settings.order=own-count",
                "faults=[{ at: 200ms, for: 20ms, crash: n1 }]",
                "faults=[{ at: 400ms, for: 20ms, crash: n1 }]"
            })
    void aSecondWriteLeavesTheValueOfAnotherClient(String set) throws Exception {
        assertThat(values(last(Case.all(SECOND_WRITE, set).get(0).run(1))))
                .containsExactlyInAnyOrder(Value.of(1), Value.of(3));
    }

    @Tag("brief")
    @Test
    void aReaderDoesNotReplaceTheSiblingThatItsReplicaLacked() throws Exception {
        Run run = Case.all("""
            duration: 6s
            cluster: { protocol: quorum, nodes: 3, settings: { versions: dotted, read-quorum: 1, write-quorum: 1 } }
            clients: [{ name: ann }, { name: ben }, { name: cy }]
            faults: [{ at: 500ms, for: 1s, partition: [[n1], [n2, n3]] }]
            script:
              - { at: 1s, client: ann, write: { x: 1 }, asks: n1 }
              - { at: 2s, client: ben, write: { x: 2 }, asks: n1 }
              - { at: 3s, client: cy, read: x, asks: n2 }
              - { at: 4s, client: cy, write: { x: 3 }, asks: n2 }
              - { at: 5s, client: ann, read: x, consistency: all }
            """).get(0).run(1);
        assertThat(values(last(run))).containsExactly(Value.of(1), Value.of(3));
    }

    /**
     * In the partition, n1 stores writes whose clients get no answer. Each of those can leave a
     * gap, and open clients send more.
     */
    @Brief(rows = 1)
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        sees: [n1]                   | 40  | []
        routing: roaming             | 40  | []
        sees: [n1], arrivals: closed | 40  | [{ at: 1s, for: 2s, partition: [[n1], [n2, n3]] }]
        sees: [n1]                   | 180 | [{ at: 1s, for: 2s, partition: [[n1], [n2, n3]] }]
        """)
    void clientsThatOnlyWriteLeaveOneValueEachAndSmallContexts(
            String routing, int gaps, String faults) throws Exception {
        Run run = Case.all("""
            duration: 5s
            cluster: { protocol: quorum, nodes: 3, settings: { versions: dotted } }
            clients:
              - { name: w, count: 3, workload: { register: { reads: 0%%, keys: 1 } }, rate: 40/s, timeout: 100ms, until: 4s, %s }
              - { name: cy }
            faults: %s
            script: [{ at: 4500ms, client: cy, read: x, consistency: all }]
            """.formatted(routing, faults)).get(0).run(1);
        assertThat(values(last(run))).hasSize(3);
        assertThat(run.trace()
                        .of(TraceEvent.Delivered.class)
                        .mapToInt(got -> got.message() instanceof Request request
                                ? request.context().gaps().size()
                                : 0)
                        .max()
                        .orElseThrow())
                .isBetween(1, gaps);
    }

    /** Under loss, clients miss the dots of their own writes, and ask another coordinator next. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        open   | 1s    | routing: roaming | loss: { share: 10% }
        open   | 1s    | sees: [n1]       | partition: [[n1], [n2, n3]]
        closed | 100ms | routing: roaming | loss: { share: 10% }
        closed | 100ms | routing: roaming | partition: [[n1], [n2, n3]]
        """)
    void writersWithoutAnswersNeverHaveMoreThanOneSiblingEach(
            String arrivals, String timeout, String routing, String fault) throws Exception {
        Run run = Case.all("""
            duration: 5s
            cluster: { protocol: quorum, nodes: 3, settings: { versions: dotted } }
            clients:
              - { name: w, count: 3, workload: { register: { reads: 0%%, keys: 1 } }, rate: 40/s, arrivals: %s, timeout: %s, %s }
              - { name: cy, workload: { register: { reads: 100%%, keys: 1 } }, rate: 20/s, timeout: 100ms }
            faults: [{ at: 1s, for: 3s, %s }]
            """.formatted(arrivals, timeout, routing, fault))
                .get(0)
                .run(1);
        assertThat(run.history().reads().mapToInt(read -> values(read).size()).max())
                .hasValue(3);
    }

    /**
     * No write is acknowledged for eight seconds, and the writers take turns at one coordinator.
     */
    @ParameterizedTest(name = "the client waits {0}, the coordinator {1}")
    @CsvSource({"150ms, 5s", "20s, 200ms"})
    void theGapsOfAnOutageCloseAfterIt(String timeout, String requestTimeout) throws Exception {
        Run run = Case.all("""
            duration: 10s
            cluster: { protocol: quorum, nodes: 3, settings: { versions: dotted, request-timeout: %s } }
            clients:
              - { name: w, count: 3, workload: { register: { reads: 0%% } }, rate: 20/s, arrivals: open, timeout: %s, sees: [n1], until: 9600ms }
              - { name: cy }
            faults: [{ at: 1s, for: 8s, partition: [[n1], [n2, n3]] }]
            script: [{ at: 9700ms, client: cy, read: x, consistency: all }]
            """.formatted(requestTimeout, timeout)).get(0).run(1);
        assertThat(values(last(run))).hasSize(3);
        assertThat(run.trace()
                        .of(TraceEvent.Saved.class)
                        .mapToInt(saved -> saved.text().split("except").length))
                .allMatch(gaps -> gaps < 10);
        assertThat(run.trace()
                        .of(TraceEvent.Sent.class)
                        .filter(sent -> sent.atNanos() > SimTime.millis(9_300))
                        .mapToInt(sent -> sent.text().split("except").length)
                        .max()
                        .orElseThrow())
                .isBetween(2, 40);
    }

    /** Ann's one value is replaced as soon as any connection of Ben has read it. */
    @Test
    void connectionsShareWhatTheyHaveRead() throws Exception {
        Run run = Case.all("""
            duration: 3s
            cluster: { protocol: quorum, nodes: 3, settings: { versions: dotted } }
            network: { latency: { uniform: 20ms..60ms } }
            clients:
              - { name: ann }
              - { name: ben, workload: { register: { reads: 10%, keys: 1 } }, rate: 100/s, arrivals: open, from: 500ms }
            script: [{ at: 100ms, client: ann, write: { x: -1 } }]
            """).get(0).run(1);
        Operation first = run.history()
                .reads()
                .filter(read -> values(read).contains(Value.of(-1)))
                .min(Comparator.comparingLong(Operation::returnedNanos))
                .orElseThrow();
        assertThat(run.trace()
                        .of(TraceEvent.Delivered.class)
                        .filter(got -> got.atNanos() > first.returnedNanos() + 60 * SimTime.MILLI)
                        .flatMap(got -> got.message() instanceof Request request
                                        && !request.command().readsOnly()
                                ? Stream.of(request)
                                : Stream.empty()))
                .isNotEmpty()
                .allMatch(request -> request.context()
                        .covers(run.history().operations().get(0).version()));
    }

    /**
     * Open clients stop one after the other, so that their last writes meet those of the others.
     */
    private static String openClient(int number, SplittableRandom random) {
        return ("{ name: c%d, workload: { register: { reads: %d%%, keys: 3 } }, rate: 20/s, arrivals: open,"
                        + " routing: roaming, timeout: 500ms, until: %dms }")
                .formatted(number, number > 2 ? 30 : 0, 1000 + random.nextInt(4000));
    }

    /** Each object has three replicas among five nodes. Two of the four clients never read. */
    private static String scenario(long seed, boolean open) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> script = new ArrayList<>();
        List<String> coordinators = NODES.subList(0, 1 + random.nextInt(NODES.size()));
        for (int step = 1; !open && step <= 36; step++) {
            int client = 1 + random.nextInt(4);
            String key = pick(random, KEYS);
            String command = client > 2 && random.nextBoolean()
                    ? "read: " + key
                    : "write: { %s: %d }".formatted(key, step);
            script.add("{ at: %dms, client: c%d, %s, asks: %s }"
                    .formatted(150 * step, client, command, pick(random, coordinators)));
        }
        for (int i = 0; i < KEYS.size(); i++) {
            script.add("{ at: %dms, client: last, read: %s, consistency: all }"
                    .formatted(9000 + 300 * i, KEYS.get(i)));
        }
        List<String> faults = new ArrayList<>();
        for (int at = 300; at < 5000; at += 700 + random.nextInt(600)) {
            String node = pick(random, NODES);
            String fault = pick(
                    random,
                    List.of(
                            "crash: " + node,
                            "partition: "
                                    + List.of(
                                            List.of(node),
                                            NODES.stream()
                                                    .filter(other -> !other.equals(node))
                                                    .toList()),
                            "loss: { share: 30% }"));
            faults.add(
                    "{ at: %dms, for: %dms, %s }".formatted(at, 50 + random.nextInt(600), fault));
        }
        List<String> clients = new ArrayList<>(List.of("{ name: last }"));
        for (int number = 1; number <= 4; number++) {
            clients.add(
                    number - 1,
                    open
                            ? openClient(number, random)
                            : "{ name: c%d, timeout: 140ms }".formatted(number));
        }
        return """
            duration: 10s
            cluster:
              protocol: quorum
              nodes: 5
              settings: { versions: dotted, replicas: 3, read-quorum: %d, write-quorum: %d, order: %s,
                read-repair: %s, sloppy: %s, hints: %s, anti-entropy: %s }
            network: { latency: { uniform: 1ms..15ms } }
            clients: %s
            script: %s
            faults: %s
            """.formatted(
                        1 + random.nextInt(2),
                        1 + random.nextInt(2),
                        pick(random, List.of("clock", "own-count", "read-first")),
                        pick(random, List.of("none", "async", "blocking")),
                        random.nextBoolean(),
                        random.nextBoolean(),
                        pick(random, List.of("0ms", "500ms")),
                        clients,
                        script,
                        faults);
    }

    private static String pick(SplittableRandom random, List<String> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** Whether a client that had written or read the value then wrote the object. */
    private static boolean wasOverwritten(Operation write, Value value, List<Operation> ofKey) {
        return ofKey.stream()
                .filter(knew -> knew.equals(write)
                        || (knew.command().readsOnly()
                                && knew.outcome() == Outcome.OK
                                && values(knew).contains(value)))
                .anyMatch(knew -> ofKey.stream()
                        .anyMatch(later -> later.command() instanceof Command.Write
                                && later.client().owner().equals(knew.client().owner())
                                && later.invokedNanos()
                                        > (knew.equals(write)
                                                ? knew.invokedNanos()
                                                : knew.returnedNanos() - 1)));
    }

    @ParameterizedTest(name = "open: {0}")
    @ValueSource(booleans = {false, true})
    void noAcknowledgedWriteVanishesUnlessAClientThatKnewItWroteAgain(boolean open)
            throws Exception {
        for (long seed :
                Sample.unlessExhaustive(LongStream.rangeClosed(1, 600).boxed().toList(), 4)) {
            Run run = Case.all(scenario(seed, open)).get(0).run(seed);
            Dossier dossier = new Dossier(run.history(), run.trace());
            assertThat(Losses.writes(dossier)).as("seed %d", seed).isEmpty();
            assertThat(new Durability().judge(dossier).status())
                    .as("seed %d", seed)
                    .isEqualTo(Verdict.Status.VALID);
            for (String key : KEYS) {
                List<Operation> ofKey = run.history().operations().stream()
                        .filter(one -> one.command().key().equals(key))
                        .toList();
                Operation lastRead = ofKey.get(ofKey.size() - 1);
                assertThat(lastRead.outcome()).as("seed %d", seed).isEqualTo(Outcome.OK);
                for (Operation one : ofKey) {
                    if (one.command() instanceof Command.Write write
                            && one.outcome() == Outcome.OK
                            && !wasOverwritten(one, write.value(), ofKey)) {
                        assertThat(values(lastRead))
                                .as("seed %d, %s", seed, key)
                                .contains(write.value());
                    }
                }
            }
        }
    }
}

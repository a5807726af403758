package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.base.Command;
import dev.anachron.base.Value;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.spi.Request;
import dev.anachron.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With dotted version vectors, a write replaces only versions that its client has read or written. */
@Tag("slow")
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

    /** In the partition, n1 stores writes whose clients get no answer. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        sees: [n1]       | []
        routing: roaming | []
        sees: [n1]       | [{ at: 1s, for: 2s, partition: [[n1], [n2, n3]] }]
        """)
    void clientsThatOnlyWriteLeaveOneValueEachAndSmallContexts(String routing, String faults)
            throws Exception {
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
                .isBetween(1, 40);
    }

    /** Each object has three replicas among five nodes. Two of the four clients never read. */
    private static String scenario(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> script = new ArrayList<>();
        List<String> coordinators = NODES.subList(0, 1 + random.nextInt(NODES.size()));
        for (int step = 1; step <= 36; step++) {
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
        return """
            duration: 10s
            cluster:
              protocol: quorum
              nodes: 5
              settings: { versions: dotted, replicas: 3, read-quorum: %d, write-quorum: %d, order: %s,
                read-repair: %s, sloppy: %s, hints: %s, anti-entropy: %s }
            network: { latency: { uniform: 1ms..15ms } }
            clients: [{ name: c1, $t }, { name: c2, $t }, { name: c3, $t }, { name: c4, $t }, { name: last }]
            script: %s
            faults: %s
            """.replace("$t", "timeout: 140ms").formatted(
                1 + random.nextInt(2),
                1 + random.nextInt(2),
                pick(random, List.of("clock", "own-count", "read-first")),
                pick(random, List.of("none", "async", "blocking")),
                random.nextBoolean(),
                random.nextBoolean(),
                pick(random, List.of("0ms", "500ms")),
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
                                && later.invokedNanos() > knew.invokedNanos()));
    }

    @Test
    void noAcknowledgedWriteVanishesUnlessAClientThatKnewItWroteAgain() throws Exception {
        for (long seed :
                Sample.unlessExhaustive(LongStream.rangeClosed(1, 600).boxed().toList(), 4)) {
            Run run = Case.all(scenario(seed)).get(0).run(seed);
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

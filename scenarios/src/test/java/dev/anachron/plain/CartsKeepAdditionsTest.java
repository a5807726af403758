package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.Sample;
import dev.anachron.check.Dossier;
import dev.anachron.check.Measures;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An "add to cart" is never lost (Dynamo, section 4.4), under random partitions and crashes. */
class CartsKeepAdditionsTest {
    private static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5", "n6");

    /** The seed also chooses the settings that must not matter. */
    private static String scenario(String versions, boolean sloppy, long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int reads = 1 + random.nextInt(2);
        int writes = 1 + random.nextInt(2);
        // Quorums that need not overlap may miss an item that is not lost.
        String level = reads + writes > 3 ? "strong" : "all";
        return """
            duration: 9s
            cluster:
              protocol: quorum
              nodes: 6
              clocks: { n2: { offset: 2s } }
              settings: { versions: %s, sloppy: %s, replicas: 3, read-quorum: %d, write-quorum: %d, order: %s,
                read-repair: %s, hints: %s, anti-entropy: %s }
            network: { latency: { uniform: 1ms..20ms } }
            clients:
              - { name: roams, count: 2, workload: cart, rate: 8/s, routing: roaming, timeout: 400ms, consistency: { reads: $level } }
              - { name: stays, count: 2, workload: cart, rate: 8/s, sees: %s, timeout: 400ms, consistency: { reads: $level } }
              - { name: repeats, workload: cart, rate: 4/s, routing: roaming, retry: 150ms, consistency: { reads: $level } }
            faults: %s
            final-reads: { heal: 5s, wait: 3s }
            """.replace("$level", level).formatted(
                versions,
                sloppy,
                reads,
                writes,
                pick(random, List.of("clock", "own-count", "read-first")),
                pick(random, List.of("none", "async", "blocking")),
                random.nextBoolean(),
                pick(random, List.of("0ms", "500ms")),
                pick(random, NODES),
                faults(random));
    }

    private static List<String> faults(SplittableRandom random) {
        List<String> faults = new ArrayList<>();
        for (int at = 300; at < 4500; at += 200 + random.nextInt(600)) {
            List<String> nodes = new ArrayList<>(NODES);
            for (int i = nodes.size() - 1; i > 0; i--) {
                Collections.swap(nodes, i, random.nextInt(i + 1));
            }
            List<String> some = nodes.subList(0, 1 + random.nextInt(3));
            String fault = random.nextBoolean()
                    ? "crash: " + some
                    : "partition: " + List.of(some, nodes.subList(some.size(), nodes.size()));
            faults.add(
                    "{ at: %dms, for: %dms, %s }".formatted(at, 50 + random.nextInt(1200), fault));
        }
        return faults;
    }

    private static String pick(SplittableRandom random, List<String> values) {
        return values.get(random.nextInt(values.size()));
    }

    /** The coordinator p is no replica, so the delete does not reach it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        dotted       | tombstone-expiry: 1s
        vector-clock | tombstone-expiry: 1s
        dotted       | deletes: forget
        vector-clock | deletes: forget
        dotted       | deletes: tombstone
        """)
    void aDeletedCartStaysDeleted(String versions, String deletes) throws Exception {
        assertThat(lastRead("""
            duration: 8s
            cluster: { protocol: quorum, nodes: [n1, n2, n3, p], settings: { stores: 3, versions: %s, %s } }
            clients: [{ name: ann }]
            script:
              - { at: 1s, client: ann, insert: { cart: 1 }, asks: p }
              - { at: 2s, client: ann, delete: cart, asks: n1 }
              - { at: 5s, client: ann, read: cart, asks: n1, consistency: all }
              - { at: 6s, client: ann, insert: { cart: 2 }, asks: p }
              - { at: 6500ms, client: ann, insert: { cart: 3 }, asks: p }
              - { at: 7s, client: ann, read: cart, consistency: all }
            """.formatted(versions, deletes))).isEqualTo("{ 2 3 }");
    }

    /** Only n1 has the first item, and p adds two more when its own copy of it is outdated. */
    @ParameterizedTest
    @CsvSource({"dotted", "vector-clock"})
    void aPartitionThatOutlastsTombstonesLosesNoAddition(String versions) throws Exception {
        assertThat(lastRead("""
            duration: 9s
            cluster:
              protocol: quorum
              nodes: [n1, n2, n3, p]
              settings: { stores: 3, versions: %s, tombstone-expiry: 1s, read-quorum: 1, write-quorum: 1 }
            clients: [{ name: ann }]
            faults:
              - { at: 500ms, for: 1s, partition: [[n1, p], [n2, n3]] }
              - { at: 2s, for: 5s, partition: [[n1], [n2, n3, p]] }
            script:
              - { at: 100ms, client: ann, delete: other, asks: n1 }
              - { at: 1s, client: ann, insert: { cart: 1 }, asks: p }
              - { at: 5s, client: ann, insert: { cart: 2 }, asks: p }
              - { at: 5500ms, client: ann, insert: { cart: 3 }, asks: p }
              - { at: 8s, client: ann, read: cart, consistency: all }
            """.formatted(versions))).isEqualTo("{ 1 2 3 }");
    }

    /** Ben's read misses the removal, which his coordinator has made. */
    @ParameterizedTest
    @CsvSource({"read: other", "delete: other"})
    void forgettingDeletesChangesNoCartThatWasNotDeleted(String first) throws Exception {
        assertThat(lastRead("""
            duration: 2s
            cluster: { protocol: quorum, nodes: 4, settings: { versions: vector-clock, stores: 3, deletes: forget } }
            clients: [{ name: ann, sees: [n4] }, { name: ben, sees: [n4] }]
            script:
              - { at: 10ms, client: ann, %s }
              - { at: 100ms, client: ann, insert: { cart: milk } }
              - { at: 500ms, client: ann, remove: { cart: milk } }
              - { at: 501ms, client: ben, insert: { cart: eggs } }
              - { at: 1s, client: ann, read: cart }
            """.formatted(first))).isEqualTo("{ \"eggs\" }");
    }

    @ParameterizedTest
    @CsvSource({"dotted", "vector-clock"})
    void expiryChangesNoCounterThatWasNotDeleted(String versions) throws Exception {
        assertThat(lastRead("""
            duration: 3s
            cluster:
              protocol: quorum
              nodes: 4
              settings: { versions: %s, stores: 3, read-quorum: 1, write-quorum: 1, tombstone-expiry: 100ms }
            clients: [{ name: ann, sees: [n4] }]
            faults:
              - { at: 0s, for: 400ms, partition: [[n4], [n2, n3]] }
              - { at: 500ms, for: 400ms, partition: [[n4], [n1]] }
            script:
              - { at: 100ms, client: ann, add: { likes: 1 } }
              - { at: 600ms, client: ann, add: { likes: 1 } }
              - { at: 2s, client: ann, read: likes, consistency: all }
            """.formatted(versions))).isEqualTo("2");
    }

    private static String lastRead(String scenario) throws Exception {
        List<Operation> all = Case.all(scenario).get(0).run(1).history().operations();
        return all.get(all.size() - 1).value().text();
    }

    @ParameterizedTest(name = "{0}, sloppy: {1}")
    @CsvSource({"dotted, false", "dotted, true", "vector-clock, false", "vector-clock, true"})
    void noAdditionIsLost(String versions, boolean sloppy) throws Exception {
        List<Long> losing = new ArrayList<>();
        for (long seed :
                Sample.unlessExhaustive(LongStream.rangeClosed(1, 200).boxed().toList(), 40)) {
            Run run = Case.all(scenario(versions, sloppy, seed)).get(0).run(seed);
            Dossier dossier = new Dossier(run.history(), run.trace());
            if (Measures.named("lost-items").orElseThrow().measure(dossier) != 0) {
                losing.add(seed);
            }
        }
        assertThat(losing.size()).as("seeds that lose items: %s", losing).isZero();
    }
}

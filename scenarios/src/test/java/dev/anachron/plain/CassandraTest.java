package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.Command;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.report.Judged;
import dev.anachron.trace.TraceEvent;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Ordinary questions about Cassandra, with the answers that its documentation and source give. */
class CassandraTest {
    /**
     * The columns: what the row shows; what is set; the faults; the steps; their results. A step is
     * its time, its node, its command and perhaps a level other than QUORUM. An unanswered step has
     * the result "info", and a refused one "fail".
     */
    private static final String SCRIPTS = """
            a hint brings the delete | | { at: 2s, for: 60s, crash: n3 } | 1s n1 write: { x: 1 }; 3s n1 delete: x; 85s n3 read: x @ONE | ok ok nil
            the hint expires with the tombstone | cluster.settings.tombstone-expiry=20s | { at: 2s, for: 60s, crash: n3 } | 1s n1 write: { x: 1 }; 3s n1 delete: x; 85s n3 read: x | ok ok 1
            back in time for the hint | cluster.settings.tombstone-expiry=40s | { at: 2s, for: 25s, crash: n3 } | 1s n1 write: { x: 1 }; 3s n1 delete: x; 85s n3 read: x | ok ok nil
            a longer hint-expiry does not help | cluster.settings={ tombstone-expiry: 20s, hint-expiry: 1h } | { at: 2s, for: 60s, crash: n3 } | 1s n1 write: { x: 1 }; 3s n1 delete: x; 85s n3 read: x | ok ok 1
            eleven days | duration=270h | { at: 2s, for: 264h, crash: n3 } | 1s n1 write: { x: 1 }; 3s n1 delete: x; 269h n3 read: x | ok ok 1
            within the hint window | duration=7h | { at: 1h, for: 5h, crash: n3 } | 1s n1 write: { x: 1 }; 3h n1 write: { x: 2 }; 390m n3 read: x @ONE | ok ok 2
            after the hint window | duration=7h | { at: 1h, for: 5h, crash: n3 } | 1s n1 write: { x: 1 }; 5h n1 write: { x: 2 }; 390m n3 read: x @ONE | ok ok 1
            the window counts a partition | duration=7h | { at: 1h, for: 5h, partition: [[n3], [n1, n2]] } | 1s n1 write: { x: 1 }; 5h n1 write: { x: 2 }; 390m n3 read: x @ONE | ok ok 1
            two short outages are not one | duration=7h | { at: 1h, for: 2h, crash: n3 }, { at: 4h, for: 2h, crash: n3 } | 1s n1 write: { x: 1 }; 5h n1 write: { x: 2 }; 390m n3 read: x @ONE | ok ok 2

            not yet known to be down | | { at: 2s, crash: [n2, n3] } | 1s n1 write: { x: 1 }; 12s n1 write: { x: 2 }; 66s n1 read: x @ONE | ok info 2
            known to be down | | { at: 2s, crash: [n2, n3] } | 1s n1 write: { x: 1 }; 62s n1 write: { x: 2 }; 64s n1 read: x; 66s n1 read: x @ONE | ok fail fail 1
            known to be paused | | { at: 2s, for: 80s, pause: [n2, n3] } | 1s n1 write: { x: 1 }; 62s n1 write: { x: 2 }; 85s n1 read: x | ok fail 1
            known to be cut off | | { at: 2s, for: 70s, partition: [[n1], [n2, n3]] } | 1s n1 write: { x: 1 }; 62s n1 write: { x: 2 }; 85s n1 read: x; 86s n1 write: { x: 3 } | ok fail 1 ok
            all messages are lost | | { at: 2s, loss: { share: 100%, from: [n2, n3], to: [n1] } } | 62s n1 write: { x: 2 }; 66s n1 read: x @ONE | fail nil
            gossip takes a detour | | { at: 2s, partition: [[n1], [n3]] } | 62s n1 write: { x: 2 } @ALL; 66s n1 read: x @ONE | info 2
            a condition is refused, too | | { at: 2s, crash: [n2, n3] } | 62s n1 put-if-absent: { x: 2 } @ONE; 64s n1 read: x @SERIAL; 66s n1 add: { y: 1 }; 68s n1 read: y @ONE | fail fail fail nil
            a node that starts has heard nobody | | { at: 2s, crash: [n2, n3] }, { at: 3s, for: 1s, crash: n1 } | 5s n1 write: { x: 2 }; 6s n1 write: { x: 3 } @ONE | fail ok

            a delete wins a tie | cluster.clocks.n2.offset=-10ms; clients.c.timestamps=coordinator | | 200ms n1 delete: x; 210ms n2 write: { x: 7 }; 1s n3 read: x | ok ok nil
            a later delete, too | cluster.clocks.n1.offset=-10ms; clients.c.timestamps=coordinator | | 200ms n2 write: { x: 7 }; 210ms n1 delete: x; 1s n3 read: x | ok ok nil
            the greater number | cluster.clocks.n2.offset=-10ms; clients.c.timestamps=coordinator | | 200ms n1 write: { x: 10 }; 210ms n2 write: { x: 9 }; 1s n3 read: x | ok ok 10
            by its bytes | cluster.clocks.n2.offset=-10ms; clients.c.timestamps=coordinator | | 200ms n1 write: { x: -1 }; 210ms n2 write: { x: 9 }; 1s n3 read: x | ok ok -1
            the greater text | cluster.clocks.n2.offset=-10ms; clients.c.timestamps=coordinator | | 200ms n1 write: { x: pear }; 210ms n2 write: { x: apple }; 1s n3 read: x | ok ok "pear"
            also a long one | cluster.clocks.n2.offset=-10ms; clients.c.timestamps=coordinator | | 200ms n1 write: { x: version-b }; 210ms n2 write: { x: version-a }; 1s n3 read: x | ok ok "version-b"
            no tie | cluster.clocks.n2.offset=-9ms; clients.c.timestamps=coordinator | | 200ms n1 write: { x: 10 }; 210ms n2 write: { x: 9 }; 1s n3 read: x | ok ok 9

            both sides count | | { at: 1s, for: 5s, partition: [[n1], [n2, n3]] } | 2s n1 add: { x: 5 } @ONE; 3s n2 add: { x: -2 }; 4s n1 read: x @ONE; 30s n3 read: x @ONE | ok ok 5 3
            both sides insert | | { at: 1s, for: 5s, partition: [[n1], [n2, n3]] } | 2s n1 insert: { x: 1 } @ONE; 3s n2 insert: { x: 2 }; 7s n3 read: x @ALL | ok ok { 1 2 }
            a removal needs no read | | { at: 1s, for: 5s, partition: [[n1], [n2, n3]] } | 2s n1 insert: { x: 1 } @ONE; 3s n2 remove: { x: 1 }; 4s n2 insert: { x: 2 }; 7s n3 read: x @ALL | ok ok ok { 2 }
            a delete empties a set | | | 1s n1 insert: { x: 1 }; 2s n2 delete: x; 3s n3 read: x; 4s n3 insert: { x: 2 }; 5s n1 read: x | ok ok nil ok { 2 }
            a deleted counter stays so | | | 1s n1 add: { x: 1 }; 2s n2 delete: x; 3s n3 add: { x: 2 }; 5s n1 read: x | ok ok ok nil
            a coordinator without a copy counts | cluster.settings.replicas=1 | { at: 5s, for: 1s, crash: all } | 1s n1 add: { x: 1 }; 2s n2 add: { x: 1 }; 3s n3 add: { x: 1 }; 7s n1 add: { x: 1 }; 8s n2 add: { x: 1 }; 9s n3 add: { x: 1 }; 10s n1 read: x | ok ok ok ok ok ok 6

            a power cut before the flush | | { at: 18s, for: 1s, power-cut: all } | 9s n1 write: { x: 1 }; 11s n1 write: { x: 2 }; 20s n1 read: x | ok ok 1
            a power cut of one node | | { at: 18s, for: 1s, power-cut: n1 } | 11s n1 write: { x: 2 }; 20s n1 read: x @ONE; 21s n1 read: x | ok nil 2
            a killed process | | { at: 18.08s, for: 1s, crash: all } | 17.95s n1 write: { x: 1 }; 18.02s n1 write: { x: 2 }; 20s n1 read: x | ok ok 1
            each write is flushed | cluster.settings.commitlog_sync=batch | { at: 18s, for: 1s, power-cut: all } | 17.99s n1 write: { x: 2 }; 20s n1 read: x | ok 2
            """;

    private static final String CLUSTER = """
            duration: 90s
            cluster: { system: cassandra, nodes: 3 }
            clients: [{ name: c, consistency: QUORUM }]
            """;

    static List<List<String>> scripts() {
        return Case.rows(SCRIPTS);
    }

    private static Case one(String yaml, String... sets) throws Exception {
        return Case.all(yaml, sets).get(0);
    }

    private static String step(String words) {
        String[] parts = words.strip().replace(" @", ", consistency: ").split(" ", 3);
        return "{ at: %s, client: c, asks: %s, %s }".formatted(parts[0], parts[1], parts[2]);
    }

    private static String results(Run run) {
        return run.history().operations().stream()
                .map(one -> one.ok() && one.command().answers()
                        ? one.value().text()
                        : one.outcome().name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void aScriptHasTheResultsOfTheRealSystem(List<String> row) throws Exception {
        String steps = Stream.of(row.get(3).split(";", -1))
                .map(CassandraTest::step)
                .collect(Collectors.joining(", "));
        Case script = one(
                CLUSTER + "faults: [" + row.get(2) + "]\nscript: [" + steps + "]",
                Stream.of(row.get(1).split(";"))
                        .map(String::strip)
                        .filter(set -> !set.isEmpty())
                        .toArray(String[]::new));
        Run run = script.run(1);
        assertThat(results(run)).as(row.get(0)).isEqualTo(row.get(4));
        assertThat(run.history().operations())
                .as("reports find a step by its command")
                .extracting(Operation::command)
                .isEqualTo(script.variant().setup().script().stream()
                        .map(step -> step.command())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"9, 3, 9", "3, 9, 9"})
    void checkersOrderATieAsTheStoreDoes(int first, int second, int kept) throws Exception {
        Judged judged = one(
                        CLUSTER + """
                        script:
                          - { at: 1s, client: a, asks: n1, write: { x: %d } }
                          - { at: 1s, client: b, asks: n2, write: { x: %d } }
                          - { at: 2s, client: a, read: x }
                          - { at: 2s, client: b, read: x }
                        """.formatted(first, second),
                        "clients=[{ name: a, consistency: QUORUM }, { name: b, consistency: QUORUM }]")
                .judged(1);
        assertThat(results(judged.run())).isEqualTo("ok ok " + kept + " " + kept);
        assertThat(judged.measure("stale-reads")).isZero();
        assertThat(List.of("durability", "read-your-writes", "linearizable"))
                .allMatch(promise -> judged.verdict(promise).status() == Verdict.Status.VALID);
    }

    @ParameterizedTest
    @CsvSource({"counter, ONE", "counter, QUORUM", "cart, ONE", "cart, ALL", "text, QUORUM"})
    void aHealthyClusterLosesNoChange(String workload, String level) throws Exception {
        for (int nodes : List.of(3, 5)) {
            Judged judged = one("""
                    duration: 2s
                    cluster: { system: cassandra, nodes: %d, settings: { replicas: 3 } }
                    network: { latency: 1ms..9ms }
                    clients: [{ name: c, count: 3, workload: %s, rate: 40/s, consistency: %s }]
                    """.formatted(nodes, workload, level)).judged(1);
            assertThat(judged.verdict("durability").status()).isEqualTo(Verdict.Status.VALID);
            assertThat(judged.measure("stale-reads") == 0).isEqualTo(!level.equals("ONE"));
        }
    }

    @ParameterizedTest
    @CsvSource({"counter", "cart"})
    void aPowerCutLosesMergedChangesAlthoughLaterOnesRemain(String workload) throws Exception {
        Judged judged = one("""
                duration: 4s
                cluster: { system: cassandra, nodes: 3 }
                clients: [{ name: c, workload: %s, rate: 20/s, consistency: QUORUM }]
                faults: [{ at: 2s, for: 100ms, power-cut: all }]
                """.formatted(workload)).judged(1);
        assertThat(judged.verdict("durability").status()).isEqualTo(Verdict.Status.INVALID);
    }

    /**
     * The node goes on from the count on its disk, and the other replicas take that for an old one.
     */
    @Test
    void aPowerCutOfOneNodeLosesAdditions() throws Exception {
        Judged judged = one(CLUSTER + """
                faults: [{ at: 3s, for: 1s, power-cut: n1 }]
                script:
                  - { at: 1s, client: c, asks: n1, add: { x: 1 } }
                  - { at: 5s, client: c, asks: n1, add: { x: 1 } }
                  - { at: 6s, client: c, asks: n2, read: x, consistency: ALL }
                """).judged(1);
        assertThat(results(judged.run())).isEqualTo("ok ok 1");
        assertThat(judged.measure("lost-writes")).isOne();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            add: { x: 1 }           | ok 2
            put-if-absent: { x: 1 } | false 1
            """)
    void aRepeatedChangeIsExecutedAgain(String command, String results) throws Exception {
        Case lostAnswer = one(CLUSTER + """
                faults: [{ at: 1s, for: 100ms, loss: { share: 100%%, from: [n1], to: [c] } }]
                script: [{ at: 1s, client: c, asks: n1, %s }, { at: 3s, client: c, read: x }]
                """.formatted(command), "clients.c.retry=200ms");
        assertThat(results(lostAnswer.run(1))).isEqualTo(results);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            script=[{ at: 1s, client: c, write: { x: 1 } }, { at: 2s, client: c, add: { x: 1 } }]    | by its one type
            script=[{ at: 1s, client: c, cas: { x: [1, 2] } }, { at: 2s, client: c, add: { x: 1 } }] | by its one type
            faults=[{ at: 1s, for: 30s, disk: { on: n1, stall: true } }]                             | commitlog_sync: batch
            """)
    void whatCassandraOrItsModelCannotDoIsRefused(String set, String cause) {
        assertThatThrownBy(() -> one(CLUSTER, set)).hasMessageContaining(cause);
    }

    @Test
    void theDriverAsksASecondNodeAfterARefusal() throws Exception {
        Run run = one(
                        CLUSTER + "faults: [{ at: 1s, partition: [[n1], [n2, n3]] }]",
                        "duration=30s",
                        "clients=[{ name: c, workload: register, rate: 20/s, from: 25s, consistency: QUORUM }]")
                .run(1);
        assertThat(sent(run, "Unavailable")).isPositive();
        assertThat(Case.share(Case.operations(run, "c", 25, 29), Operation::ok)).isOne();
    }

    @Test
    void theDriverStaysInItsRegion() throws Exception {
        Run run = one("""
                duration: 6s
                cluster: { system: cassandra, nodes: 4 }
                network: { regions: { us: [n1, n2, c], eu: [n3, n4] }, between: { us-eu: 40ms } }
                clients: [{ name: c, workload: register, rate: 10/s }]
                faults: [{ at: 2s, crash: [n1, n2] }]
                """).run(1);
        assertThat(Case.share(Case.operations(run, "c", 0, 1.9), Operation::ok)).isOne();
        assertThat(Case.share(Case.operations(run, "c", 2, 5), Operation::ok)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"duration=4s, false", "clients.c.speculates=true, true"})
    void theDriverWaitsForAPausedCoordinator(String set, boolean quick) throws Exception {
        Run run = one("""
                duration: 4s
                cluster: { system: cassandra, nodes: 3 }
                clients: [{ name: c, workload: { register: { reads: 100% } }, rate: 50/s }]
                faults: [{ at: 1s, for: 600ms, pause: n1 }]
                """, set).run(1);
        assertThat(Case.operations(run, "c", 0, 3).stream()
                        .allMatch(one -> one.latencyNanos() < SimTime.millis(300)))
                .isEqualTo(quick);
    }

    @ParameterizedTest
    @CsvSource({"ONE, 0, 0", "QUORUM, 1, 1.1", "ALL, 2, 2"})
    void aReadAsksAsManyReplicasAsItNeeds(String level, double least, double most)
            throws Exception {
        Run run = one(
                        CLUSTER,
                        "duration=2s",
                        "clients=[{ name: c, workload: register, rate: 300/s, until: 1900ms, consistency: "
                                + level + " }]")
                .run(1);
        long reads = run.history().operations().stream()
                .filter(one -> one.command() instanceof Command.Read)
                .count();
        assertThat(sent(run, "Get") / (double) reads).isBetween(least, most);
    }

    @Test
    void aReadAsksAnotherReplicaIfOneIsSlow() throws Exception {
        for (String node : List.of("n2", "n3")) {
            Run run = one(
                            CLUSTER + "faults: [{ at: 1500ms, crash: " + node + " }]",
                            "duration=3s",
                            "clients=[{ name: c, workload: register, rate: 100/s, sees: [n1], consistency: QUORUM }]")
                    .run(1);
            assertThat(Case.operations(run, "c", 0, 2.9))
                    .allMatch(one -> one.ok() && one.latencyNanos() < SimTime.millis(20));
        }
    }

    private static long sent(Run run, String type) {
        return run.trace()
                .of(TraceEvent.Sent.class)
                .filter(sent -> sent.message().type().equals(type))
                .count();
    }
}

package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.Value;
import dev.anachron.check.Dossier;
import dev.anachron.check.measure.MostSiblings;
import dev.anachron.check.measure.StaleReads;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Ordinary questions about Riak and CouchDB, with the answers that their documentation and source
 * give.
 */
class RiakAndCouchDbTest {
    /**
     * The columns: what the row shows; the cluster; the faults; one client's steps, each with its
     * time and node; their results. Rows about the sides of a partition shorten the time after
     * which it is noticed.
     */
    private static final String SCRIPTS = """
            blind writes | riak, nodes: 3 | | 1s n1 write: { x: 1 }; 2s n1 write: { x: 2 }; 3s n2 write: { x: 3 }; 4s n3 read: x | ok ok ok 1/2/3
            a read gives the context | riak, nodes: 3 | | 1s n1 write: { x: 1 }; 2s n1 read: x; 3s n2 write: { x: 2 }; 4s n2 write: { x: 3 }; 5s n3 read: x; 6s n1 write: { x: 4 }; 7s n1 read: x | ok 1 ok ok 2/3 ok 4
            a delete reads first | riak, nodes: 3 | | 1s n1 write: { x: 1 }; 2s n2 write: { x: 2 }; 3s n3 delete: x; 4s n3 read: x | ok ok ok nil
            unless it has a context | riak, nodes: 3 | | 1s n1 write: { x: 1 }; 2s n1 read: x; 3s n2 write: { x: 2 }; 4s n3 delete: x; 5s n3 read: x | ok 1 ok ok 2
            too many siblings | riak, nodes: 3, settings: { max-siblings: 2 } | | 1s n1 write: { x: 1 }; 2s n2 write: { x: 2 }; 3s n3 write: { x: 3 }; 4s n3 read: x; 5s n3 write: { x: 4 }; 6s n1 read: x | ok ok fail 1/2 ok 4
            the untyped bucket | riak, nodes: 3, settings: { versions: last-write-wins } | | 1s n1 write: { x: 1 }; 2s n2 write: { x: 2 }; 3s n3 read: x | ok ok 2
            one machine | riak, nodes: 1 | | 1s n1 write: { x: 1 }; 2s n1 read: x | ok 1
            both sides write | riak, nodes: 3, settings: { down-after: 100ms } | { at: 1s, for: 4s, partition: [[n1], [n2, n3]] } | 2s n1 write: { x: 1 }; 3s n2 write: { x: 2 }; 4s n1 read: x; 8s n2 read: x | ok ok 1 1/2
            not with pw | riak, nodes: 3, settings: { sloppy: false, down-after: 100ms } | { at: 1s, for: 4s, partition: [[n1], [n2, n3]] } | 2s n1 write: { x: 1 }; 8s n2 read: x | fail nil
            a lone fallback is empty, and hands over | riak, nodes: 3, settings: { replicas: 1, down-after: 100ms } | { at: 1s, for: 4s, partition: [[n1], [n2], [n3]] } | 2s n1 write: { x: 1 }; 3s n2 read: x; 4s n3 read: x; 8s n2 read: x | ok nil nil 1
            nodes fail during the write | riak, nodes: 3 | { at: 2s, crash: [n2, n3] } | 1999ms n1 write: { x: 1 }; 3s n1 read: x | ok 1
            a power cut | riak, nodes: 3 | { at: 2s, for: 1s, power-cut: all } | 1s n1 write: { x: 1 }; 4s n1 read: x | ok nil
            killed processes | riak, nodes: 3 | { at: 2s, for: 1s, crash: all } | 1s n1 write: { x: 1 }; 4s n1 read: x | ok 1
            sets merge | riak, nodes: 3, settings: { down-after: 100ms } | { at: 1s, for: 4s, partition: [[n1], [n2, n3]] } | 2s n1 insert: { x: 1 }; 3s n2 insert: { x: 2 }; 8s n2 read: x | ok ok { 1 2 }

            accepted by a minority | couchdb, nodes: 3, settings: { down-after: 100ms } | { at: 1s, for: 3s, partition: [[n1], [n2, n3]] } | 2s n1 write: { x: 1 }; 3s n2 read: x; 9s n2 read: x | ok nil 1
            the best copy | couchdb, nodes: 3, settings: { down-after: 100ms } | { at: 2s, partition: [[n1], [n2, n3]] } | 1s n1 write: { x: 1 }; 3s n2 write: { x: 2 }; 4s n1 read: x | ok ok 1
            the last node | couchdb, nodes: 3 | { at: 2s, crash: [n2, n3] } | 1s n1 write: { x: 1 }; 2s n1 read: x; 3s n1 write: { x: 2 } | ok 1 ok
            a single server | couchdb, nodes: 1 | | 1s n1 write: { x: 1 }; 2s n1 read: x | ok 1
            """;

    static List<List<String>> scripts() {
        return Case.rows(SCRIPTS);
    }

    @ParameterizedTest
    @MethodSource("scripts")
    void aScriptHasTheResultsOfTheRealSystem(List<String> row) throws Exception {
        String steps = Stream.of(row.get(3).split("; "))
                .map(step -> step.split(" ", 3))
                .map(step -> "{ at: %s, client: ann, asks: %s, %s }"
                        .formatted(step[0], step[1], step[2]))
                .collect(Collectors.joining(", "));
        Run run = Case.all("""
            duration: 10s
            cluster: { system: %s }
            clients: [{ name: ann }]
            faults: [%s]
            script: [%s]
            """.formatted(row.get(1), row.get(2), steps)).get(0).run(1);
        assertThat(run.history().operations().stream()
                        .map(RiakAndCouchDbTest::result)
                        .collect(Collectors.joining(" ")))
                .as(row.get(0))
                .isEqualTo(row.get(4));
    }

    private static String result(Operation one) {
        return one.ok() && one.isRead()
                ? Value.siblings(one.value()).stream()
                        .map(Value::text)
                        .collect(Collectors.joining("/"))
                : one.outcome().name().toLowerCase(Locale.ROOT);
    }

    private static Run run(String cluster, String clients, String faults) throws Exception {
        return Case.all("""
            duration: 20s
            cluster: { system: %s }
            clients: [%s]
            faults: [%s]
            """.formatted(cluster, clients, faults)).get(0).run(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 7})
    void riakRefusesTheWritesOfAClientThatNeverReadsAfterAHundred(int nodes) throws Exception {
        Run run = run(
                "riak, nodes: " + nodes,
                "{ name: w, workload: { register: { reads: 0% } }, think: 50ms }",
                "");
        assertThat(run.history().operations())
                .hasSizeGreaterThan(300)
                .filteredOn(Operation::ok)
                .hasSize(100);
    }

    /** The writer's coordinators must learn that the other client has replaced their versions. */
    @ParameterizedTest
    @ValueSource(ints = {3, 7})
    void aClientThatReadsAndWritesKeepsSiblingsAndContextsSmall(int nodes) throws Exception {
        Run run = run(
                "riak, nodes: " + nodes,
                "{ name: w, workload: { register: { reads: 0% } }, rate: 30/s }, { name: c, workload: register, rate: 20/s, sees: n1 }",
                "");
        assertThat(Case.share(Case.operations(run, "w", 0, 19), Operation::ok)).isEqualTo(1);
        assertThat(new MostSiblings().measure(new Dossier(run.history(), run.trace())))
                .isBetween(2.0, 50.0);
        assertThat(run.trace()
                        .of(TraceEvent.Sent.class)
                        .mapToInt(sent -> sent.text().split("except").length)
                        .max()
                        .orElseThrow())
                .isLessThan(60);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        riak, nodes: 5    | delay: { from: others, to: n2, by: 300ms } | false
        couchdb, nodes: 3 | delay: { from: others, to: n2, by: 300ms } | false
        couchdb, nodes: 5 | crash: n3                                  | false
        riak, nodes: 5    | partition: [[n1, n2], [n3, n4, n5]]        | true
        couchdb, nodes: 3 | partition: [[n1], [n2, n3]]                | true
        """)
    void quorumsGiveWayOnlyToNodesThatAreDown(String cluster, String fault, boolean stale)
            throws Exception {
        Run run = run(
                cluster + ", settings: { down-after: 100ms }",
                "{ name: c, count: 2, workload: { register: { keys: 5 } }, rate: 20/s, timeout: 3s }",
                "{ at: 5s, for: 10s, " + fault + " }");
        assertThat(Case.share(Case.operations(run, "c1", 0, 19), Operation::ok))
                .isGreaterThan(0.99);
        assertThat(new StaleReads().measure(new Dossier(run.history(), run.trace())) > 0)
                .isEqualTo(stale);
    }

    /**
     * The faults strike two of three nodes at 2 s. The last column is the second in which a waiting
     * write is answered.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        { at: 2s, crash: [n2, n3] }                                                   | 3
        { at: 2s, power-cut: [n2, n3] }                                               | 62
        { at: 2s, pause: [n2, n3] }                                                   | 62
        { at: 2s, for: 15s, pause: [n2, n3] }                                         | 17
        { at: 2s, partition: [[n1, c], [n2, n3]] }                                    | 62
        { at: 2s, partition: [[n1, c], [n2, n3]] }, { at: 2500ms, crash: [n2, n3] }   | 62
        { at: 2s, crash: [n2, n3] }, { at: 2500ms, partition: [[n1, c], [n2, n3]] }   | 3
        """)
    void onlyACrashIsNoticedAtOnce(String faults, long second) throws Exception {
        for (String system : List.of("riak", "couchdb")) {
            Run run = Case.all("""
                duration: 70s
                cluster: { system: %s, nodes: 3 }
                clients: [{ name: c, sees: n1, timeout: 120s }]
                faults: [%s]
                script: [{ at: 3s, client: c, write: { x: 1 } }]
                """.formatted(system, faults)).get(0).run(1);
            Operation write = run.history().operations().getFirst();
            assertThat(write.ok()).as(system).isTrue();
            assertThat(write.returnedNanos() / 1e9)
                    .as(system)
                    .isBetween(second + 0.0, second + 1.5);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "riak, pause, 0.6, 0.7",
        "couchdb, pause, 0.6, 0.7",
        "riak, crash, 1, 1",
        "couchdb, crash, 1, 1"
    })
    void clientsKeepAskingASilentNode(String system, String fault, double least, double most)
            throws Exception {
        Run run = run(
                system + ", nodes: 3",
                "{ name: c, workload: register, rate: 20/s }",
                "{ at: 2s, for: 10s, " + fault + ": n3 }");
        assertThat(Case.share(Case.operations(run, "c", 3, 10), Operation::ok))
                .isBetween(least, most);
    }

    /** No hint is kept for a write that the replica acknowledged, and no read repairs it. */
    @Test
    void riaksAntiEntropyTakesMinutes() throws Exception {
        Run run = Case.all("""
            duration: 100m
            cluster: { system: riak, nodes: 3 }
            clients: [{ name: c, consistency: one }]
            faults:
              - { at: 2s, for: 1s, power-cut: n3 }
              - { at: 5m, for: 10s, crash: [n1, n2] }
              - { at: 99m, crash: [n1, n2] }
            script:
              - { at: 1s, client: c, asks: n1, write: { x: 1 } }
              - { at: 301s, client: c, asks: n3, read: x }
              - { at: 5941s, client: c, asks: n3, read: x }
            """).get(0).run(1);
        assertThat(run.history().operations())
                .map(RiakAndCouchDbTest::result)
                .containsExactly("ok", "nil", "1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        riak    | counter                        | protocol: gossip
        riak    | cart                           | protocol: gossip
        couchdb | counter                        | 409
        couchdb | { register: { deletes: 10% } } | versions: dotted
        """)
    void whatTheModelWouldAnswerWronglyIsRefused(String system, String workload, String words) {
        assertThatThrownBy(() -> run(
                        system + ", nodes: 3",
                        "{ name: c, workload: " + workload + " }",
                        "{ at: 1s, partition: [[n1], [n2, n3]] }"))
                .hasMessageContaining(words);
    }
}

package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.report.Judged;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The profile against Microsoft's pages "Consistency levels" and "Reliability in Azure Cosmos DB".
 */
@Tag("long")
class CosmosDbTest {
    private static final List<String> LEVELS =
            List.of("Strong", "BoundedStaleness", "Session", "ConsistentPrefix", "Eventual");

    private static final List<String> FAULTS = List.of(
            "",
            "{ at: 2s, for: 6s, crash: n1 }",
            "{ at: 2s, for: 6s, crash: n3 }",
            "{ at: 2s, for: 500ms, power-cut: all }",
            "{ at: 2s, for: 6s, pause: n1 }",
            "{ at: 2s, for: 6s, pause: n2 }",
            "{ at: 2s, transfer: n3 }",
            "{ at: 2s, for: 6s, partition: [[n1], [others]] }",
            "{ at: 2s, for: 6s, partition: [[region:us], [region:eu, region:asia]] }",
            "{ at: 2s, for: 6s, partition: [[region:asia], [others]] }",
            "{ at: 1s, for: 4s, crash: n3 }, { at: 4s, for: 4s, crash: n1 }");

    /** Each region has a client that reads and writes. The bound and the failover are shortened. */
    private static Case threeRegions(String level, String faults, String client, String... sets)
            throws Exception {
        return Case.all("""
                duration: 14s
                cluster: { system: cosmos-db, nodes: 3, settings: { max-staleness: 4s, failover-after: 1s } }
                network:
                  latency: 1ms
                  regions: { us: [n1, ann], eu: [n2, ben], asia: [n3, eve] }
                  between: { us-eu: 40ms, us-asia: 80ms, eu-asia: 100ms }
                clients:
                  - { name: ann, workload: { register: { keys: 1 } }, consistency: %1$s, %3$s }
                  - { name: ben, workload: { register: { keys: 1 } }, consistency: %1$s, %3$s }
                  - { name: eve, workload: { register: { keys: 1 } }, consistency: %1$s, %3$s }
                faults: [%2$s]
                """.formatted(level, faults, client), sets).get(0);
    }

    private static void assertMet(Case one, long seed) {
        assertThat(one.judged(seed).expectations()).isNotEmpty().allMatch(Judged.Met::met);
    }

    private static double served(Run run, String client, boolean reads, double from, double to) {
        return Case.share(
                Case.operations(run, client, from, to).stream()
                        .filter(one -> one.isRead() == reads)
                        .toList(),
                Operation::ok);
    }

    static Stream<Arguments> levelsAndFaults() {
        return LEVELS.stream()
                .flatMap(level -> FAULTS.stream().map(faults -> Arguments.of(level, faults)));
    }

    @ParameterizedTest(name = "{0} {1}")
    @MethodSource("levelsAndFaults")
    void aLevelKeepsItsPromiseAndRecovers(String level, String faults) throws Exception {
        // Only a write region that is cut off loses writes, and with them its sessions.
        boolean loses = faults.contains("region:us");
        String promise = switch (level) {
            case "Strong" -> "linearizable: holds, lost-writes: '= 0'";
            case "BoundedStaleness" -> "staleness.max: '<= 4s'";
            case "Session" -> loses ? "" : "monotonic-reads: holds, read-your-writes: holds";
            case "ConsistentPrefix" -> loses ? "" : "consistent-prefix: holds";
            default -> loses ? "" : "lost-writes: '= 0'";
        };
        for (String client : List.of("rate: 10/s, arrivals: open", "think: 50ms")) {
            Case one = threeRegions(
                    level, faults, client, "expect={ election-safety: holds, " + promise + " }");
            for (long seed : Case.seeds()) {
                assertMet(one, seed);
                Run run = one.run(seed);
                assertThat(Stream.of("ann", "ben", "eve")
                                .flatMap(name -> Case.operations(run, name, 11, 13).stream()))
                        .isNotEmpty()
                        .allMatch(Operation::ok);
            }
        }
    }

    @Test
    void aStrongWriteTakesTwoRoundTripsAndReadsWaitNoLonger() throws Exception {
        Case one = threeRegions("Strong", "", "rate: 20/s", "expect={ availability: '= 100%' }");
        assertMet(one, 1);
        assertThat(one.run(1).history().operations())
                .filteredOn(Operation::ok)
                .allMatch(done -> done.isRead()
                        ? done.latencyNanos() < SimTime.millis(4 * 80 + 10)
                        : done.latencyNanos() > SimTime.millis(4 * 80));
    }

    /**
     * The write reaches n1 at 1 s and n3 after 80 ms. Its commit reaches n3 after 240 ms, and n1
     * knows that after 320 ms.
     */
    @ParameterizedTest(name = "{0} reads {2} at {1} ms")
    @CsvSource({
        "ann, 1100, x, 215, 230",
        "eve, 1100, x, 135, 150",
        "ann, 1100, y, 0, 5",
        "eve, 1100, y, 0, 5",
        "eve, 1050, x, 0, 5",
        "eve, 1400, x, 0, 5"
    })
    void aStrongReadWaitsOnlyForAPendingWriteOfItsItem(
            String reader, long atMillis, String key, long leastMillis, long mostMillis)
            throws Exception {
        Run run = threeRegions(
                        "Strong",
                        "",
                        "rate: 1/s",
                        "clients=[{ name: ann }, { name: ben, consistency: Strong }, { name: eve }]",
                        "script=[{ at: 960ms, client: ben, write: { x: 1 } }, { at: %dms, client: %s, read: %s }]"
                                .formatted(atMillis, reader, key))
                .run(1);
        assertThat(run.history().operations().getLast().latencyNanos())
                .isBetween(SimTime.millis(leastMillis), SimTime.millis(mostMillis));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{ at: 2s, clock: { on: n1, jump: 5s } }, { at: 3s, clock: { on: n3, jump: -5s } }",
                "{ at: 1s, for: 8s, loss: { share: 10% } }"
            })
    void strongNeedsNeitherClocksNorEveryMessage(String faults) throws Exception {
        Case one = threeRegions("Strong", faults, "rate: 10/s", "expect={ linearizable: holds }");
        assertMet(one, 1);
        assertThat(served(one.run(1), "ann", false, 11, 13)).isEqualTo(1);
    }

    /** Writes need the region that fails. The columns end with the outage in seconds. */
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
            Session          | crash: n1                          | 179 | 183
            Session          | pause: n1                          | 179 | 183
            Session          | partition: [[n1], [n2, n3, c]]     | 179 | 183
            BoundedStaleness | crash: n1                          | 195 | 200
            Strong           | pause: n3                          | 179 | 183
            Strong           | partition: [[n3], [n1, n2, c]]     | 179 | 183
            Strong           | power-cut: n3                      | 179 | 183
            Strong           | crash: n3                          | 0   | 0
            """)
    void aFailoverTakesMinutes(String level, String fault, long least, long most) throws Exception {
        Case one = Case.all("""
                duration: 200s
                cluster: { system: cosmos-db, nodes: 3, settings: { heartbeat: 100ms } }
                clients: [{ name: c, workload: { register: { reads: 0%% } }, rate: 2/s, consistency: %s }]
                faults: [{ at: 2s, %s }]
                """.formatted(level, fault)).get(0);
        assertThat(one.run(1).history().operations().stream()
                        .filter(write -> !write.ok() && write.invokedNanos() < SimTime.seconds(199))
                        .mapToLong(write -> write.invokedNanos() / SimTime.SECOND - 1)
                        .max()
                        .orElse(0))
                .isBetween(least, most);
    }

    @Test
    void clientsStayWithTheNewWriteRegionAlthoughStrongWritesAreSlow() throws Exception {
        Case one = threeRegions(
                "Strong",
                "{ at: 2s, partition: [[region:us], [region:eu, region:asia]] }",
                "rate: 5/s");
        for (long seed = 1; seed <= 5; seed++) {
            assertThat(served(one.run(seed), "ben", false, 6, 13)).isEqualTo(1);
            assertThat(served(one.run(seed), "eve", false, 6, 13)).isEqualTo(1);
        }
    }

    /** The shares of ann's writes and of eve's reads that succeed late in the fault. */
    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
            Strong           | partition: [[region:asia], [others]]  | 1 | 0
            Strong           | crash: [n2, n3]                       | 0 | 0
            Strong           | crash: n1                             | 1 | 1
            BoundedStaleness | partition: [[region:asia], [others]]  | 0 | 0
            BoundedStaleness | crash: n1                             | 1 | 1
            Session          | partition: [[region:asia], [others]]  | 1 | 1
            Session          | crash: [n2, n3]                       | 1 | 1
            Session          | crash: [n1, n2]                       | 1 | 1
            Eventual         | partition: [[region:us], [region:eu], [region:asia]] | 1 | 1
            """)
    void whatAFailureStops(String level, String fault, double writes, double reads)
            throws Exception {
        Run run = threeRegions(level, "{ at: 2s, " + fault + " }", "rate: 10/s").run(1);
        assertThat(served(run, "ann", false, 8, 12)).isEqualTo(writes);
        assertThat(served(run, "eve", true, 8, 12)).isEqualTo(reads);
    }

    @Test
    void writesGoOnUntilTheBoundAndNoReadExceedsIt() throws Exception {
        Case one = threeRegions(
                "BoundedStaleness",
                "{ at: 2s, partition: [[region:us], [region:eu, region:asia]] }",
                "rate: 10/s",
                "clients.ben.workload={ register: { keys: 1, reads: 100% } }",
                "clients.eve.workload={ register: { keys: 1, reads: 100% } }",
                "expect={ staleness.max: '<= 4s' }");
        assertMet(one, 1);
        assertThat(served(one.run(1), "ann", false, 2, 5.8)).isEqualTo(1);
        assertThat(served(one.run(1), "ann", false, 6.8, 12)).isEqualTo(0);
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
            Session | crash: n2                   | 1 | n1
            Session | partition: [[n2], [n1, c]]  | 1 | n1
            Session | crash: n1                   | 1 | n2
            Session | partition: [[n1], [n2, c]]  | 1 | n2
            Strong  | crash: n1                   | 1 | n2
            """)
    void twoRegionsFailOver(String level, String fault, double writes, String reader)
            throws Exception {
        Run run = Case.all("""
                duration: 12s
                cluster: { system: cosmos-db, nodes: 2, settings: { failover-after: 1s } }
                clients: [{ name: c, workload: counter, rate: 10/s, consistency: %s }]
                faults: [{ at: 2s, %s }]
                """.formatted(level, fault)).get(0).run(1);
        assertThat(served(run, "c", false, 8, 11)).isEqualTo(writes);
        assertThat(Case.operations(run, "c", 8, 11))
                .filteredOn(Operation::isRead)
                .isNotEmpty()
                .allMatch(Case.servedBy(reader));
    }

    /** The write that cannot be committed holds up the reads of its item, and no others. */
    @Test
    void strongWithTwoRegionsNeedsBoth() throws Exception {
        Run run = Case.all("""
                duration: 12s
                cluster: { system: cosmos-db, nodes: 2, settings: { failover-after: 1s } }
                clients: [{ name: c, consistency: Strong }]
                faults: [{ at: 2s, crash: n2 }]
                script:
                  - { at: 6s, client: c, write: { x: 1 } }
                  - { at: 8s, client: c, read: x }
                  - { at: 10s, client: c, read: y }
                """).get(0).run(1);
        assertThat(run.history().operations())
                .map(Operation::ok)
                .containsExactly(false, false, true);
    }

    /** The other side only reads, or ben writes there. */
    @ParameterizedTest(name = "{0}, {1} reads abroad")
    @CsvSource({
        "Session, 100%, 1, n1",
        "Strong, 100%, 0, n1",
        "BoundedStaleness, 100%, 0, n1",
        "Session, 0%, 0, n2",
        "Strong, 0%, 0, n2"
    })
    void aWriteRegionThatIsCutOffIsReplacedOnlyForWriters(
            String level, String reads, double writesAtHome, String primary) throws Exception {
        Run run = threeRegions(
                        level,
                        "{ at: 2s, for: 9s, partition: [[region:us], [region:eu, region:asia]] }",
                        "rate: 10/s",
                        "clients.ben.workload={ register: { keys: 1, reads: " + reads + " } }",
                        "clients.eve.workload={ register: { keys: 1, reads: 100% } }")
                .run(1);
        assertThat(served(run, "ann", false, 7, 8.5)).isEqualTo(writesAtHome);
        assertThat(Case.operations(run, "ann", 12.5, 13.5))
                .filteredOn(write -> write.ok() && !write.isRead())
                .isNotEmpty()
                .allMatch(Case.servedBy(primary));
    }

    /** The reader names no level, and n3 is 400 ms behind. */
    @ParameterizedTest
    @CsvSource({"Strong, 1, 1", "Session, 1, 1", "Eventual, 1, 0"})
    void aReaderHasTheAccountsLevel(String level, long first, long second) throws Exception {
        List<Operation> all = Case.all("""
                duration: 6s
                cluster: { system: cosmos-db, nodes: 3 }
                network: { latency: 1ms, links: { n1->n3: 400ms } }
                clients: [{ name: writer, consistency: %s, timeout: 2s }, { name: reader }]
                script:
                  - { at: 1s, client: writer, write: { x: 0 } }
                  - { at: 3s, client: writer, write: { x: 1 } }
                  - { at: %dms, client: reader, asks: n1, read: x }
                  - { at: %dms, client: reader, asks: n3, read: x }
                """.formatted(
                                level,
                                level.equals("Strong") ? 3900 : 3100,
                                level.equals("Strong") ? 3950 : 3150))
                .get(0)
                .run(1)
                .history()
                .operations();
        assertThat(all.subList(2, 4))
                .extracting(Operation::value)
                .containsExactly(new Value.Int(first), new Value.Int(second));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            clients.ann.consistency=Eventual                   | a read at Session is stronger than the account's level Eventual
            clients.ben.consistency={ reads: Strong }          | a read at Strong is stronger than the account's level Session
            script=[{ at: 1s, client: ann, write: { x: 1 }, consistency: ConsistentPrefix }] | the account's level ConsistentPrefix
            script=[{ at: 1s, client: ann, read: x, consistency: BoundedStaleness }]         | a read at BoundedStaleness
            faults=[{ at: 1s, disk: { on: n1, rollback: 1s } }] | a region is one disk here
            """)
    void aWrongCombinationIsRefused(String set, String message) {
        assertThatThrownBy(() -> threeRegions("Session", "", "rate: 1/s", set))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining(message);
    }

    /**
     * Both clients are in the write region. Session may miss the other client's write, but never
     * its own.
     */
    @ParameterizedTest(name = "{0} with {1} regions")
    @CsvSource({
        "Eventual,         1, violated, violated",
        "Eventual,         3, violated, violated",
        "ConsistentPrefix, 3, violated, violated",
        "Session,          1, holds,    violated",
        "Session,          3, holds,    violated",
        "BoundedStaleness, 1, holds,    holds",
        "Strong,           1, holds,    holds"
    })
    void aWeakReadMayAskTheReplicaThatLags(
            String level, int regions, String ownWrites, String linearizable) throws Exception {
        Case one =
                Case.all("""
                duration: 2s
                cluster: { system: cosmos-db, nodes: %d }
                clients: [{ name: c, count: 2, sees: n1, workload: register, think: 1ms, consistency: %s }]
                expect: { read-your-writes: %s, monotonic-reads: %3$s, linearizable: %s, staleness.max: "<= 10ms" }
                """.formatted(regions, level, ownWrites, linearizable)).get(0);
        assertMet(one, 1);
    }
}

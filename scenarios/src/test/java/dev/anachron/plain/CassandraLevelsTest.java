package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.load.systems.SystemProfile;
import dev.anachron.report.Judged;
import dev.anachron.text.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every level of Cassandra keeps its promise, with and without faults, in two regions with three
 * replicas each.
 */
class CassandraLevelsTest {
    /**
     * The columns: the level; whether its reads overlap its writes; the faults during which it
     * serves the clients in us.
     */
    private static final String LEVELS = """
            ONE          | no  | none crash pause partition region
            TWO          | no  | none crash pause partition region
            THREE        | no  | none crash pause partition region
            LOCAL_ONE    | no  | none crash pause partition region
            LOCAL_QUORUM | yes | none crash pause partition region
            QUORUM       | yes | none crash pause
            SERIAL       | yes | none crash pause
            EACH_QUORUM  | yes | none crash pause
            ALL          | yes | none
            """;

    private static final List<List<String>> FAULTS = Case.rows("""
            none      |
            crash     | { at: 2s, for: 30s, crash: n4 }
            pause     | { at: 2s, for: 30s, pause: n5 }
            partition | { at: 2s, for: 30s, partition: [["region:us"], ["region:eu"]] }
            region    | { at: 2s, for: 30s, crash: [n4, n5, n6] }
            """);

    private static final List<String> LOADS = List.of(
            "workload: register, rate: 2/s",
            "workload: register, think: 500ms",
            "workload: counter, rate: 2/s",
            "");

    private static final String SCENARIO = """
            duration: 36s
            cluster: { system: cassandra, nodes: 6, settings: { replicas-per-region: 3 } }
            network: { latency: 1ms..3ms, regions: { us: [n1, n2, n3, c], eu: [n4, n5, n6] }, between: { us-eu: 10ms } }
            clients: [{ name: c, consistency: %s, %s }]
            faults: [%s]
            script: [%s]
            """;

    private static final String SCRIPT = IntStream.range(0, 35)
            .mapToObj(i -> "{ at: %ds, client: c, %s }"
                    .formatted(i, i % 2 == 0 ? "write: { x: " + i + " }" : "read: x"))
            .collect(Collectors.joining(", "));

    record Trial(List<String> level, List<String> fault, String load, long seed) {}

    /**
     * The loads take turns, so each level and each fault meets all of them. Cassandra has no SERIAL
     * counters.
     */
    static List<Trial> trials() {
        List<Trial> trials = new ArrayList<>();
        for (long seed : Case.seeds()) {
            for (List<String> level : Case.rows(LEVELS)) {
                for (List<String> fault : FAULTS) {
                    String load = LOADS.get(trials.size() % LOADS.size());
                    boolean refused = level.get(0).equals("SERIAL") && load.contains("counter");
                    trials.add(new Trial(level, fault, refused ? LOADS.get(0) : load, seed));
                }
            }
        }
        return trials;
    }

    @ParameterizedTest
    @MethodSource("trials")
    void aLevelKeepsItsPromise(Trial trial) throws Exception {
        Judged judged = Case.all(SCENARIO.formatted(
                        trial.level.get(0),
                        trial.load,
                        trial.fault.get(1),
                        trial.load.isEmpty() ? SCRIPT : ""))
                .get(0)
                .judged(trial.seed);
        assertThat(judged.verdict("durability").status()).isEqualTo(Verdict.Status.VALID);
        if (trial.level.get(1).equals("yes")) {
            assertThat(judged.measure("stale-reads")).isZero();
        }
        boolean serves = List.of(trial.level.get(2).split(" ")).contains(trial.fault.get(0));
        // A read at EACH_QUORUM that has chosen a silent replica asks no other.
        assertThat(Case.operations(judged.run(), "c", 3, 20))
                .filteredOn(one -> !(one.isRead() && trial.level.get(0).equals("EACH_QUORUM")))
                .isNotEmpty()
                .allMatch(one -> one.ok() == serves);
        assertThat(Case.operations(judged.run(), "c", 23, 31))
                .as("once the nodes are known to be down")
                .isNotEmpty()
                .allMatch(one -> serves ? one.ok() : one.outcome() == Outcome.FAIL);
        assertThat(Case.operations(judged.run(), "c", 33, 35)).allMatch(Operation::ok);
    }

    @ParameterizedTest
    @MethodSource("faults")
    void lightweightTransactionsAreLinearizable(List<String> fault) throws Exception {
        for (long seed : Case.seeds()) {
            Judged judged = Case.all(SCENARIO.formatted(
                            "SERIAL",
                            "workload: { register: { reads: 50%, cas: 100% } }, rate: 5/s",
                            fault.get(1),
                            ""))
                    .get(0)
                    .judged(seed);
            assertThat(judged.verdict("linearizable").status()).isEqualTo(Verdict.Status.VALID);
        }
    }

    static List<List<String>> faults() {
        return FAULTS;
    }

    @Test
    void theTableHasEveryLevel() {
        assertThat(Case.rows(LEVELS))
                .extracting(row -> row.get(0))
                .containsExactlyInAnyOrderElementsOf(
                        SystemProfile.named("cassandra", SourcePosition.option("cassandra"))
                                .levels("reads"));
    }
}

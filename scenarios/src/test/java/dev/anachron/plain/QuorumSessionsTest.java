package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import dev.anachron.run.bounded.Promises;
import dev.anachron.subject.Promise;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads at the level {@code session} in the quorum store. */
class QuorumSessionsTest {
    private static final List<Promise> PROMISES =
            List.of(Promise.READ_YOUR_WRITES, Promise.MONOTONIC_READS);

    /** The write reaches n3 only after a second. */
    private static final String LATE_REPLICA = """
            duration: 4s
            cluster: { protocol: quorum, nodes: 3, settings: { write-quorum: 1 } }
            network: { latency: 1ms, links: { n3->n2: 20ms, n2->n3: 20ms } }
            clients: [{ name: ann, consistency: session }, { name: ben, consistency: session }]
            faults: [{ at: 0s, delay: { by: 1s, from: n1, to: n3 } }]
            script:
              - { at: 100ms, client: ann, asks: n1, write: { x: 1 } }
              - { at: 200ms, client: ann, asks: n3, read: x }
              - { at: 300ms, client: ann, asks: n3, read: y }
              - { at: 400ms, client: ben, asks: n3, read: x }
            """;

    private static List<Operation> operations(String yaml, String... sets) throws Exception {
        return Case.all(yaml, sets).getFirst().run(1).history().operations();
    }

    @ParameterizedTest
    @ValueSource(strings = {"all", "fastest"})
    void onlyAReadThatLacksItsOwnVersionWaitsForFurtherReplicas(String asked) throws Exception {
        List<Operation> steps = operations(LATE_REPLICA, "cluster.settings.reads-from=" + asked);

        assertThat(steps.get(1).value()).isEqualTo(Value.of(1));
        assertThat(steps.get(1).latencyNanos()).isBetween(SimTime.millis(40), SimTime.millis(45));
        assertThat(steps.get(2).latencyNanos()).as("another key").isLessThan(SimTime.millis(3));
        assertThat(steps.get(3).value()).as("another session").isEqualTo(Value.NIL);
    }

    @Test
    void aReadFailsIfNoReplicaHasTheVersion() throws Exception {
        List<Operation> steps = operations("""
                duration: 4s
                cluster: { protocol: quorum, nodes: 3, settings: { write-quorum: 1, writes-to: first, down-after: 100ms } }
                clients: [{ name: ann, consistency: session }]
                faults: [{ at: 200ms, for: 1s, crash: n1 }]
                script:
                  - { at: 100ms, client: ann, asks: n1, write: { x: 1 } }
                  - { at: 600ms, client: ann, asks: n2, read: x }
                  - { at: 700ms, client: ann, asks: n2, read: x }
                  - { at: 2s, client: ann, asks: n2, read: x }
                """);

        assertThat(steps)
                .extracting(Operation::outcome)
                .containsExactly(Outcome.OK, Outcome.FAIL, Outcome.FAIL, Outcome.OK);
        assertThat(steps.getLast().value()).isEqualTo(Value.of(1));
    }

    @ParameterizedTest
    @CsvSource({"session, 2", "all, 1"})
    void aSessionsWriteReplacesOneFromAClockThatIsAhead(String level, int read) throws Exception {
        List<Operation> steps = operations("""
                duration: 2s
                cluster: { protocol: quorum, nodes: 3 }
                clients: [{ name: ann, consistency: { reads: %s } }]
                faults: [{ at: 0s, clock: { on: n1, jump: 5s } }]
                script:
                  - { at: 100ms, client: ann, asks: n1, write: { x: 1 } }
                  - { at: 200ms, client: ann, asks: n2, write: { x: 2 } }
                  - { at: 300ms, client: ann, asks: n3, read: x }
                """.formatted(level));

        assertThat(steps.getLast().value()).isEqualTo(Value.of(read));
    }

    @Test
    void anAdditionBuildsOnTheSessionsOwnWrite() throws Exception {
        List<Operation> steps = operations(
                LATE_REPLICA,
                "cluster.settings.read-quorum=1",
                "script.2={ at: 200ms, client: ann, asks: n3, add: { x: 2 } }");

        assertThat(steps.get(1).value()).isEqualTo(Value.of(3));
    }

    @ParameterizedTest
    @CsvSource({
        "versions=vector-clock, siblings",
        "versions=dotted, siblings",
        "updates=merge, merged changes",
        "tombstone-expiry=1s, tombstone",
        "deletes=forget, tombstone"
    })
    void theLevelIsRefusedIfOneVersionCannotBeAToken(String setting, String reason) {
        assertThatThrownBy(() -> Case.all(LATE_REPLICA, "cluster.settings." + setting))
                .hasMessageContainingAll("case.yaml:4:", "'session'", reason);
    }

    /** The level {@code one} is the same read without the token. */
    @Tag("long")
    @Test
    void randomFaultsViolateBothPromisesOnlyWithoutTheToken() throws Exception {
        Map<Promise, Integer> withoutToken = new TreeMap<>();
        for (int seed = 1; seed <= 120; seed++) {
            String yaml = generated(seed);
            assertThat(violated(yaml, "session", seed)).as(yaml).isEmpty();
            violated(yaml, "one", seed)
                    .forEach(promise -> withoutToken.merge(promise, 1, Integer::sum));
        }
        assertThat(withoutToken)
                .containsOnlyKeys(PROMISES)
                .allSatisfy((_, runs) -> assertThat(runs).isGreaterThan(40));
    }

    private static List<Promise> violated(String yaml, String level, int seed) throws Exception {
        Run run = Case.all(yaml.replace("LEVEL", level)).getFirst().run(seed);
        Map<Promise, Verdict> verdicts = Promises.verdicts(PROMISES, run);
        return PROMISES.stream()
                .filter(promise -> Objects.requireNonNull(verdicts.get(promise)).status()
                        != Verdict.Status.VALID)
                .toList();
    }

    private static String generated(int seed) {
        Random random = new Random(seed * 7919L);
        List<String> settings = List.of(
                "reads-from: all",
                "reads-from: drawn",
                "reads-from: first, read-repair: async",
                "reads-from: fastest, hints: true",
                "writes-to: drawn, anti-entropy: 500ms",
                "replicas: 3, sloppy: true",
                "replicas: 3, sloppy: true, down-after: 200ms",
                "order: own-count",
                "order: read-first, read-quorum: 1");
        List<String> faults = List.of(
                "crash: n%d",
                "pause: n%d",
                "partition: [[n%d], [others]]",
                "loss: { share: 30%%, from: n%d }",
                "delay: { by: 300ms, to: n%d }",
                "clock: { on: n%d, jump: 2s }",
                "clock: { on: n%d, jump: -2s }");
        StringBuilder yaml = new StringBuilder("""
                seed: %d
                duration: 4s
                cluster: { protocol: quorum, nodes: 5, settings: { write-quorum: %d, %s } }
                network: { latency: 1ms..20ms }
                clients:
                  - name: c
                    count: 3
                    workload: { register: { keys: 3, deletes: 10%% } }
                    rate: 30/s
                    arrivals: %s
                    routing: roaming
                    consistency: { reads: LEVEL }
                faults:
                """.formatted(
                        seed,
                        1 + random.nextInt(2),
                        settings.get(seed % settings.size()),
                        random.nextBoolean() ? "open" : "closed"));
        for (int i = 0; i < 3; i++) {
            yaml.append("  - { at: %dms, for: %dms, %s }\n"
                    .formatted(
                            random.nextInt(2500),
                            200 + random.nextInt(1200),
                            faults.get(random.nextInt(faults.size()))
                                    .formatted(1 + random.nextInt(5))));
        }
        return yaml.toString();
    }
}

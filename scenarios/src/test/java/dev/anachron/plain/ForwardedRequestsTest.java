package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.SimTime;
import dev.anachron.base.Value;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.history.Operation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In etcd, Consul and CockroachDB, a client needs no connection to the leader. */
class ForwardedRequestsTest {
    static Verdict verdict(String promise, Run run) {
        return Checkers.all().stream()
                .filter(checker -> checker.promise().key().equals(promise))
                .findFirst()
                .orElseThrow()
                .check(new Dossier(run.history(), run.trace()));
    }

    /** Nodes are 10 ms apart, so each round trip between them costs 20 ms. */
    @ParameterizedTest
    @CsvSource({
        "etcd,        n1, 1, 1, n1",
        "etcd,        n2, 2, 2, n2",
        "consul,      n1, 1, 0, n1",
        "consul,      n2, 2, 1, n1",
        "cockroachdb, n1, 1, 0, n1",
        "cockroachdb, n2, 2, 1, n1"
    })
    void aFollowerCostsOneMoreRoundTrip(
            String system, String node, int writeTrips, int readTrips, String reader)
            throws Exception {
        List<Operation> all =
                Case.all("""
                duration: 3s
                cluster: { system: %s, nodes: 3 }
                network: { latency: 10ms, links: { c->%s: 100us, %2$s->c: 100us } }
                clients: [{ name: c, sees: [%2$s] }]
                script:
                  - { at: 1s, client: c, write: { x: 1 } }
                  - { at: 2s, client: c, read: x }
                """.formatted(system, node)).get(0).run(1).history().operations();
        assertThat(all)
                .allMatch(Operation::ok)
                .extracting(one ->
                        (int) ((one.returnedNanos() - one.invokedNanos()) / SimTime.millis(20)))
                .containsExactly(writeTrips, readTrips);
        assertThat(all.get(1).value()).isEqualTo(new Value.Int(1));
        assertThat(all.get(1)).matches(Case.servedBy(reader));
    }

    @Test
    void aMemberOfEtcdHasAppliedTheWriteThatItAcknowledges() throws Exception {
        Run run = Case.all("""
                duration: 5s
                cluster: { system: etcd, nodes: 3 }
                network: { latency: 5ms..40ms, links: { c->n2: 100us, n2->c: 100us } }
                clients: [{ name: c, sees: [n2], workload: { register: { keys: 1 } }, think: 1ms, consistency: { reads: serializable } }]
                """).get(0).run(1);
        assertThat(Case.share(Case.operations(run, "c", 1, 4), Operation::ok)).isEqualTo(1);
        assertThat(verdict("read-your-writes", run).status()).isEqualTo(Verdict.Status.VALID);
    }

    /**
     * The leader is dead when the addition leaves n2. Only etcd's member does not tell its client.
     */
    @ParameterizedTest
    @CsvSource({"etcd, false", "consul, true", "cockroachdb, true"})
    void aChangeThatWasForwardedToADeadLeaderCountsAtMostOnce(String system, boolean ok)
            throws Exception {
        List<Operation> all =
                Case.all("""
                duration: 45s
                cluster: { system: %s, nodes: 3 }
                clients: [{ name: c, sees: [n2], timeout: 30s }]
                faults: [{ at: 1s, crash: n1 }]
                script:
                  - { at: 1100ms, client: c, add: { x: 1 } }
                  - { at: 40s, client: c, read: x }
                """.formatted(system)).get(0).run(1).history().operations();
        assertThat(all.get(0).ok()).isEqualTo(ok);
        assertThat(all.get(1).value()).isEqualTo(ok ? new Value.Int(1) : Value.NIL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "consul", "cockroachdb"})
    void onlyAClientThatRepeatsAnAdditionCountsItTwice(String system) throws Exception {
        String yaml = """
                duration: 4s
                cluster: { system: %s, nodes: 3 }
                network: { latency: 1ms, links: { n2->c: 150ms } }
                clients: [{ name: c, sees: [n2] }]
                faults: [{ at: 500ms, for: 2s, duplicate: { share: 100%% } }]
                script:
                  - { at: 1s, client: c, add: { x: 1 } }
                  - { at: 3s, client: c, read: x }
                """.formatted(system);
        assertThat(sum(Case.all(yaml).get(0))).isEqualTo(new Value.Int(1));
        assertThat(sum(Case.all(yaml, "clients.c.repeats=all", "clients.c.retry=100ms")
                        .get(0)))
                .isEqualTo(new Value.Int(2));
    }

    private static Value sum(Case one) {
        return one.run(1).history().operations().get(1).value();
    }

    /** Slow links and changing leaders make followers forward to leaders of earlier terms. */
    @ParameterizedTest
    @CsvSource({"relay, true", "relay, false", "propose, true", "propose, false"})
    void forwardingKeepsACounterLinearizable(String forward, boolean deduplicate) throws Exception {
        Case one = Case.all("""
                duration: 8s
                cluster: { protocol: raft, nodes: 3, settings: { forward: %s, deduplicate: %s, snapshot-every: 20 } }
                network: { latency: 1ms..20ms }
                clients: [{ name: c, count: 3, workload: counter, think: 30ms, routing: spread, repeats: %s }]
                nemesis: { from: 1s, havoc: 500ms, kinds: [crash, pause, partition, delay, duplicate] }
                """.formatted(forward, deduplicate, deduplicate ? "all" : "reads"))
                .get(0);
        for (long seed = 1; seed <= 10; seed++) {
            Run run = one.run(seed);
            Verdict verdict = verdict("linearizable", run);
            assertThat(verdict.status())
                    .as("seed %d: %s", seed, verdict.reason())
                    .isEqualTo(Verdict.Status.VALID);
            assertThat(run.history().operations()).filteredOn(Operation::ok).hasSizeGreaterThan(10);
        }
    }
}

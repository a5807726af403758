package dev.anachron.plain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.check.invariant.Termination;
import dev.anachron.check.measure.LeaderChanges;
import dev.anachron.cli.Ran;
import dev.anachron.engine.Run;
import dev.anachron.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Results do not depend on things that should not matter. {@code LawsTest} tests that on generated
 * scenarios.
 */
class SameResultTest {
    private static final String RANDOM_CRASH = """
        duration: 4s
        cluster: { protocol: quorum, nodes: 3, settings: { read-quorum: 1, write-quorum: 1 } }
        clients: [{ name: ann, workload: register, rate: 20/s, sees: [n1] }]
        faults:
          - { at: 1s, for: 2s, %s }
          - { at: 1s, for: 2s, %s }
        variants:
          without: { faults.1: none }
        """;

    private static final String PAXOS = """
        duration: 5s
        cluster: { protocol: paxos, nodes: 3, settings: { proposers: all } }
        clients: [{ name: c, sees: n1, workload: register, rate: 5/s }, { name: other, sees: n1, workload: register, rate: 5/s }]
        faults: [%s]
        """;

    private static final String LIVELOCK = """
        duration: 4s
        cluster: { protocol: pbft, nodes: 4, settings: { timeout: 15ms, bugs: [same-timeout] } }
        network: { latency: 10ms }
        clients: [{ name: c, timeout: 3s }, { name: idle }, { name: reader }]
        script: [{ at: 100ms, client: c, write: { x: 1 } }, { at: 200ms, client: reader, read: x }]
        faults: [%s]
        """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        delay: { by: 1ms }                          | crash: one
        gc: { on: n2, pause: 50ms, every: 300ms }   | gc: { on: n1, pause: 100ms, every: 500ms }
        """)
    void aVariantKeepsTheChoicesOfTheOtherFault(String removed, String kept) throws Exception {
        List<Case> both = Case.all(RANDOM_CRASH.formatted(removed, kept));
        for (long seed = 1; seed <= 5; seed++) {
            assertThat(stops(both.get(1).run(seed), removed))
                    .isNotEmpty()
                    .isEqualTo(stops(both.get(0).run(seed), removed));
        }
    }

    private static List<String> stops(Run run, String removed) {
        return run.trace()
                .of(TraceEvent.ProcessChanged.class)
                .filter(one -> !removed.contains(one.node().name()))
                .map(TraceEvent::line)
                .toList();
    }

    @Test
    void aHarmlessDelayIsNotBlamed() throws IOException {
        Path file = Files.writeString(
                folder.resolve("s.yaml"),
                RANDOM_CRASH.formatted("delay: { by: 1ms }", "crash: one"));
        assertThat(Ran.of(
                                "run",
                                file.toString(),
                                "--variant",
                                "base",
                                "--no-report",
                                "--out",
                                folder + "/out")
                        .unwrapped())
                .contains("Rerun without the crash")
                .doesNotContain(
                        "Rerun without the delay at 1.000 s: there was no outage",
                        "decisive fault was the delay");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        { at: 2s, for: 50ms, pause: n3 }  | 0
        { at: 2s, crash: n1 }             | 1
        { at: 2s, for: 1s, crash: n1 }    | 2
        { at: 0s, for: 2s, crash: n1 }    | 1
        """)
    void onlyAHandOverAtTheStartIsNoLeaderChange(String fault, double changes) throws Exception {
        Case one = Case.all("""
        duration: 4s
        cluster: { protocol: raft, nodes: 3, settings: { preferred: 1 } }
        network: { latency: 2ms }
        clients: [{ name: app, workload: register, rate: 20/s }]
        faults: [%s]
        """.formatted(fault)).get(0);
        for (long seed = 1; seed <= 10; seed++) {
            Run run = one.run(seed);
            assertThat(new LeaderChanges().measure(new Dossier(run.history(), run.trace())))
                    .as("seed %d", seed)
                    .isEqualTo(changes);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        paxos    | untested | { at: 1s, loss: { to: n3, share: 100% } }
        paxos    | untested | { at: 0s, partition: [[n3], [others]] }
        paxos    | untested | { at: 1s, pause: n3 }
        paxos    | untested | { at: 1s, loss: { share: 100% } }
        paxos    | holds    | { at: 1s, crash: n3 }
        paxos    | holds    | { at: 1s, for: 1s, partition: [[n3], [others]] }
        paxos    | holds    | { at: 1s, delay: { to: n3, by: 5ms } }
        paxos    | holds    | { at: 4900ms, loss: { share: 0% } }
        livelock | violated | { at: 0s, partition: [[idle], [others]] }
        livelock | violated | { at: 0s, partition: [[reader], [others]] }
        livelock | violated | { at: 0s, pause: idle }
        livelock | untested | { at: 0s, partition: [[n1, n2, c], [others]] }
        """)
    void terminationDependsOnlyOnWhatAFaultKeptAway(String store, String verdict, String fault)
            throws Exception {
        Run run = Case.all((store.equals("paxos") ? PAXOS : LIVELOCK).formatted(fault))
                .get(0)
                .run(1);
        Verdict found = new Termination().check(new Dossier(run.history(), run.trace()));
        assertThat(
                        found.status() == Verdict.Status.INVALID
                                ? "violated"
                                : found.tested() ? "holds" : "untested")
                .as(found.reason())
                .isEqualTo(verdict);
    }

    @Test
    void agreementIsAboutLoyalNodes() throws Exception {
        Case liar = Case.all("""
            duration: 3s
            cluster: { protocol: paxos, nodes: 3 }
            clients: [{ name: c, workload: register, rate: 15/s }]
            faults: [{ at: 1s, byzantine: { on: leader, forge: 100%, to: all } }]
            expect: { agreement: holds, validity: violated }
            """).get(0);
        for (long seed = 1; seed <= 4; seed++) {
            assertThat(liar.judged(seed).expectations()).hasSize(2).allMatch(one -> one.met());
        }
    }

    @Test
    void anExportedHistoryHasTheFinalReadsOfItsRun() throws IOException {
        Path file = Files.writeString(folder.resolve("s.yaml"), """
            duration: 4s
            cluster: { protocol: gossip, nodes: 2, settings: { interval: 1h } }
            clients: [{ name: a, sees: [n1] }, { name: b, sees: [n2] }]
            script: [{ at: 100ms, client: b, insert: { x: 1 } }]
            final-reads: { heal: 1s, wait: 2s }
            expect: { nothing-lost: violated }
            """);
        assertThat(Ran.of("run", file.toString(), "--out", folder + "/out").code())
                .isZero();
        assertThat(Ran.of("check", folder + "/out/history.edn").out())
                .startsWith("Invalid: nothing-lost is violated.");
    }
}

package dev.anachron.search.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.cli.Ran;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.load.EditableScenario;
import dev.anachron.run.Judgement;
import dev.anachron.scenario.Setup;
import dev.anachron.subject.Promise;
import dev.anachron.trace.FaultType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Open clients and repeated pauses become a short script, or the command says that they did not.
 */
@Tag("long")
class ShortScriptTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(ints = {54, 98, 126})
    void aThousandOperationsAroundALeaseBecomeTenAtMost(int seed) throws IOException {
        String said = assertShortScript(10, "seed: " + seed + "\n" + """
                duration: 10s
                cluster:
                  protocol: raft
                  nodes: 3
                  settings: { reads: lease, read-batch: 5ms, lease-check: on-arrival }
                network: { latency: 1ms..5ms }
                clients:
                  - { name: reader, count: 2, workload: { register: { reads: 100% } }, rate: 50/s, arrivals: open, retry: 1s }
                  - { name: writer, workload: { register: { reads: 0%, values: counted } }, rate: 20/s, arrivals: closed, retry: 100ms }
                faults:
                  - { at: 1s, gc: { on: leader, retarget: true, pause: 100ms..600ms, every: 1s..3s } }
                nemesis: { from: 1s, havoc: 8s, kinds: { partition: {} } }
                expect: { linearizable: holds }
                """);
        assertThat(said).contains("New faults replace faults or chance timing of the run: pause.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"closed", "open"})
    void aStaleReadThatNeedsTheOrderOfWakingIsKept(String arrivals) throws IOException {
        String said = assertShortScript(3, """
                duration: 6s
                cluster: { protocol: raft, nodes: 3, settings: { reads: local } }
                network: { latency: 1ms..5ms }
                clients:
                  - { name: reader, count: 3, workload: { register: { keys: 1, reads: 100%% } }, rate: 2/s, arrivals: %s, retry: 1s, timeout: 2s }
                  - { name: writer, workload: { register: { keys: 1, reads: 0%%, values: counted } }, rate: 20/s }
                faults: [{ at: 1s, gc: { on: leader, retarget: true, pause: 800ms, every: 1s } }]
                """.formatted(arrivals));
        assertThat(said).containsPattern("Request, which had waited since [0-9.]+ s, before n");
    }

    @Test
    void anOpenClientMayBeNamedInAFault() throws IOException {
        assertShortScript(2, """
                duration: 3s
                cluster: { protocol: raft, nodes: 3, settings: { reads: local } }
                network: { latency: 1ms..5ms }
                clients:
                  - { name: reader, workload: { register: { reads: 100% } }, rate: 50/s, arrivals: open }
                  - { name: writer, workload: { register: { reads: 0%, values: counted } }, rate: 10/s }
                faults:
                  - { at: 1s, for: 2s, partition: [[leader, reader], [others, writer]] }
                """);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anOpenClientThatMissesItsOwnWriteStaysOneClient(int seed) throws IOException {
        assertShortScript(3, "seed: " + seed + "\n" + """
                duration: 2s
                cluster: { protocol: gossip, nodes: 3 }
                network: { latency: 40ms }
                clients: [{ name: c, workload: counter, rate: 10/s, arrivals: open, routing: roaming }]
                expect: { read-your-writes: holds }
                """);
        assertThat(Files.readString(folder.resolve("small/scenario.yaml"))).doesNotContain("c_");
    }

    @Test
    void aWriteAndTheReadThatMissesItStayWithOneClient() {
        EditableScenario draft = EditableScenario.of("""
                seed: 1
                duration: 2s
                cluster: { protocol: gossip, nodes: 3 }
                network: { latency: 40ms }
                clients: [{ name: c, workload: register, rate: 40/s, arrivals: open, routing: roaming }]
                expect: { read-your-writes: violated }
                """);
        Run run = Simulation.run(draft.setup().orElseThrow(), 1);
        List<Operation> proof = Judgement.verdict(Promise.READ_YOUR_WRITES, run).evidence().stream()
                .map(evidence -> run.history().operation(evidence.operation()))
                .toList();
        assertThat(proof.stream().map(Operation::client).distinct()).hasSizeGreaterThan(1);
        Trying trying = new Trying(
                new Candidate(draft, List.of()),
                (setup, seed) -> true,
                new Shrink.Budget(10, Long.MAX_VALUE, 1),
                (runs, smallest) -> {});

        trying.detour(() -> new Scripting(trying).write());

        assertThat(trying.smallest().steps().stream()
                        .filter(step -> step.client().name().equals("c"))
                        .map(Setup.ScriptStep::atNanos))
                .containsAll(proof.stream()
                        .skip(proof.size() - 2L)
                        .map(Operation::invokedNanos)
                        .toList());
    }

    @Test
    void aWorkloadThatStaysIsTold() throws IOException {
        assertThat(shrunk("""
                        duration: 3s
                        cluster: { protocol: gossip, nodes: 3 }
                        clients: [{ name: c, count: 2, workload: text, rate: 20/s, routing: roaming }]
                        """))
                .contains("No script with this violation was found", "the workload 'text'")
                .doesNotContain("nothing more can go");
    }

    /** A script cannot append, and without its rate the client would send twenty times as much. */
    @Test
    void moreOperationsAreNoSimplification() {
        EditableScenario draft = EditableScenario.of("""
                seed: 1
                duration: 2s
                cluster: { protocol: gossip, nodes: 1 }
                clients: [{ name: c, workload: text, rate: 5/s }]
                """);
        Shrink.Shrunk shrunk = Shrink.of(
                draft,
                draft.setup().orElseThrow(),
                (setup, seed) -> setup.durationNanos() >= 2_000_000_000L && operations(setup) > 3,
                new Shrink.Budget(200, Long.MAX_VALUE, 1),
                (runs, smallest) -> {});
        assertThat(operations(EditableScenario.of(shrunk.yaml()).setup().orElseThrow()))
                .isBetween(4, operations(draft.setup().orElseThrow()));
    }

    private static int operations(Setup setup) {
        return Simulation.run(setup, 1).history().operations().size();
    }

    private String assertShortScript(int steps, String yaml) throws IOException {
        String said = shrunk(yaml);
        assertThat(said).contains("nothing more can go");
        Setup small = EditableScenario.of(Files.readString(folder.resolve("small/scenario.yaml")))
                .setup()
                .orElseThrow();
        assertThat(small.script()).hasSizeBetween(1, steps);
        assertThat(small.clients()).allMatch(client -> client.workload() == null);
        assertThat(small.faults())
                .noneMatch(one -> one.fault().type() == FaultType.GARBAGE_COLLECTION);
        Ran again = Ran.of(
                "run",
                folder.resolve("small/scenario.yaml").toString(),
                "--no-report",
                "--out",
                folder.resolve("again").toString());
        assertThat(again.code()).as(again.out()).isZero();
        return said;
    }

    private String shrunk(String yaml) throws IOException {
        Path file = Files.writeString(folder.resolve("case.yaml"), yaml);
        Ran ran = Ran.of(
                "shrink", file.toString(), "--out", folder.resolve("small").toString());
        assertThat(ran.code()).as(ran.err()).isZero();
        return ran.out().replaceAll("\\s+", " ");
    }
}

package dev.anachron.run.real;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.check.Verdict;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.engine.SteppedRun;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.observation.Observer;
import dev.anachron.report.real.Quantity;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Message;
import dev.anachron.subject.Promise;
import dev.anachron.trace.TraceStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SamplingTest {
    private static Scenario.Variant variant(String yaml) throws InvalidScenarioException {
        return ScenarioLoader.load(new Source("s.yaml", "name: s\n" + yaml), Overrides.NONE)
                .scenario()
                .variants()
                .get(0);
    }

    private static final String DETHRONED = """
            duration: 6s
            cluster: { system: etcd, nodes: 3 }
            clients: [{ name: r, sees: n1, consistency: { reads: serializable } }, { name: w }]
            script:
              - { at: 1s, client: w, write: { x: 1 } }
              - { at: 1500ms, client: r, read: x }
              - { at: 5s, client: w, write: { x: 2 } }
              - { at: 5500ms, client: r, read: x }
            faults:
              - { at: 10ms, timeout: n1 }
              - { at: 2s, partition: [[n1, r], [others, w]] }
              - { at: 2s, delay: { by: 5ms, from: n2, to: n3 } }
            expect: { linearizable: holds, durability: violated, election-safety: holds }
            """;

    @Test
    void aRunIsMeasuredByItsClientsAndRoles() throws Exception {
        Scenario.Variant variant = variant(DETHRONED);
        Run run = Simulation.run(variant.setup(), 1);
        Sampling sampling = new Sampling(
                "s", variant.setup(), run, Optional.of(List.of(run.history().operation(0))));
        assertThat(sampling.seen().verdict("durability").reason())
                .startsWith("w write x=1 was acknowledged")
                .endsWith("the last leader does not have it.");

        Map<Quantity, Double> numbers = sampling.sample(false).numbers();

        assertThat(numbers)
                .containsEntry(Quantity.STALE_SHARE, 50.0)
                .containsEntry(Quantity.LOST_WRITES, 1.0);
        assertThat(numbers.get(Quantity.FAILOVER)).isBetween(900.0, 2000.0);
        assertThat(numbers.get(Quantity.WRITE_PAUSE)).isBetween(4000.0, 4200.0);
        assertThat(sampling.compare(variant.expectations()))
                .map(one -> one.expectation().subject().key() + " " + one.met())
                .containsExactly("linearizable false", "durability true");
    }

    @Test
    void aRunWithoutAnAnswerDecidesNothing() throws Exception {
        Scenario.Variant variant =
                variant(DETHRONED.replace("10ms, timeout: n1", "0ms, crash: [leader, all]"));
        Sampling sampling = new Sampling(
                "s", variant.setup(), Simulation.run(variant.setup(), 1), Optional.of(List.of()));

        assertThat(sampling.sample(false).verdicts().values()).containsOnly(Verdict.Status.UNKNOWN);
        assertThat(sampling.sample(false).faultMissed()).isTrue();
        assertThat(sampling.compare(variant.expectations())).isEmpty();
    }

    @Test
    void durabilityIsUntestedWithoutAWrite() throws Exception {
        Scenario.Variant variant = variant(DETHRONED.replaceAll("write: \\{ x: . }", "read: x"));
        Sampling sampling = new Sampling(
                "s", variant.setup(), Simulation.run(variant.setup(), 1), Optional.of(List.of()));

        assertThat(sampling.seen().verdict("durability").tested()).isFalse();
        assertThat(sampling.sample(false).verdicts()).doesNotContainKey(Promise.DURABILITY);
    }

    @Test
    void readsProveALossThatTheLastLeaderDenies() throws Exception {
        Scenario.Variant variant = variant("""
        duration: 5s
        cluster: { protocol: raft, nodes: 1, disk: { sync: 1h } }
        clients: [{ name: c }]
        script: [{ at: 1s, client: c, write: { x: 1 } }, { at: 4s, client: c, read: x }]
        faults: [{ at: 2s, for: 100ms, power-cut: n1 }]
        """);

        assertThat(RealDurability.of(Simulation.run(variant.setup(), 1), Optional.of(List.of()))
                        .lostWrites())
                .isEqualTo(1);
    }

    @Test
    void aSteppedRunIsTheSimulatedOneAndShowsItsLinks() throws Exception {
        Setup setup = variant(DETHRONED).setup();
        SteppedRun stepped = new SteppedRun(setup, 1, TraceStore.inMemory(), new Observer() {});
        Message bytes = to -> to.word("bytes");

        stepped.advanceTo(SimTime.seconds(3));

        assertThat(stepped.transitNanos(new NodeId("n1"), new NodeId("n2"), bytes))
                .isEqualTo(SimTime.NEVER);
        assertThat(stepped.transitNanos(new NodeId("n2"), new NodeId("n3"), bytes))
                .isEqualTo(SimTime.millis(6));
        stepped.advanceTo(SimTime.seconds(60));
        assertThat(stepped.isOver()).isTrue();
        assertThat(stepped.finish().history().operations())
                .isEqualTo(Simulation.run(setup, 1).history().operations());
    }
}

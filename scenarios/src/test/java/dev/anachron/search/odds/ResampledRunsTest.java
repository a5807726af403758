package dev.anachron.search.odds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Simulation;
import dev.anachron.load.InvalidScenarioException;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.report.Judged.Finding;
import dev.anachron.report.blame.Odds;
import dev.anachron.report.harm.ViolationRanking;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A coin is tossed once, and everybody knows when. */
class ResampledRunsTest {
    /** One of two copies is written, the other is read; every second time the news is late. */
    private static final String LATE_COPY = """
            name: late-copy
            seed: 1
            duration: 2s
            cluster:
              protocol: quorum
              nodes: 2
              settings: { write-quorum: 1, read-quorum: 1, read-repair: none }
            network:
              latency: 1ms
              links:
                n1->n2: { mixture: [{ share: 50%, latency: 1ms }, { share: 50%, latency: 900ms }] }
            clients:
              - { name: c1, sees: n1 }
              - { name: c2, sees: n2 }
            script:
              - { at: 200ms, client: c1, write: { x: 1 } }
              - { at: 800ms, client: c2, read: x }
            """;

    private static Judged run(long seed) {
        try {
            Scenario scenario = ScenarioLoader.load(
                            new Source("late-copy.yaml", LATE_COPY),
                            new Overrides(List.of(), seed, List.of()))
                    .scenario();
            Scenario.Variant variant = scenario.variants().get(0);
            Simulated run = new Simulated(variant, Simulation.run(variant.setup(), seed));
            return Judgement.check(List.of(run)).get(0);
        } catch (InvalidScenarioException e) {
            throw new IllegalStateException(e.problems().toString(), e);
        }
    }

    @Test
    void aViolationIsDecidedWhenTheMessageThatComesTooLateIsSent() {
        Judged stale = LongStream.rangeClosed(1, 20)
                .mapToObj(ResampledRunsTest::run)
                .filter(judged -> ViolationRanking.mostTelling(judged).isPresent())
                .findFirst()
                .orElseThrow();
        Finding finding = ViolationRanking.mostTelling(stale).orElseThrow();
        Odds odds = ResampledRuns.of(stale, finding, 60);

        assertThat(odds.points().get(0).violated().value()).isBetween(0.3, 0.7);
        assertThat(odds.turns()).singleElement().satisfies(turn -> {
            assertThat(turn.after().violated().value()).isEqualTo(1);
            assertThat(turn.event()).startsWith("n1 →n2 Put ");
        });
    }
}

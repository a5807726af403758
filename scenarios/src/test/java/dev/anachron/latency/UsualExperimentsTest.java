package dev.anachron.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.anachron.Sample;
import dev.anachron.sweep.Spread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each experiment is one file and one command. {@link FormulasTest} derives the right values. The
 * charts stay in {@code target/experiments}.
 */
@Tag("long")
class UsualExperimentsTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            quorum-order      | latency.read.mean (ms)  | 2 | 8.33 7.83 7.60 | sweep: { seeds: 1..10, vary: { cluster.settings.stores: [3, 5, 7] } }
            visibility        | fresh-at.10ms (%)       | 1 | 81.1 97.5 90.9 | run: [r1w1, r2w1, r1w2]; sweep: { seeds: 1..2 }
            load-curve        | latency.read.mean (ms)  | 7 | 1.056 1.5 3.0 | sweep: { seeds: 1..5, vary: { clients.c.rate: [0.1/s, 0.5/s, 0.8/s, 1.2/s] } }
            open-load         | latency.read.p99 (ms)   | 7 | 1.0 11.3 | run: one-client; sweep: { seeds: 1..20, vary: { clients.c.arrivals: [closed, open] } }
            leader-bottleneck | throughput (/s)         | 3 | 3333 2000 1111 | run: base; measure: { from: 1200ms }; sweep: { seeds: 1..3, vary: { cluster.nodes: [3, 5, 9] } }
            five-regions      | latency.write.mean@jp (ms) | 1 | 286 432 166 461 312 | measure: { from: 12s }; sweep: { seeds: 1..2, also: [latency.write.mean@us, latency.write.mean@eu] }
            hedged-reads      | latency.read.p99 (ms)   | 3 | 41.0 6.02 | run: [base, hedged]; sweep: { seeds: 1..4 }
            up-and-down       | availability            | 3 | 0.992 0.896 0.512 | run: base; sweep: { seeds: 1..8, vary: { clients.c.consistency: [one, quorum, all] } }
            rumour            | staleness.max (ms)      | 12 | 227 575 885 | sweep: { seeds: 1..30, vary: { cluster.nodes: { from: 4, to: 64, points: 3, scale: log } } }
            ttl-grid          | stale-share (%)         | 8 | 9.6 35.0 74.5 | sweep: { seeds: 1..10, vary: { cluster.settings.ttl: [250ms, 1s, 4s] } }
            replica-lag       | stale-share (%)         | 8 | 4.9 22.1 63.2 | run: base; sweep: { seeds: 1..8, vary: { network.latency: [10ms, 50ms, 200ms] } }
            levels            | latency.read.p50 (ms)   | 1 | 1.02 81.06 | run: [eventual, strong]; sweep: { seeds: 1..3, vary: { cluster.settings.heartbeat: [50ms, 200ms] }, also: staleness.max }
            warm-up           | latency.write.p50 (ms)  | 1 | 4.66 4.66 | run: base; sweep: { seeds: 1..5, vary: { measure.from: [0s, 2s] }, also: latency.write.p99 }
            known-chance      | broke linearizable      | 6 | 0.607 0.368 | sweep: { seeds: 1..2000, vary: { script.2.at: [105ms, 110ms, 130ms] } }
            """)
    @Sample.OneRowIn(5)
    void givesItsRightValuesAndItsChart(
            String name, String column, int percent, String values, String lines)
            throws IOException {
        String yaml = Files.readString(Path.of(Experiment.FOLDER + name + ".yaml"))
                .replaceAll("(?m)^about:.*\\n", "");
        SweepRun sweep = SweepRun.of(
                Path.of("target/experiments", name),
                yaml + "about: " + column.replaceAll("broke | \\(.*", "") + "\n"
                        + lines.replace("; ", "\n"));
        assertThat(sweep.out().resolve("charts/curve.png")).as(sweep.said()).isNotEmptyFile();
        int seeds = sweep.summary().path("seeds").asInt();
        double[] runs = sweep.column(column);
        String[] right = values.split(" ");
        for (int cell = 0; cell < right.length; cell++) {
            assertThat(Arrays.stream(runs, cell * seeds, (cell + 1) * seeds)
                            .average()
                            .orElseThrow())
                    .isCloseTo(Double.parseDouble(right[cell]), withinPercentage(percent));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5, 10})
    @Sample.OneRowIn(3)
    void theIntervalOfEquivalentVariantsCoversZeroIn95Of100Groups(int seeds) throws Exception {
        Experiment base = Experiment.of("paired-interval", "base");
        Experiment twin = Experiment.of("paired-interval", "twin");
        int covered = 0;
        for (int group = 0; group < 1000; group++) {
            Spread difference = new Spread();
            for (int seed = group * seeds + 1; seed <= (group + 1) * seeds; seed++) {
                difference.add(twin.run(seed).of("latency.read.mean")
                        - base.run(seed).of("latency.read.mean"));
            }
            covered += Math.abs(difference.mean()) <= difference.moments().half() ? 1 : 0;
        }

        assertThat(covered).isBetween(930, 970);
    }
}

package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.picture.figure.Figure;
import dev.anachron.picture.view.chart.latency.LatencyChart;
import dev.anachron.report.content.Report;
import dev.anachron.scenario.Scenario;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Titles are about the subject of the scenario, and faults are labelled in words. */
class ChartTitlesTest {
    static Report report(Source source) throws Exception {
        Scenario scenario = ScenarioLoader.load(source, Overrides.NONE).scenario();
        return Runs.compose(
                scenario,
                Judgement.check(Runs.simulate(scenario, Simulation::run, Progress.NONE)),
                new Runs.Maker("0", "run"));
    }

    private static Report report(String name) throws Exception {
        try (InputStream in = ChartTitlesTest.class.getResourceAsStream("/charts/" + name)) {
            return report(new Source(
                    name,
                    new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)));
        }
    }

    private static Source raft(String duration, String fault) {
        return new Source("raft.yaml", """
                name: raft
                question: What happens?
                duration: %s
                cluster: { protocol: raft, nodes: 3 }
                clients: [{ name: c1, workload: register, rate: 30/s }]
                faults: [%s]
                """.formatted(duration, fault));
    }

    private static Figure latency(Report report) {
        return new LatencyChart().draw(report.variants().get(0));
    }

    @Test
    void aLatencyThatIsTheFindingIsTheTitle() throws Exception {
        Report report = report("slow-tail.yaml");

        assertThat(latency(report).title()).matches("The p99 write latency was .* ms.");
        assertThat(latency(report).bands())
                .extracting(Figure.Band::label)
                .containsExactly("Messages to n3 delayed by 80 ms");
    }

    @Test
    void anotherFindingLeavesTheNameOfTheChart() throws Exception {
        Figure figure = latency(report("two-of-five.yaml"));

        assertThat(figure.title()).isEqualTo("Read latency over time");
        assertThat(figure.subtitle()).containsPattern("^Raft · 5 nodes.*\n26 of 154 unanswered$");
        assertThat(figure.caption("Marks.")).endsWith("Marks.").doesNotContain("never sent");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            bandwidth: { from: n1, rate: 1MB/s }       | messages from n1 limited to 1MB/s
            byzantine: { on: n1, to: n2, forge: 10% }  | forged messages from n1 to n2
            clock: { on: [n1, n2], jump: -500ms }      | clocks of n1 and n2 set back by 500 ms
            corrupt: { share: 5% }                     | 5% of the messages damaged
            delay: { to: n3, by: 500us }               | messages to n3 delayed by 0.5 ms
            delay: { by: { lognormal: { median: 2ms, p99: 9ms } } } | messages delayed by typically 2 ms
            disk: { on: n1, stall: true }              | disk of n1 not answering
            hold: { from: n1, to: n2, at-most: 1 }     | messages from n1 to n2 held back (at most 1)
            loss: { share: 30%, connections: true }    | messages lost on 30% of the connections
            partition: [[n1], others]                  | partition of n1 from n2 and n3
            partition: { from: n1, to: n2 }            | network cut one way from n1 to n2
            partition: halves                          | partition of n1 from n2 and n3
            reorder: { share: 10% }                    | 10% of the messages reordered by up to 20 ms
            rolling-restart: { on: all }               | rolling restart of n1, n2 and n3
            slow: { on: n2, times: 4 }                 | slowdown of n2 by a factor of 4
            """)
    void aFaultIsLabelledInWords(String fault, String label) throws Exception {
        Scenario scenario = ScenarioLoader.load(
                        raft("2s", "{ at: 1s, " + fault + " }"), Overrides.NONE)
                .scenario();

        assertThat(Simulation.run(scenario.variants().get(0).setup(), 1)
                        .faults()
                        .get(0)
                        .label())
                .isEqualTo(label);
    }
}

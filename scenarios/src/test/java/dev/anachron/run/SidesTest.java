package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.load.Source;
import dev.anachron.report.Judged;
import dev.anachron.report.Sides;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A partition has sides only where it leaves no link between them. */
@Tag("slow")
class SidesTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = ';', nullValues = "-", textBlock = """
            partition: [[n1, a], [n2, n3, b]]                              ; n1: a | n2 n3: b
            partition: [[n1, a], [n2, n3], [b]]                            ; n1: a | : b
            partition: { from: [n1, a], to: [n2, n3, b] }                  ; -
            partition: { links: [n1-n2, a-n2] }                      ; -
            crash: n1                                                      ; -
            """)
    void aSideIsWhatTheCutLeavesTogether(String fault, String sides) throws Exception {
        String yaml = """
                name: split
                question: Who is served?
                seed: 1
                duration: 3s
                cluster: { protocol: quorum, nodes: 3 }
                clients:
                  - { name: a, workload: register, rate: 10/s }
                  - { name: b, workload: register, rate: 10/s }
                faults:
                  - { at: 1s, for: 1s, %s }
                """.formatted(fault);
        var scenario = ScenarioLoader.load(new Source("split.yaml", yaml), Overrides.NONE)
                .scenario();
        Judged judged = Judgement.check(Runs.simulate(
                        scenario, (setup, seed) -> Simulation.of(setup, seed).run(), Progress.NONE))
                .get(0);
        assertThat(Sides.of(judged).map(SidesTest::text).orElse(null)).isEqualTo(sides);
    }

    private static String text(Sides cut) {
        return cut.sides().stream()
                .map(side ->
                        String.join(" ", side.nodes()) + ": " + String.join(" ", side.clients()))
                .collect(Collectors.joining(" | "));
    }
}

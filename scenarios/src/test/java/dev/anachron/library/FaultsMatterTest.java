package dev.anachron.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.engine.Simulation;
import dev.anachron.load.Overrides;
import dev.anachron.load.ScenarioLoader;
import dev.anachron.report.Judged;
import dev.anachron.run.Judgement;
import dev.anachron.run.Simulated;
import dev.anachron.scenario.Scenario;
import dev.anachron.scenario.Scenario.Variant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A newcomer takes a fault for the cause. So without it, the variant must not do what it is there
 * to show.
 */
class FaultsMatterTest {
    @ParameterizedTest(name = "{0}, {1}: fault {2}")
    @CsvSource(delimiter = '|', textBlock = """
            read-your-writes   | any-replica       | 2
            consistency-levels | eventual          | 1
            cap-partition      | strong            | 2
            shopping-cart      | dotted            | 1
            shopping-cart      | last-write-wins   | 1
            async-failover     | async             | 1
            async-failover     | async             | 2
            dethroned-leader   | local             | 1
            gc-pause-lock      | no-fencing        | 1
            quorum-settings    | strong            | 1
            metadata-storm     | impatient         | 1
            github-2018        | told-afterwards   | 1
            ephemeral-election | recipe            | 1
            paxos-t1-t7        | propose-own-value | 2
            """)
    void withoutTheFaultAnExpectationIsNotMet(String name, String variant, int fault)
            throws Exception {
        Overrides without =
                new Overrides(List.of("faults." + fault + "=none"), null, List.of(variant));
        Scenario scenario =
                ScenarioLoader.load(new Library().find(name), without).scenario();
        Variant one = scenario.variants().get(0);
        Judged judged = Judgement.check(
                        List.of(new Simulated(one, Simulation.run(one.setup(), scenario.seed()))))
                .get(0);
        assertThat(judged.met())
                .as(judged.expectations().stream()
                        .map(met -> met.expectation().text() + " (" + met.measured() + ")")
                        .toList()
                        .toString())
                .isFalse();
    }
}

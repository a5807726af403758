package dev.anachron.generated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.generated.Findings.Count;
import dev.anachron.protocol.Protocols;
import dev.anachron.scenario.Setup;
import dev.anachron.spi.Protocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AfterProperty;

/**
 * A fixed thousand scenarios, in which no judge may find a defect. {@link LongSearchTest} tries
 * more.
 */
@Tag("long")
class GeneratedScenariosTest {
    private static final Path SHRUNK = Path.of("target", "generated", "failure.yaml");

    private final Tally tally = new Tally();

    private boolean failed;

    @Provide
    Arbitrary<Document> scenarios() {
        return ScenarioGenerator.scenarios();
    }

    @Property(tries = 1000, seed = "46", afterFailure = AfterFailureMode.PREVIOUS_SEED)
    void noJudgeFindsADefect(@ForAll("scenarios") Document scenario) throws IOException {
        Findings findings = Judges.of(scenario);
        tally.add(findings);
        if (!findings.defects().isEmpty()) {
            failed = true;
            // jqwik goes on with smaller scenarios, so the last one that is written is the
            // smallest.
            Files.createDirectories(SHRUNK.getParent());
            Files.writeString(SHRUNK, scenario.yaml());
        }
        assertThat(findings.defects())
                .as("defects; the scenario is in %s", SHRUNK)
                .isEmpty();
    }

    @AfterProperty
    void noJudgeWasIdle() {
        if (failed) {
            return;
        }
        for (Protocol protocol : Protocols.ALL) {
            if (!protocol.promises().isEmpty()) {
                judgeMoreUntilTested(protocol.name());
                assertThat(tally.of(protocol.name(), Count.PROMISE_TESTED))
                        .as("tests of the promises of %s", protocol.name())
                        .isPositive();
            }
        }
        assertThat(tally.all(Count.RAN)).isGreaterThan(900);
        assertThat(tally.all(Count.DAMAGE)).isGreaterThan(250);
        for (Count count : Count.values()) {
            assertThat(tally.all(count)).as("%s", count).isPositive();
        }
    }

    /**
     * Some promises apply so rarely that a thousand scenarios can miss them. With default settings
     * they apply more often.
     */
    private void judgeMoreUntilTested(String protocol) {
        for (int number = 1;
                number <= 5000 && tally.of(protocol, Count.PROMISE_TESTED) == 0;
                number++) {
            Document scenario = ScenarioGenerator.numbered(number);
            Setup setup = scenario.setup();
            if (setup != null && setup.cluster().protocol().name().equals(protocol)) {
                for (Document one : List.of(
                        scenario,
                        scenario.with(
                                "cluster",
                                new TreeMap<>(Map.of("protocol", protocol, "nodes", 5))))) {
                    Findings findings = Judges.of(one);
                    assertThat(findings.defects())
                            .as("defects of %s", one.yaml())
                            .isEmpty();
                    tally.add(findings);
                }
            }
        }
    }
}

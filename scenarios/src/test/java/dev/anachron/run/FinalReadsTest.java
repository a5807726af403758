package dev.anachron.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.SimTime;
import dev.anachron.engine.Simulation;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.InvalidScenarioException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Load, heal, wait, read everywhere. */
class FinalReadsTest {
    private static final String SCENARIO = """
            name: everywhere
            question: Is everything there in the end?
            duration: 6s
            cluster: { protocol: quorum, nodes: 3 }
            clients:
              - { name: c, count: 1n, sees: round-robin, workload: register, rate: 20/s, from: 500ms, until: 1500ms }
            faults:
              - { at: 1s, crash: n1 }
            final-reads: { heal: 2s, wait: 3s }
            """;

    private static History history(String yaml) throws InvalidScenarioException {
        return Simulation.run(
                        EditableScenario.of(yaml)
                                .load()
                                .scenario()
                                .variants()
                                .get(0)
                                .setup(),
                        1)
                .history();
    }

    @Test
    void clientsKeepTheirTimesAndEachNodeIsReadAfterTheFaults() throws InvalidScenarioException {
        History history = history(SCENARIO);
        assertThat(history.operations().stream().filter(one -> !history.isFinal(one)))
                .hasSizeGreaterThan(20)
                .extracting(Operation::invokedNanos)
                .allMatch(at -> at >= 500 * SimTime.MILLI && at < 1500 * SimTime.MILLI);
        assertThat(history.operations().stream().filter(history::isFinal))
                .extracting(one -> one.client() + " " + one.servedBy() + " "
                        + one.invokedNanos() / SimTime.SECOND)
                .containsExactly("c1 n1 5", "c2 n2 5", "c3 n3 5");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "wait: 3s      | wait: 4s     | leaves time for their answers",
                "until: 1500ms | until: 400ms | ends before it begins",
                "at: 1s        | at: 3s       | heal",
                "register      | kafka        | expected protocol: program"
            })
    void whatCannotWorkIsRefused(String right, String wrong, String message) {
        assertThatThrownBy(() -> history(SCENARIO.replace(right, wrong)))
                .hasMessageContaining(message);
    }
}

package dev.anachron.protocol.pbft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.Latency;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.history.Operation;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What one request costs when nobody lies: Castro and Liskov, 1999, figure 1. */
class PbftCostTest {
    private static final long DELAY_NANOS = SimTime.millis(10);

    /**
     * From the request to the answers of all replicas; the client believes it after five delays.
     */
    @ParameterizedTest(name = "{0} replicas: {1} messages")
    @CsvSource({
        "4, 29, Commit=12 Done=4 PrePrepare=3 Prepare=9 Request=1",
        "7, 92, Commit=42 Done=7 PrePrepare=6 Prepare=36 Request=1",
        "10, 191, Commit=90 Done=10 PrePrepare=9 Prepare=81 Request=1",
    })
    void ofOneRequest(int replicas, int messages, String types) {
        Run run = Simulation.run(
                Replicas.of(replicas)
                        .latency(Latency.constant(DELAY_NANOS))
                        .diskWrite(Latency.constant(0))
                        .handler(0)
                        .seconds(1)
                        .scriptedClient("c1")
                        .step(100, "c1", new Command.Write("x", 1))
                        .build(),
                1);
        Map<String, Integer> sent = new TreeMap<>();
        run.trace()
                .of(Sent.class)
                .forEach(event -> sent.merge(event.message().type(), 1, Integer::sum));
        Operation write = run.history().operations().get(0);

        assertThat(sent).hasToString("{" + types.replace(" ", ", ") + "}");
        assertThat(sent.values().stream().mapToInt(Integer::intValue).sum()).isEqualTo(messages);
        assertThat(write.latencyNanos()).isEqualTo(5 * DELAY_NANOS);
    }
}

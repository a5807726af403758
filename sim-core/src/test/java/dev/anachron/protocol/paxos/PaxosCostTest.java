package dev.anachron.protocol.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.Latency;
import dev.anachron.base.SimTime;
import dev.anachron.engine.Run;
import dev.anachron.engine.Simulation;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.trace.TraceEvent.Delivered;
import dev.anachron.trace.TraceEvent.Noted;
import dev.anachron.trace.TraceEvent.Sent;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What one decision costs, in messages and in delays, when nothing goes wrong and disks take no
 * time.
 */
class PaxosCostTest {
    private static final long DELAY_NANOS = SimTime.millis(10);

    /** Where all propose nobody asks others in between what is chosen; a leader has to be heard. */
    private static Run oneWrite(int nodes, String proposers) {
        long heartbeatNanos = proposers.equals("all") ? SimTime.seconds(5) : SimTime.millis(50);
        return Simulation.run(
                Synods.of(nodes, "proposers", proposers, "heartbeat", heartbeatNanos)
                        .latency(Latency.constant(DELAY_NANOS))
                        .diskWrite(Latency.constant(0))
                        .handler(0)
                        .seconds(2)
                        .scriptedClient("c1")
                        .step(1_000, "c1", new Command.Write("x", 1))
                        .build(),
                1);
    }

    /** From the moment at which a proposer has the command; the election was long before. */
    @ParameterizedTest(name = "{0} nodes, {1} proposing: {2}, {3} delays")
    @CsvSource({
        "3, one, Accept=2 Accepted=2, 2",
        "4, one, Accept=3 Accepted=3, 2",
        "5, one, Accept=4 Accepted=4, 2",
        "7, one, Accept=6 Accepted=6, 2",
        "3, all, Accept=2 Accepted=2 Chosen=2 Prepare=2 Promise=2, 4",
        "4, all, Accept=3 Accepted=3 Chosen=3 Prepare=3 Promise=3, 4",
        "5, all, Accept=4 Accepted=4 Chosen=4 Prepare=4 Promise=4, 4",
        "7, all, Accept=6 Accepted=6 Chosen=6 Prepare=6 Promise=6, 4",
    })
    void ofOneDecision(int nodes, String proposers, String messages, long delays) {
        Run run = oneWrite(nodes, proposers);
        long beganNanos = run.trace()
                .of(Delivered.class)
                .filter(delivered -> delivered.message() instanceof Request)
                .mapToLong(Delivered::atNanos)
                .max()
                .orElseThrow();
        Map<String, Integer> sent = new TreeMap<>();
        run.trace()
                .of(Sent.class)
                .filter(event -> event.atNanos() >= beganNanos)
                .map(event -> event.message().type())
                .filter(type -> !type.matches("Heartbeat|Ask|Done"))
                .forEach(type -> sent.merge(type, 1, Integer::sum));
        long chosenNanos = run.trace()
                .of(Noted.class)
                .filter(noted -> noted.fact() instanceof Fact.Chosen)
                .mapToLong(Noted::atNanos)
                .min()
                .orElseThrow();

        assertThat(sent).hasToString("{" + messages.replace(" ", ", ") + "}");
        assertThat(chosenNanos - beganNanos).isEqualTo(delays * DELAY_NANOS);
    }
}

package dev.anachron.check.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.base.SimTime;
import dev.anachron.base.Version;
import dev.anachron.base.ZnodeRequest;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.history.History;
import dev.anachron.spi.ConsistencyLevel;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Request;
import dev.anachron.spi.Requests;
import dev.anachron.trace.Trace;
import dev.anachron.trace.TraceEvent;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LateSignsTest {

    /**
     * The leader gets a client's message at 900 ms, and ends the client's second session at 1.2 s.
     */
    @ParameterizedTest(name = "a request of {0}: {1}")
    @CsvSource({"c1/1, VALID", "c1/2, INVALID"})
    void aLateRequestOfAnotherSessionIsNoSignOfLife(String session, Verdict.Status status) {
        NodeId leader = new NodeId("n1");
        NodeId client = new NodeId("c1");
        Request open = Requests.of(
                client,
                1,
                1,
                new ZnodeRequest(ZnodeRequest.Verb.OPEN, "", session),
                ConsistencyLevel.STRONG,
                Version.NONE);
        List<TraceEvent> events = List.of(
                new TraceEvent.Noted(0, leader, new Fact.Role("leader", 1)),
                new TraceEvent.Delivered(
                        SimTime.millis(900), SimTime.millis(900), 0, client, leader, open),
                new TraceEvent.Noted(
                        SimTime.millis(1_200),
                        leader,
                        new Fact.SessionEnds("c1/2", SimTime.millis(1_200), SimTime.SECOND)));
        Dossier run = new Dossier(new History(List.of()), new Trace(events, ""));
        assertThat(new SessionLifetime().check(run).status()).isEqualTo(status);
    }
}

package dev.anachron.spi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.spi.Protocol.Objection;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The defaults of a protocol. */
class ProtocolTest {
    private static final NodeId N1 = new NodeId("n1");
    private static final NodeId N2 = new NodeId("n2");
    private static final Deployment TWO =
            new Deployment(List.of(N1, N2), Regions.NONE, Settings.of(Map.of()));

    private static class Bare implements Protocol {
        @Override
        public String name() {
            return "bare";
        }

        @Override
        public Node create(NodeContext context) {
            throw new UnsupportedOperationException();
        }
    }

    /**
     * Commands with a condition need one order, which a protocol without a leader has to vouch for.
     */
    @Test
    void aProtocolServesWhatItsServiceAllows() {
        Protocol leaderless = new Bare() {
            @Override
            public Service service(Deployment deployment) {
                return Service.BY_ANY_NODE;
            }
        };
        assertThat(objections(new Bare(), new Demand.Conditions())).isEmpty();
        assertThat(objections(leaderless, new Demand.Conditions()))
                .containsExactly(
                        "they need one order of all commands, which the protocol 'bare' has not;"
                                + " expected for example protocol: raft");
    }

    private static List<String> objections(Protocol protocol, Demand demand) {
        return protocol.objections(TWO, demand).stream()
                .map(Objection::expected)
                .toList();
    }
}

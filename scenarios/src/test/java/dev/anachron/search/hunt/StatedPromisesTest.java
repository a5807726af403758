package dev.anachron.search.hunt;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.NodeId;
import dev.anachron.load.EditableScenario;
import dev.anachron.load.section.Catalogues;
import dev.anachron.spi.KeptPromises;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Protocol;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Protocols state their promises by keys, which no compiler checks. */
class StatedPromisesTest {
    @Test
    void aHuntRefusesAProtocolThatStatesAnUnknownPromise() {
        EditableScenario scenario =
                EditableScenario.of("""
                name: t
                duration: 1s
                cluster: { protocol: silent, nodes: 3 }
                clients: [{ name: c1, workload: register }]
                """, Catalogues.with(new Silent("linearisable")));

        assertThatThrownBy(() -> new Hunt(scenario, Scope.OPEN))
                .isInstanceOf(UnhuntableException.class)
                .hasMessageContainingAll(
                        "the protocol states 'linearisable', which is no promise", "linearizable");
    }

    /** A protocol whose nodes do nothing. */
    private record Silent(String promise) implements Protocol {
        @Override
        public String name() {
            return "silent";
        }

        @Override
        public List<KeptPromises> promises() {
            return List.of(KeptPromises.of(promise));
        }

        @Override
        public Node create(NodeContext context) {
            return new Node() {
                @Override
                public void start(Outbox out) {}

                @Override
                public void onMessage(NodeId from, Message message, Outbox out) {}
            };
        }
    }
}

package dev.anachron.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.NodeId;
import dev.anachron.check.Checkers;
import dev.anachron.check.Dossier;
import dev.anachron.check.Verdict;
import dev.anachron.spi.Fact;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.NodeState;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Protocol;
import dev.anachron.subject.Promise;
import dev.anachron.testing.Setups;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A protocol may call its leader as it likes: the fact says that it leads, or the node's state
 * does.
 */
class CoordinatorsTest {
    /** Every node takes the same role in epoch 1. */
    private record Usurpers(String role, boolean factLeads, boolean stateLeads)
            implements Protocol {
        @Override
        public String name() {
            return "usurpers";
        }

        @Override
        public Node create(NodeContext context) {
            return new Node() {
                @Override
                public void start(Outbox out) {
                    out.note(
                            factLeads
                                    ? new Fact.Role(role, "epoch", 1, true)
                                    : new Fact.Role(role, "epoch", 1));
                }

                @Override
                public void onMessage(NodeId from, Message message, Outbox out) {}

                @Override
                public NodeState state() {
                    return new NodeState(role, 1, stateLeads, List.of());
                }
            };
        }
    }

    @ParameterizedTest
    @CsvSource({
        "coordinator, true,  true,  invalid, true",
        "coordinator, true,  false, invalid, true",
        "coordinator, false, true,  invalid, true",
        "primary,     false, false, invalid, true",
        "worker,      false, false, valid,   false",
    })
    void twoThatLeadInOneEpochBreakElectionSafety(
            String role, boolean factLeads, boolean stateLeads, String status, boolean tested) {
        Run run = Simulation.run(
                Setups.of(new Usurpers(role, factLeads, stateLeads), 2).build(), 1);
        Verdict verdict = Checkers.GENERAL.stream()
                .filter(checker -> checker.promise() == Promise.ELECTION_SAFETY)
                .findFirst()
                .orElseThrow()
                .judge(new Dossier(run.history(), run.trace()));
        assertThat(verdict.status().text()).isEqualTo(status);
        assertThat(verdict.tested()).isEqualTo(tested);
    }
}

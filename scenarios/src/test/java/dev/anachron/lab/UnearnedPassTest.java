package dev.anachron.lab;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.anachron.base.Command;
import dev.anachron.base.Description;
import dev.anachron.base.NodeId;
import dev.anachron.spi.Message;
import dev.anachron.spi.Node;
import dev.anachron.spi.NodeContext;
import dev.anachron.spi.Outbox;
import dev.anachron.spi.Protocol;
import dev.anachron.spi.Timer;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnearnedPassTest {
    private record Spin() implements Timer {
        @Override
        public void describe(Description to) {
            to.word("Spin");
        }
    }

    /** Its nodes only set a timer again and again. */
    private record Idler(long delayNanos) implements Protocol, Node {
        @Override
        public String name() {
            return "idler";
        }

        @Override
        public Node create(NodeContext context) {
            return this;
        }

        @Override
        public boolean serves(Class<? extends Command> kind) {
            return true;
        }

        @Override
        public void start(Outbox out) {
            out.setTimer(new Spin(), delayNanos);
        }

        @Override
        public void onTimer(Timer timer, Outbox out) {
            start(out);
        }

        @Override
        public void onMessage(NodeId from, Message message, Outbox out) {}
    }

    @Test
    void aStormFailsATestOfAnotherPromise() {
        Trial trial = Anachron.cluster(new Idler(0), 1).change("duration", "700ms");

        trial.assertBreaks("no-storms");
        assertThatThrownBy(() -> trial.assertHolds("no-exceptions"))
                .hasMessageContainingAll(
                        "no-storms violated with seed 1", "mostly 'Spin'", "report.html");
    }

    @Test
    void aLogIsNotJudgedByThePromisesOfRegisters() {
        Trial trial = Anachron.cluster(new Idler(10_000_000), 1).clients(1, "kafka", "5/s");

        assertThatThrownBy(() -> trial.assertHolds("ordered-logs", "linearizable"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("'linearizable' does not apply to logs");
        assertThatThrownBy(() -> trial.assertBreaks("durability"))
                .hasMessageStartingWith("'durability' does not apply to logs");
    }

    @Test
    void aPromiseThatDoesNotApplyIsNotSaidToHold() {
        Trial trial = Anachron.cluster("raft", 3)
                .change("duration", "1s")
                .clients(2, "register", "20/s")
                .seeds(1, 2);

        for (String promise : List.of("serializable", "snapshot-isolation")) {
            assertThatThrownBy(() -> trial.assertBreaks(promise))
                    .hasMessage(promise + " does not apply to this cluster and its clients");
        }
        assertThatThrownBy(() -> trial.assertBreaks("no-storms"))
                .hasMessage("no-storms is not violated with any seed between 1 and 2");
    }

    @Test
    void aPromiseThatNoRunTestedIsNotSaidToHold() {
        Trial trial = Anachron.cluster("raft", 3).change("duration", "1s").seeds(1, 2);

        assertThatThrownBy(() -> trial.assertBreaks("linearizable"))
                .hasMessageStartingWith("linearizable was never put to the test");
    }

    @Test
    void aHuntThatTestedNothingFails() {
        assertThatThrownBy(() -> Anachron.cluster(new Idler(10_000_000), 1).assertSurvivesHunt(5))
                .hasMessageContaining("undecided: no run was a real test");
    }
}

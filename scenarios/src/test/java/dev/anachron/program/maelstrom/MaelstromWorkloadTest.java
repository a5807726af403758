package dev.anachron.program.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.Value;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class MaelstromWorkloadTest {
    @Test
    void aCounterWithoutAdditionsHoldsNothingYet() throws Exception {
        assertThat(sum("0")).isEqualTo(Value.NIL).hasToString(Value.nothing("0").toString());
        assertThat(sum("3")).isEqualTo(Value.of(3));
    }

    @Test
    void aCounterThatGrowsIsNeverAskedToShrink() {
        assertThat(Objects.requireNonNull(MaelstromWorkload.G_COUNTER.ask(
                                new Command.Add("likes", 2, false), new WireNames()))
                        .line())
                .isEqualTo("{\"type\":\"add\",\"delta\":2}");
        assertThat(MaelstromWorkload.G_COUNTER.ask(
                        new Command.Add("likes", -2, false), new WireNames()))
                .isNull();
    }

    private static Value sum(String value) throws RawObject.MalformedException {
        return MaelstromWorkload.G_COUNTER.read(
                RawObject.of("{\"type\":\"read_ok\",\"value\":" + value + "}"));
    }
}

package dev.anachron.report.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Action;
import dev.anachron.base.Action.Kind;
import dev.anachron.base.Statement;
import dev.anachron.base.Statement.Add;
import dev.anachron.base.Statement.OnlyIf;
import dev.anachron.base.Statement.Read;
import dev.anachron.base.Statement.ReadAll;
import dev.anachron.base.Statement.Wait;
import dev.anachron.base.Statement.Write;
import dev.anachron.base.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

class EffectsTest {
    private static final Statement IF = new OnlyIf(true, 2);

    @Test
    void aTransactionTellsWhatItReadAndWhereItStopped() {
        List<Statement> leave =
                List.of(new Read("a"), new Read("b"), IF, new Wait(5), new Write("a", 0));
        assertThat(Effects.of(leave, List.of(read("a", 1), read("b", 1), wrote("a", 0))))
                .isEqualTo(": it read a=1 b=1 and wrote a=0.");
        assertThat(Effects.of(leave, List.of(read("a", 0), read("b", 1))))
                .isEqualTo(": it read a=0 b=1 and stopped at \"only if sum >= 2\".");
    }

    @Test
    void aStepMayHaveSeveralEffects() {
        List<Statement> change = List.of(new Add("a", 1), new ReadAll("b"), IF, new Add("c", 1));
        List<Action> first = List.of(read("a", 1), wrote("a", 2), looked("b*", 1), found("b1", 0));
        assertThat(Effects.of(change, first))
                .isEqualTo(
                        ": it read a=1, wrote a=2, read b*=1 objects b1=0 and stopped at \"only if sum >= 2\".");
        List<Statement> last = List.of(new Read("a"), IF);
        assertThat(Effects.of(last, List.of(read("a", 1)))).isEqualTo(": it read a=1.");
    }

    @Test
    void aVerbIsSaidOnceInARow() {
        List<Statement> pay = List.of(new Read("a"), new Write("a", 4), new Write("b", 6));
        assertThat(Effects.of(pay, List.of(read("a", 5), wrote("a", 4), wrote("b", 6))))
                .isEqualTo(": it read a=5 and wrote a=4 b=6.");
    }

    @Test
    void whatWasOnlyWrittenIsKnown() {
        assertThat(Effects.of(List.of(new Write("a", 0)), List.of(wrote("a", 0))))
                .isEqualTo(".");
        assertThat(Effects.of(List.of(IF, new Write("a", 0)), List.of()))
                .isEqualTo(": it stopped at \"only if sum >= 2\".");
    }

    private static Action read(String key, long value) {
        return new Action(Kind.READ, key, Value.of(value), 1, "c1#1");
    }

    private static Action wrote(String key, long value) {
        return new Action(Kind.WRITE, key, Value.of(value), 1, "c1#1");
    }

    private static Action looked(String key, long count) {
        return new Action(Kind.LOOKED, key, Value.of(count), 0, "");
    }

    private static Action found(String key, long value) {
        return new Action(Kind.FOUND, key, Value.of(value), 1, "c1#1");
    }
}

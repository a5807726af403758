package dev.anachron.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CommandWordsTest {
    private static final Command ADD = new Command.Add("likes", 1);

    @Test
    void anAdditionReadsAsOneButKeepsItsTextInTheTrace() {
        assertThat(CommandWords.of(ADD)).isEqualTo("add 1 to likes");
        assertThat(CommandWords.owned(ADD)).isEqualTo("addition of 1 to likes");
        assertThat(CommandWords.named(ADD)).isEqualTo("the addition of 1 to likes");
        assertThat(CommandWords.brief(ADD)).isEqualTo("likes +1");
        assertThat(CommandWords.brief(new Command.Add("likes", -3))).isEqualTo("likes -3");
        assertThat(ADD.text()).isEqualTo("add likes=1");
    }

    @Test
    void soDoesOneWithinAnEntryOrATransaction() {
        Described entry = to -> to.serial(5).value(ADD);
        assertThat(CommandWords.brief(entry)).isEqualTo("#5 likes +1");
        assertThat(CommandWords.of(new Command.Transaction(
                        List.of(new Statement.Write("a", 1), new Statement.Add("b", 5)))))
                .isEqualTo("transaction [write a=1, add 5 to b]");
    }

    @Test
    void otherCommandsKeepTheirText() {
        assertThat(CommandWords.named(new Command.Write("add", 1))).isEqualTo("write add=1");
        Described member = to -> to.word("add").value("n4").assign("x", 1);
        assertThat(CommandWords.of(member)).isEqualTo("add n4 x=1");
    }
}

package dev.anachron.player;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.anachron.base.Command;
import dev.anachron.base.Described;
import dev.anachron.base.NodeId;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class EntryLabelTest {
    private static final NodeId CLIENT = new NodeId("c1");

    static Stream<Arguments> entries() {
        return Stream.of(
                entry(to -> to.word("no-op"), "", "no-op"),
                entry(to -> to.operation(CLIENT, 5).value(new Command.Write("x", 1)), "", "x=1"),
                entry(to -> to.operation(CLIENT, 5).value(new Command.Add("x", 2)), "", "x +2"),
                entry(to -> to.operation(CLIENT, 5).value(new Command.Add("x", -2)), "", "x -2"),
                entry(
                        to -> to.value("8:1").operation(CLIENT, 5).value(new Command.Read("x")),
                        "8:1",
                        "read x"),
                // A key that looks like the number of a request is none.
                entry(to -> to.value("a#1").word("expires"), "", "a#1 expires"));
    }

    private static Arguments entry(Described content, String id, String brief) {
        return arguments(new EntryLabel(content), id, brief);
    }

    @ParameterizedTest
    @MethodSource("entries")
    void aCellShowsTheCommandWithoutItsNumbers(EntryLabel label, String id, String brief) {
        assertThat(label.id()).isEqualTo(id);
        assertThat(label.brief()).isEqualTo(brief);
    }
}

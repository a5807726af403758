package dev.anachron.check.order.dependency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.Dossier;
import dev.anachron.history.History;
import dev.anachron.history.History.Circumstances;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whether a store's versions explain what its clients were told. */
class ReplayTest {
    private final List<Operation> operations = new ArrayList<>();

    @Test
    void sumsInTheOrderOfVersionsAreExplained() {
        add(2, 2, 1);
        add(3, 5, 2);
        read(5, 2);
        read(2, 1);
        assertThat(explains()).isTrue();
        assertThat(givesSums(true)).isTrue();
        assertThat(givesSums(false)).isTrue();
    }

    @Test
    void twoAdditionsToOneSumAreNot() {
        add(2, 2, 1);
        add(3, 3, 2);
        assertThat(explains()).isFalse();
        assertThat(givesSums(true)).isFalse();
    }

    @Test
    void aReadOfAnotherSumIsNot() {
        add(2, 2, 1);
        add(3, 5, 2);
        read(4, 2);
        assertThat(explains()).isFalse();
    }

    @Test
    void aLogHasOneEntryAtEachPosition() {
        add(2, 2, 1, 2);
        add(3, 5, 1, 3);
        assertThat(givesSums(true)).isTrue();
        assertThat(givesSums(false)).isFalse();
    }

    @Test
    void aVersionThatNoChangeMadeIsUnknown() {
        add(2, 2, 1);
        read(2, 7);
        assertThat(explains()).isTrue();
        assertThat(givesSums(true)).isFalse();
    }

    @Test
    void noValueNeedsNoVersion() {
        add(2, 2, 3);
        read(0, 0);
        assertThat(givesSums(true)).isTrue();
    }

    @Test
    void aRefusedChangeLeavesTheValue() {
        does(new Command.Insert("x", Value.of(1)), Value.of(true), version(1, 1));
        does(new Command.Insert("x", Value.of(2)), Value.of(false), version(2, 1));
        does(new Command.Read("x"), Value.Items.of(List.of(Value.of(1))), version(2, 1));
        assertThat(explains()).isTrue();
        does(
                new Command.Read("x"),
                Value.Items.of(List.of(Value.of(1), Value.of(2))),
                version(2, 1));
        assertThat(explains()).isFalse();
    }

    @Test
    void registersTellWhatTheyReturnThemselves() {
        does(new Command.Write("x", 1), Value.NIL, version(1, 1));
        does(new Command.Read("x"), Value.of(3), version(1, 1));
        assertThat(explains()).isTrue();
        assertThat(givesSums(true)).isTrue();
    }

    @Test
    void severalValuesAtOnceHaveNoOrder() {
        does(new Command.Write("x", 1), Value.NIL, version(1, 1));
        does(
                new Command.Read("x"),
                new Value.Siblings(List.of(Value.of(1), Value.of(2))),
                version(1, 1));
        assertThat(explains()).isFalse();
    }

    @Test
    void aStoreWithALeaderIsNotReplayed() {
        add(2, 2, 1);
        add(3, 3, 2);
        assertThat(Replay.explains(Dossier.of(history(false)))).isTrue();
    }

    private boolean explains() {
        return Replay.explains(Dossier.of(history(true)));
    }

    private boolean givesSums(boolean leaderless) {
        return Replay.givesSums(Dossier.of(history(leaderless)));
    }

    private History history(boolean leaderless) {
        return new History(operations, new Circumstances(leaderless, 0));
    }

    private void add(long delta, long sum, long position) {
        add(delta, sum, position, 1);
    }

    private void add(long delta, long sum, long position, long epoch) {
        does(new Command.Add("x", delta, true), Value.of(sum), version(position, epoch));
    }

    private void read(long sum, long position) {
        does(
                new Command.Read("x"),
                sum == 0 ? Value.NIL : Value.of(sum),
                position == 0 ? Version.NONE : version(position, 1));
    }

    private static Version version(long position, long epoch) {
        return new Version(epoch, position);
    }

    private void does(Command command, Value value, Version version) {
        int id = operations.size();
        operations.add(new Operation(
                id,
                new NodeId("c"),
                0,
                command,
                10L * id,
                10L * id + 5,
                Outcome.OK,
                value,
                version,
                version,
                null));
    }
}

package dev.anachron.check.order.ambiguous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.SearchResult;
import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.ambiguous.search.SerializationSearch;
import dev.anachron.check.order.ambiguous.search.WorkBudget;
import dev.anachron.check.order.ambiguous.shortcut.UniqueItems;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import dev.anachron.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Searches pay for large values, and stop when they have used up their work. */
class WorkBudgetTest {
    private final List<Operation> operations = new ArrayList<>();

    @Test
    void longTextsEndASearchBeforeItsStepsDo() {
        for (int i = 0; i < 40; i++) {
            add(
                    i % 4,
                    new Command.Append("x", new Value.Text(("word" + i % 7).repeat(200))),
                    Value.NIL);
        }
        add(4, new Command.Read("x"), new Value.Text("other"));
        SerializationSearch search =
                new SerializationSearch(all(), false, new WorkBudget(1_000_000));

        assertThat(search.run(5_000)).isEqualTo(SearchResult.OPEN);
        assertThat(search.steps()).isLessThan(1_000);
    }

    @Test
    void onePassOverLongTextsIsCheap() {
        String word = "word".repeat(200);
        for (int i = 0; i < 100; i++) {
            add(i % 4, new Command.Append("x", new Value.Text(word)), Value.NIL);
        }
        add(4, new Command.Read("x"), new Value.Text(word.repeat(100)));

        assertThat(new SerializationSearch(all(), false, new WorkBudget(10_000)).run(5_000))
                .isEqualTo(SearchResult.FITS);
    }

    @Test
    void aChangeOfALargeSetCopiesOnlyBits() {
        for (int i = 0; i < 2_000; i++) {
            add(i % 4, new Command.Insert("x", Value.of(i)), Value.NIL);
        }
        add(4, new Command.Read("x"), items(2_001));
        WorkBudget work = new WorkBudget(Long.MAX_VALUE);

        assertThat(new SerializationSearch(all(), false, work).run(20_000))
                .isEqualTo(SearchResult.OPEN);
        assertThat(work.spent()).isLessThan(50 * 20_000);
    }

    @Test
    void longCartsAreDecidedWithoutASearch() {
        cart();
        UniqueItems fitting = carts(UniqueItems.WORK);
        assertThat(fitting.refuted()).isNull();
        assertThat(fitting.fits()).isTrue();

        add(0, new Command.Read("x"), items(1));
        assertThat(Objects.requireNonNull(carts(UniqueItems.WORK).refuted()).reason())
                .isEqualTo("c0 read x → { 0 }: no order of the changes gives that.");
    }

    @Test
    void aCartThatWasNotJudgedToItsEndDoesNotFit() {
        cart();
        add(0, new Command.Read("x"), items(1));
        UniqueItems carts = carts(500_000);

        assertThat(carts.refuted()).isNull();
        assertThat(carts.fits()).isFalse();
    }

    /** Each client inserts an item, reads it and removes it, in 4,500 operations. */
    private void cart() {
        for (int i = 0; i < 1_500; i++) {
            add(i % 4, new Command.Insert("x", Value.of(i)), Value.NIL);
            add(i % 4, new Command.Read("x"), Value.Items.of(List.of(Value.of(i))));
            add(i % 4, new Command.Remove("x", Value.of(i)), Value.NIL);
        }
    }

    private UniqueItems carts(long work) {
        return Objects.requireNonNull(UniqueItems.of(all(), new WorkBudget(work)));
    }

    private static Value items(int count) {
        return Value.Items.of(
                LongStream.range(0, count).<Value>mapToObj(Value::of).toList());
    }

    private Serialization all() {
        return Serialization.ofAll(Dependencies.whole(new History(operations))).get(0);
    }

    private void add(int client, Command command, Value value) {
        int id = operations.size();
        operations.add(new Operation(
                id,
                new NodeId("c" + client),
                client,
                command,
                10L * id,
                10L * id + 5,
                Outcome.OK,
                value,
                Version.NONE,
                Version.NONE,
                null));
    }
}

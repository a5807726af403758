package dev.anachron.check.order.ambiguous.shortcut;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.base.Command;
import dev.anachron.base.NodeId;
import dev.anachron.base.RandomStream;
import dev.anachron.base.Value;
import dev.anachron.base.Version;
import dev.anachron.check.SearchResult;
import dev.anachron.check.Verdict;
import dev.anachron.check.order.ambiguous.search.Serialization;
import dev.anachron.check.order.ambiguous.search.SerializationSearch;
import dev.anachron.check.order.ambiguous.search.WorkBudget;
import dev.anachron.check.order.dependency.Dependencies;
import dev.anachron.history.History;
import dev.anachron.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is concluded about small shopping carts, against a search that tries every order. */
@Tag("long")
class UniqueItemsTest {
    private static final int HISTORIES = 3_000;
    private static final List<Function<Dependencies, List<Serialization>>> MODELS = List.of(
            Serialization::ofAll,
            Serialization::ofViews,
            Serialization::ofPrefix,
            Serialization::ofWrites,
            Serialization::ofReads,
            Serialization::ofOwnChanges);

    @Test
    void conclusionsAreThoseOfAFullSearch() {
        RandomStream random = RandomStream.root(5);
        NavigableMap<String, Integer> concluded = new TreeMap<>();
        for (int i = 0; i < HISTORIES; i++) {
            List<Operation> operations = drawn(random);
            for (int model = 0; model < MODELS.size(); model++) {
                List<Serialization> rows = MODELS.get(model).apply(built(operations));
                for (int row = 0; row < rows.size(); row++) {
                    concluded.merge(conclusion(rows.get(row), operations, model), 1, Integer::sum);
                }
            }
        }
        // Fewer conclusions would still be right, but worth less.
        assertThat(concluded).isEqualTo(Map.of("refuted", 1_939, "fits", 36_344, "open", 57));
    }

    private static String conclusion(Serialization row, List<Operation> operations, int model) {
        UniqueItems carts = UniqueItems.of(row, new WorkBudget(UniqueItems.WORK));
        assertThat(carts).isNotNull();
        SearchResult truth =
                new SerializationSearch(row, false, new WorkBudget(Long.MAX_VALUE)).run(100_000);
        Verdict refuted = carts.refuted();
        if (refuted != null) {
            assertThat(truth).as(operations::toString).isEqualTo(SearchResult.NONE);
            assertThat(possible(named(operations, refuted), model))
                    .as(() -> "the evidence alone: " + refuted + " of " + operations)
                    .isFalse();
            return "refuted";
        }
        if (carts.fits()) {
            assertThat(truth).as(operations::toString).isEqualTo(SearchResult.FITS);
            return "fits";
        }
        return "open";
    }

    @Test
    void reasonsNameTheReads() {
        List<Operation> operations = new ArrayList<>();
        Value one = Value.of(1);
        add(operations, 1, new Command.Insert("x", one), Value.NIL);
        add(operations, 1, new Command.Insert("x", Value.of(2)), Value.NIL);
        add(operations, 1, new Command.Remove("x", one), Value.NIL);
        add(operations, 1, new Command.Insert("x", Value.of(3)), Value.NIL);
        add(operations, 1, new Command.Read("x"), Value.Items.of(List.of(one, Value.of(3))));
        Verdict refuted = Objects.requireNonNull(Objects.requireNonNull(UniqueItems.of(
                        Serialization.ofAll(built(operations)).get(0),
                        new WorkBudget(UniqueItems.WORK)))
                .refuted());
        assertThat(refuted.reason())
                .isEqualTo("c1 read x → { 1 3 }: no order of the changes gives that.");
        assertThat(refuted.evidence().stream().map(e -> e.operation())).containsExactly(0, 2, 3, 4);
    }

    private static boolean possible(List<Operation> operations, int model) {
        return MODELS.get(model).apply(built(operations)).stream()
                .allMatch(row -> new SerializationSearch(row, false, new WorkBudget(Long.MAX_VALUE))
                                .run(100_000)
                        == SearchResult.FITS);
    }

    private static List<Operation> named(List<Operation> operations, Verdict verdict) {
        List<Operation> named = new ArrayList<>();
        for (Operation o : operations) {
            if (verdict.evidence().stream().anyMatch(e -> e.operation() == o.id())) {
                add(named, o.process(), o.command(), o.value(), o.ok());
            }
        }
        return named;
    }

    /**
     * Operations one after the other; some reads lack an item, or still have one that was taken
     * out.
     */
    private static List<Operation> drawn(RandomStream random) {
        List<Operation> operations = new ArrayList<>();
        List<Value> there = new ArrayList<>();
        List<Value> gone = new ArrayList<>();
        int count = 4 + random.nextInt(5);
        for (int i = 0; i < count; i++) {
            int client = random.nextInt(3);
            if (random.chance(0.4)) {
                Value item = Value.of(i + 1L);
                boolean answered = random.chance(0.8);
                if (answered || random.chance(0.5)) {
                    there.add(item);
                }
                add(operations, client, new Command.Insert("x", item), Value.NIL, answered);
            } else if (random.chance(0.3) && !there.isEmpty()) {
                Value item = there.remove(random.nextInt(there.size()));
                gone.add(item);
                add(
                        operations,
                        client,
                        new Command.Remove("x", item),
                        Value.NIL,
                        random.chance(0.8));
            } else {
                List<Value> seen = new ArrayList<>(there);
                seen.removeIf(item -> random.chance(0.2));
                gone.stream().filter(item -> random.chance(0.2)).forEach(seen::add);
                add(operations, client, new Command.Read("x"), Value.Items.of(seen));
            }
        }
        return operations;
    }

    private static Dependencies built(List<Operation> operations) {
        return Dependencies.whole(new History(operations));
    }

    private static void add(List<Operation> operations, int client, Command command, Value value) {
        add(operations, client, command, value, true);
    }

    private static void add(
            List<Operation> operations,
            int client,
            Command command,
            Value value,
            boolean answered) {
        int id = operations.size();
        operations.add(new Operation(
                id,
                new NodeId("c" + client),
                client,
                command,
                10L * id,
                10L * id + 5,
                answered ? dev.anachron.history.Outcome.OK : dev.anachron.history.Outcome.INFO,
                value,
                Version.NONE,
                Version.NONE,
                null));
    }
}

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
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is concluded from the sums of small counters, against a search that tries every order. */
@Tag("long")
class GrowingCounterTest {
    private static final int HISTORIES = 2_000;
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
        SortedMap<String, Integer> concluded = new TreeMap<>();
        for (int i = 0; i < HISTORIES; i++) {
            Dependencies on = drawn(random);
            for (Function<Dependencies, List<Serialization>> model : MODELS) {
                for (Serialization row : model.apply(on)) {
                    concluded.merge(conclusion(row, model), 1, Integer::sum);
                }
            }
        }
        // Fewer conclusions would still be right, but worth less.
        assertThat(concluded).isEqualTo(Map.of("refuted", 1_425, "fits", 19_497, "open", 3_418));
    }

    private static String conclusion(
            Serialization row, Function<Dependencies, List<Serialization>> model) {
        GrowingCounter counter = GrowingCounter.of(row);
        assertThat(counter).isNotNull();
        SearchResult truth =
                new SerializationSearch(row, false, new WorkBudget(Long.MAX_VALUE)).run(100_000);
        String text = row.order().dependencies().history().operations().toString();
        Verdict refuted = counter.refuted();
        if (refuted != null) {
            assertThat(truth).as(text).isEqualTo(SearchResult.NONE);
            assertThat(possible(named(row, refuted), model))
                    .as(() -> "the evidence alone: " + refuted + " of " + text)
                    .isFalse();
            return "refuted";
        }
        if (counter.fits()) {
            assertThat(truth).as(text).isEqualTo(SearchResult.FITS);
            return "fits";
        }
        return "open";
    }

    private static boolean possible(
            List<Operation> operations, Function<Dependencies, List<Serialization>> model) {
        return model.apply(built(operations)).stream()
                .allMatch(row -> new SerializationSearch(row, false, new WorkBudget(Long.MAX_VALUE))
                                .run(100_000)
                        == SearchResult.FITS);
    }

    private static List<Operation> named(Serialization row, Verdict verdict) {
        List<Operation> named = new ArrayList<>();
        for (Operation o : row.order().dependencies().history().operations()) {
            if (verdict.evidence().stream().anyMatch(e -> e.operation() == o.id())) {
                operation(named, o.process(), o.command(), o.value(), o.outcome());
            }
        }
        return named;
    }

    @Test
    void reasonsNameTheReadAndWhatContradictsIt() {
        List<Operation> few = new ArrayList<>();
        add(few, 1, 2);
        read(few, 1, 5);
        assertThat(reason(few))
                .isEqualTo(
                        "c1 read x → 5, but the additions that it can include make only 2. [0, 1]");
        List<Operation> many = new ArrayList<>();
        add(many, 1, 2);
        add(many, 1, 3);
        read(many, 1, 4);
        assertThat(reason(many))
                .isEqualTo("c1 read x → 4, but at least 5 must have been added by then. [0, 1, 2]");
        List<Operation> falling = new ArrayList<>();
        add(falling, 2, 1);
        add(falling, 2, 1);
        read(falling, 1, 2);
        read(falling, 1, 1);
        assertThat(reason(falling))
                .isEqualTo("c1 read x → 1, after c1 read x → 2: the counter only grows. [2, 3]");
        List<Operation> equal = new ArrayList<>();
        add(equal, 2, 1);
        read(equal, 1, 1);
        add(equal, 1, 1);
        read(equal, 1, 1);
        assertThat(reason(equal))
                .isEqualTo(
                        "c1 read x → 1, after c1 read x → 1 and c1 add 1 to x: the counter only grows. [1, 2, 3]");
    }

    private static String reason(List<Operation> operations) {
        Verdict refuted = Objects.requireNonNull(Objects.requireNonNull(
                        GrowingCounter.of(Serialization.ofAll(built(operations)).get(0)))
                .refuted());
        return refuted.reason() + " "
                + refuted.evidence().stream().map(e -> e.operation()).toList();
    }

    /**
     * A choice of who saw what that is a proof of causal consistency gives each client a view, too.
     */
    @Test
    void whatKeepsCausalityGivesEachClientAView() {
        RandomStream random = RandomStream.root(6);
        int found = 0;
        for (int i = 0; i < HISTORIES; i++) {
            Dependencies on = drawn(random);
            if (SeenSums.found(on, true)) {
                found++;
                for (Serialization row : Serialization.ofViews(on)) {
                    assertThat(new SerializationSearch(row, false, new WorkBudget(Long.MAX_VALUE))
                                    .run(100_000))
                            .as(on.history().operations().toString())
                            .isEqualTo(SearchResult.FITS);
                }
            }
        }
        assertThat(found).isEqualTo(1_129);
    }

    /**
     * c2 saw the 4 of c1 and added 2 to it; so c3, who sees no more than that 2, has seen too
     * little.
     */
    @Test
    void aChangeComesWithAllThatItsClientHadSeen() {
        List<Operation> operations = new ArrayList<>();
        add(operations, 1, 4);
        read(operations, 2, 4);
        add(operations, 2, 2);
        read(operations, 3, 2);
        Dependencies on = built(operations);
        assertThat(SeenSums.found(on, true)).isFalse();
        assertThat(SeenSums.found(on, false)).isFalse();
        operations.remove(3);
        read(operations, 3, 6);
        assertThat(SeenSums.found(built(operations), true)).isTrue();
    }

    /** Operations one after the other, whose reads are a little off. */
    private static Dependencies drawn(RandomStream random) {
        List<Operation> operations = new ArrayList<>();
        long sum = 0;
        int count = 3 + random.nextInt(5);
        for (int i = 0; i < count; i++) {
            int client = random.nextInt(3);
            if (random.chance(0.5)) {
                int delta = 1 + random.nextInt(3);
                boolean answered = random.chance(0.8);
                sum += answered || random.chance(0.5) ? delta : 0;
                operation(
                        operations,
                        client,
                        new Command.Add("x", delta, false),
                        Value.NIL,
                        answered
                                ? dev.anachron.history.Outcome.OK
                                : dev.anachron.history.Outcome.INFO);
            } else {
                read(operations, client, Math.max(0, sum - random.nextInt(3)));
            }
        }
        return built(operations);
    }

    private static Dependencies built(List<Operation> operations) {
        return Dependencies.whole(new History(operations));
    }

    private static void add(List<Operation> operations, int client, long delta) {
        operation(operations, client, new Command.Add("x", delta, false), Value.NIL);
    }

    private static void read(List<Operation> operations, int client, long sum) {
        operation(operations, client, new Command.Read("x"), sum == 0 ? Value.NIL : Value.of(sum));
    }

    private static void operation(
            List<Operation> operations, int client, Command command, Value value) {
        operation(operations, client, command, value, dev.anachron.history.Outcome.OK);
    }

    private static void operation(
            List<Operation> operations,
            int client,
            Command command,
            Value value,
            dev.anachron.history.Outcome outcome) {
        int id = operations.size();
        operations.add(new Operation(
                id,
                new NodeId("c" + client),
                client,
                command,
                10L * id,
                10L * id + 5,
                outcome,
                value,
                Version.NONE,
                Version.NONE,
                null));
    }
}

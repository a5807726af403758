package dev.anachron.check.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.anachron.check.Verdict;
import dev.anachron.check.Verdict.Evidence;
import dev.anachron.check.Verdict.Status;
import dev.anachron.check.lattice.Level;
import dev.anachron.check.txn.Transactions.Kind;
import dev.anachron.subject.Promise;
import dev.anachron.testing.Brief;
import dev.anachron.testing.SampleSize;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A proof contains every transaction that it needs; {@code -Danachron.transactions=N} tries more
 * histories.
 */
@Tag("long")
class ProofsTest {
    private static final int HISTORIES =
            Integer.getInteger("anachron.transactions", SampleSize.of(20, 400));
    private static final List<Promise> LEVELS =
            Isolation.MAP.levels().stream().map(Level::promise).toList();

    @Brief(rows = 2)
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theTransactionsOfAProofAloneAreAViolation(boolean lists) {
        Random random = new Random(lists ? 5 : 6);
        int proofs = 0;
        for (int i = 0; i < HISTORIES; i++) {
            Transactions history = SmallTransactionsTest.draw(random, lists, 2 + i % 6);
            List<Promise> all =
                    i % 2 == 0 ? LEVELS : List.of(LEVELS.get(random.nextInt(LEVELS.size())));
            for (var entry :
                    IsolationJudge.judge(history, all, IsolationJudge.BUDGET).entrySet()) {
                Verdict verdict = entry.getValue();
                if (verdict.status() == Status.INVALID
                        && (all.size() == 1 || !verdict.reason().startsWith("It includes"))) {
                    proofs++;
                    assertThat(judge(only(verdict, history), entry.getKey()).status())
                            .as(() -> entry.getKey().key() + " of\n"
                                    + SmallTransactionsTest.text(history) + verdict)
                            .isEqualTo(Status.INVALID);
                }
            }
        }
        assertThat(proofs).isGreaterThan(HISTORIES / 2);
    }

    @Tag("brief")
    @Test
    void theReadThatLacksACommittedItemIsPartOfTheProof() {
        Verdict verdict = judge(Notation.parse("""
                p1: a(x,1)
                after: p1: a(x,2)
                after: p1: r(x,[2])
                """), Promise.STRONG_SESSION_READ_UNCOMMITTED);

        assertThat(verdict.reason())
                .contains(
                        "T3 read a list that has T2's append of 2 to x but lacks T1's append of 1");
        assertThat(verdict.evidence()).extracting(Evidence::operation).containsExactly(0, 1, 2);
    }

    @Tag("brief")
    @Test
    void aTransactionWhoseAppendsAreInterleavedWithOthersIsNamed() {
        Verdict verdict = judge(Notation.parse("""
                a(x,1)
                a(x,2) a(x,3)
                a(x,4)
                r(x,[2 4 1])
                """), Promise.READ_UNCOMMITTED);

        assertThat(verdict.evidence()).extracting(Evidence::operation).contains(1, 3);
    }

    @Tag("brief")
    @Test
    void aTransactionFromWhichAnOrderOfWritesFollowsIsNamed() {
        Transactions history = Notation.parse("""
                p0: r(x,4) w(x,1)
                p2: w(x,3) r(x,1)
                after: p2: w(x,4)
                """);
        Promise level = Promise.STRONG_SESSION_READ_COMMITTED;

        assertThat(judge(only(judge(history, level), history), level).status())
                .isEqualTo(Status.INVALID);
    }

    private static Verdict judge(Transactions history, Promise level) {
        return Objects.requireNonNull(
                IsolationJudge.judge(history, List.of(level), IsolationJudge.BUDGET)
                        .get(level));
    }

    /** The transactions of a proof, and of the others only the writes that those read. */
    private static Transactions only(Verdict proof, Transactions on) {
        BitSet kept = new BitSet();
        BitSet read = new BitSet();
        for (Evidence piece : proof.evidence()) {
            for (int i = on.first(piece.operation()); i < on.end(piece.operation()); i++) {
                kept.set(i);
                if (!on.writes(i) && on.ok(piece.operation())) {
                    values(on, i).forEach(read::set);
                }
            }
        }
        IntStream.range(0, on.operations())
                .filter(i -> on.writes(i) && read.get(on.value(i)))
                .forEach(kept::set);
        TransactionsBuilder builder = new TransactionsBuilder();
        Map<Long, Runnable> moments = new TreeMap<>();
        List<Integer> called = new ArrayList<>();
        for (int i = 0; i < on.size(); i++) {
            int one = i;
            moments.put(
                    (long) on.call(one),
                    () -> called.add(builder.call(on.session(one), on.client(one), 0)));
            moments.put(
                    on.returned(one) + (on.returned(one) == Transactions.NEVER ? (long) one : 0),
                    () -> {
                        builder.returned(called.get(one), on.outcome(one));
                        IntStream.range(on.first(one), on.end(one))
                                .filter(kept::get)
                                .forEach(operation -> copy(on, operation, builder));
                    });
        }
        moments.values().forEach(Runnable::run);
        return builder.build();
    }

    private static IntStream values(Transactions on, int operation) {
        int value = on.value(operation);
        return on.kind(operation) == Kind.READ_LIST
                ? IntStream.range(value, value + on.length(operation)).map(on::element)
                : IntStream.of(value);
    }

    private static void copy(Transactions on, int operation, TransactionsBuilder builder) {
        int key = builder.keys().of(on.key(operation));
        int[] values = values(on, operation)
                .map(value ->
                        value == Transactions.NOTHING ? value : builder.values().of(value))
                .toArray();
        if (on.kind(operation) == Kind.READ_LIST) {
            builder.addList(key, values, values.length);
        } else {
            builder.add(on.kind(operation), key, values[0]);
        }
    }
}
